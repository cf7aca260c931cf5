/** Exports the CloudWatch metrics of a simulated table, and plans the same table with them. */

import {
  defaultPrices,
  priceUsage,
} from "../../../properties/systems/dynamodb/billing/monthly-bill.ts";
import type { Observer } from "../../../sim/kernel/observer.ts";
import { createStreams } from "../../../sim/kernel/random/random.ts";
import type { Done, RequestId } from "../../../sim/parts/requests/operation.ts";
import type { IndexWrite } from "../../../sim/systems/dynamodb/messages/internal-requests.ts";
import type { DescribedIndex } from "../../engine/described-table.ts";
import { readMetrics } from "../../inputs/metrics/metrics-file.ts";
import { applyTableOverrides } from "../../inputs/workload/table-overrides.ts";
import { parseWorkloadFlags } from "../../inputs/workload/workload-flag-parser.ts";
import { priceAsSimulated, runEvents } from "./compare-models.test-helper.ts";
import { planCapacity } from "./plan.ts";
import { withStartingCapacity } from "./starting-capacity.ts";

type Flags = Readonly<Record<string, string>>;

interface Situation {
  readonly capacity: Flags;
  readonly isThrottled: boolean;
  readonly changes?: Flags;
  readonly load?: Flags;
}

const ample = { wcu: "400", rcu: "400", indexWcu: "400", indexRcu: "400" };
const scaled = { wcu: "4..400", rcu: "4..400", indexWcu: "4..400", indexRcu: "4..400" };

/** @param tight a capacity below the peak of the table's writes */
const listSituations = (tight: string) =>
  ({
    "on-demand": { capacity: {}, isThrottled: false },
    "on-demand with a maximum": { capacity: { maxWcu: tight }, isThrottled: true },
    "on-demand above its warm throughput": {
      capacity: {},
      changes: { peakWrite: String(Math.ceil(Number(tight) / 2)) },
      isThrottled: true,
    },
    "on-demand with a hot key": {
      capacity: {},
      changes: { partitionWriteLimit: tight },
      load: { keys: "hot:0.9:200", sortKeys: "1" },
      isThrottled: true,
    },
    fixed: { capacity: ample, isThrottled: false },
    "fixed and too low": { capacity: { ...ample, wcu: tight }, isThrottled: true },
    "fixed and too low after its burst capacity": {
      capacity: { ...ample, wcu: tight },
      load: { start: "in-service" },
      changes: { burstSeconds: "60" },
      isThrottled: true,
    },
    "fixed with too few WCU on a GSI": {
      capacity: { ...ample, indexWcu: tight },
      changes: { gsiMinQueueSize: "10" },
      isThrottled: true,
    },
    "fixed with too few RCU on a GSI": { capacity: { ...ample, indexRcu: "1" }, isThrottled: true },
    "auto scaling": { capacity: scaled, isThrottled: false },
    "auto scaling from its minimum": { capacity: { ...scaled, start: "new" }, isThrottled: true },
    "auto scaling at its maximum": {
      capacity: { ...scaled, wcu: `1..${tight}` },
      changes: { burstSeconds: "60" },
      isThrottled: true,
    },
  }) satisfies Record<string, Situation>;

export const situationNames = Object.keys(listSituations("1"));

function drawTable(name: string, seed: number, minutes: number) {
  const random = createStreams(seed)(name);
  const pick = <Value>(...values: Value[]): Value => values[random.below(values.length)]!;
  // Metrics count units, not requests. Up to 4 KB, a read costs the same if it finds no item.
  const [rate, kilobytes] = [pick(12, 16), pick(3, 4)];
  const tight = String(Math.round((rate / 2) * kilobytes * pick(0.45, 0.6)));
  const situation = (listSituations(tight) as Record<string, Situation>)[name]!;
  const gsi = (name: string, projection: DescribedIndex["projection"]): DescribedIndex => {
    const capacity = { mode: "on-demand" } as const;
    return { name, kind: "global", partitionKey: `${name}-key`, projection, capacity };
  };
  const indexes = [gsi("by-state", "all"), gsi("by-owner", pick("keys-only", "all"))];
  const table = applyTableOverrides(
    { name: "orders", sortKey: "sk", capacity: { mode: "on-demand" } as const, indexes },
    parseWorkloadFlags(situation.capacity).table,
  );
  const phases = pick([1, 1], [0.7, 1], [1, 0.7]);
  const itemBytes = `${kilobytes * 1_000}B`;
  const load = {
    rate: phases.map((share) => `${share * rate}/s:${minutes * 30}s`).join(","),
    requests: "put=2,get=1,query=1",
    index: "by-state",
    keys: pick("200", "zipf:0.8:200"),
    itemBytes,
    ...situation.load,
  };
  const changes = { ...situation.changes, ...pick<Flags>({}, {}, { "client.attempts": "1" }) };
  return { table, load, changes, itemBytes, isThrottled: situation.isThrottled };
}

/** Sums by minute, for each metric of the table or of a GSI. */
type Series = Map<string, { readonly metric: string; readonly gsi: string; sums: number[] }>;

function simulateMetrics(options: Parameters<typeof runEvents>[0], minutes: number) {
  const series: Series = new Map();
  for (const gsi of ["", ...options.table!.indexes!.map(({ name }) => name)]) {
    for (const access of ["Read", "Write"]) {
      for (const metric of [`Consumed${access}CapacityUnits`, `${access}ThrottleEvents`]) {
        series.set(`${gsi} ${metric}`, { metric, gsi, sums: new Array<number>(minutes).fill(0) });
      }
    }
  }
  // The last retries and index writes follow the end of the workload by a few seconds.
  const add = (gsi: string, metric: string, time: number, value: number): void => {
    series.get(`${gsi} ${metric}`)!.sums[Math.min(minutes - 1, Math.floor(time / 60e6))]! += value;
  };
  const pending = new Map<RequestId, string>();
  const indexWrites: Observer = {
    onMessage({ message, now }) {
      if (message.kind === "index-write") {
        pending.set((message as IndexWrite).request, (message as IndexWrite).table.split("/")[1]!);
      } else if (message.kind === "done" && pending.has((message as Done).request)) {
        const { request, units = 0 } = message as Done;
        add(pending.get(request)!, "ConsumedWriteCapacityUnits", now, units);
        pending.delete(request);
      }
    },
  };
  const run = runEvents(options, [indexWrites]);
  for (const { kind, invoked, units = 0, throttle } of run.attempts) {
    const access = kind === "put" ? "Write" : "Read";
    if (throttle === undefined) {
      add(kind === "query" ? "by-state" : "", `Consumed${access}CapacityUnits`, invoked, units);
    } else {
      const gsi = throttle.reason.startsWith("Index") ? throttle.resource.split("/")[1]! : "";
      add(gsi, `${access}ThrottleEvents`, invoked, 1);
    }
  }
  return { run, series: [...series.values()] };
}

type SeriesList = ReturnType<typeof simulateMetrics>["series"];

const formatTime = (minute: number): string => new Date(Date.UTC(2026, 4, 4, 9, minute)).toJSON();

/** As the console's "Download as .csv", which leaves a period without events empty. */
function formatCsv(series: SeriesList): string {
  const labels = series.map(({ metric, gsi }) => `${gsi} ${metric}`.trim());
  const rows = [
    ["Id", ...series.map((_, at) => `m${at + 1}`)],
    ["StatusCode", ...series.map(() => "Complete")],
    ["Label", ...labels],
    ...series[0]!.sums.map((_, minute) => [
      formatTime(minute).slice(0, 19).replace("T", " ").replaceAll("-", "/"),
      ...series.map(({ metric, sums }) => sums[minute] || (metric.endsWith("Events") ? "" : 0)),
    ]),
  ];
  return rows.map((row) => row.join()).join("\n");
}

/** As `aws cloudwatch get-metric-data`, with the newest data point first. */
function formatJson(series: SeriesList): string {
  const MetricDataResults = series.map(({ metric, gsi, sums }, at) => {
    const minutes = [...sums.keys()].filter((at) => sums[at]! > 0 || !metric.endsWith("Events"));
    return {
      Id: `m${at + 1}`,
      Label: `${gsi} orders ${metric}`.trim(),
      Timestamps: minutes.toReversed().map(formatTime),
      Values: minutes.toReversed().map((minute) => sums[minute]),
      StatusCode: "Complete",
    };
  });
  return JSON.stringify({ MetricDataResults, Messages: [] });
}

/** The plan gets only the table, the settings and the item size: no keys and no requests. */
export function runRoundTrip(name: string, seed: number, minutes: number) {
  const { table, load, changes, itemBytes, isThrottled } = drawTable(name, seed, minutes);
  const { run, series } = simulateMetrics({ table, load, settings: changes, seed }, minutes);
  const metrics = readMetrics((seed % 2 === 0 ? formatCsv : formatJson)(series), table);
  // A table's definition includes the capacity that auto scaling has set.
  const described = withStartingCapacity(table, { load });
  const plan = planCapacity({ table: described, metrics, settings: changes, load: { itemBytes } });
  const units = run.usage.units.map(({ expected: _, ...line }) => line);
  const { month } = priceUsage({ ...run.usage, units }, defaultPrices.list);
  const cost = plan.mode === "on-demand" ? month.onDemand : month.provisioned;
  return {
    isThrottled,
    share: { events: run.throttledShare, plan: plan.throttledShare },
    cost: { events: cost, plan: priceAsSimulated(plan) },
  };
}
