/** Draws a table and a day of traffic, and lists the defects of the first recommendation. */

import { apiInMemory } from "../../aws/operations/region.test-helper.ts";
import { createStreams } from "../../sim/kernel/random/random.ts";
import { runEvents } from "../capacity/plan/compare-models.test-helper.ts";
import { type PlanOptions, planCapacity } from "../capacity/plan/plan.ts";
import type {
  DescribedCapacity,
  DescribedIndex,
  DescribedTable,
} from "../engine/described-table.ts";
import { applyTableOverrides } from "../inputs/workload/table-overrides.ts";
import { defaultTable } from "../inputs/workload/table-workload.ts";
import {
  parseWorkloadFlags,
  type WorkloadFlagValues,
} from "../inputs/workload/workload-flag-parser.ts";
import { adviseOnCapacity } from "./advice.ts";

/** Rates are multiples of the case's rate. A phase with two different rates is a ramp. */
type Phase = readonly [from: number, to: number, seconds: number];

const [hour, day] = [3_600, 86_400];

/** @param jobStart the time of day at which a spike or batch job starts */
const shapes: readonly ((jobStart: number) => readonly Phase[])[] = [
  () => [[1, 1, day]],
  () => [
    [0.1, 1, 12 * hour],
    [1, 0.1, 12 * hour],
  ],
  () => [
    [1, 0.3, 10 * hour],
    [0.3, 0.3, 8 * hour],
    [0.3, 1, 6 * hour],
  ],
  ...(
    [
      [0.1, 2 * hour],
      [0.4, 600],
      [0.25, 5 * hour],
      [0.05, 90],
    ] as const
  ).map(([base, length]) => (start: number): Phase[] => [
    [base, base, start],
    [1, 1, length],
    [base, base, day - start - length],
  ]),
];

function drawAdviceCase(seed: number) {
  const random = createStreams(seed)("advice");
  const pick = <Value>(...values: Value[]): Value => values[random.below(values.length)]!;
  const chance = (percent: number): boolean => random.below(100) < percent;
  const units = pick(5, 100, 3_000);
  const policy = { least: 5, most: units + 50 };
  const capacity = pick<DescribedCapacity>(
    { mode: "on-demand" },
    { mode: "on-demand", maxWrite: units },
    { mode: "provisioned", read: units, write: units },
    { mode: "provisioned", read: 5, write: 5, scaling: { read: policy, write: policy } },
  );
  const createGsi = (name: string): DescribedIndex => {
    const projection = pick<DescribedIndex["projection"]>("all", "all", "keys-only");
    return { name, kind: "global", partitionKey: `${name}-key`, projection, capacity };
  };
  const indexes = ["first", "second"].slice(0, pick(0, 0, 1, 2)).map(createGsi);
  const table: DescribedTable = {
    ...defaultTable,
    capacity,
    indexes,
    ...(chance(20) && { regions: ["us-east-1", "us-west-2"] }),
  };
  const isQueried = indexes.length > 0 && chance(40);
  const load: WorkloadFlagValues = {
    itemBytes: pick("500B", "3KB", "20KB"),
    keys: isQueried ? "2000" : pick("2000", "1G", "zipf:0.99:2000", "hot:0.5:2000"),
    ...(isQueried
      ? { requests: "put=1,get=1,query=1", index: "first" }
      : { writes: pick("0", "0.3", "0.3", "1"), reads: pick("eventual", "strong") }),
  };
  const [shape, rate] = [
    pick(...shapes),
    pick(20, 100, 400, load.itemBytes === "20KB" ? 400 : 4_000),
  ];
  const formatRate = (factor: number, jobStart: number): string =>
    shape(jobStart)
      .filter(([, , seconds]) => seconds > 0)
      .map(([from, to, seconds]) => {
        const ends = [...new Set([from, to])].map((each) => (each * rate * factor).toFixed(2));
        return `${ends.join("..")}/s:${seconds}s`;
      })
      .join(",");
  return {
    table,
    load,
    formatRate,
    jobStart: pick(0, 9 * hour),
    otherStart: random.below(18 * hour),
  };
}

const target = 0.001;

export interface CheckedAdvice {
  readonly what: string;
  readonly defects: readonly string[];
}

export async function checkDrawnAdvice(seed: number): Promise<CheckedAdvice> {
  const { table, load: drawn, formatRate, jobStart, otherStart } = drawAdviceCase(seed);
  const given = { ...drawn, rate: formatRate(1, jobStart) };
  const [best] = adviseOnCapacity({ table, load: given, skipsLatency: true }).cures;
  const { load = given, what = "current configuration" } = best ?? {};
  const plan = (factor: number, start: number) =>
    planCapacity({ table, load: { ...load, rate: formatRate(factor, start) } });
  const plans = {
    given: plan(1, jobStart),
    more: plan(1.2, jobStart),
    moved: plan(1.2, otherStart),
  };
  const deployed = applyTableOverrides(table, parseWorkloadFlags(load).table);
  const capacities = listCapacities(deployed);
  const defects = [
    ...(await listRejections(table, deployed)),
    ...Object.entries(plans).flatMap(([name, { throttledShare }]) =>
      throttledShare > target ? `the ${name} workload has ${throttledShare} throttled` : [],
    ),
    ...plans.given.resources.flatMap((resource, at) =>
      (["read", "write"] as const).flatMap((direction) => {
        const { most = Number.POSITIVE_INFINITY } = capacities[at]!.scaling?.[direction] ?? {};
        return most < 2 * resource[direction].peakRequested ? `${most} is close to the peak` : [];
      }),
    ),
    ...checkWorstMinute({ table, seed }, plans.given),
  ];
  const flags = JSON.stringify(load);
  return { what, defects: defects.map((defect) => `seed ${seed}: ${defect}, with ${flags}`) };
}

const listCapacities = (table: DescribedTable): readonly DescribedCapacity[] =>
  [table, ...table.indexes].map(({ capacity }) => capacity!);

/** The simulated API has no replicas and no Application Auto Scaling, so their rules are stated here. */
async function listRejections(current: DescribedTable, deployed: DescribedTable) {
  const { status, body } = await apiInMemory().ask("CreateTable", toCreateTable(deployed));
  const rejections = listCapacities(deployed).flatMap((capacity, at) => {
    const { mode, scaling = {}, read = 0, write = 0, warmRead, warmWrite } = capacity;
    const before = listCapacities(current)[at]!;
    const policies = Object.values(scaling);
    const units = [read, write, warmRead ?? 0, warmWrite ?? 0, ...policies.map(({ most }) => most)];
    return [
      deployed.regions && mode === "provisioned" && !scaling.write && "a replica has fixed WCU",
      policies.some(({ target = 0.7 }) => target < 0.2 || target > 0.9) && "a target is invalid",
      Math.max(...units) > 40_000 && "the table quota is exceeded",
      (warmRead! < Math.max(read, before.read ?? 0) ||
        warmWrite! < Math.max(write, before.write ?? 0)) &&
        "warm throughput would decrease",
    ];
  });
  return [status !== 200 && JSON.stringify(body), ...rejections].filter(
    (one) => typeof one === "string",
  );
}

function toCreateTable({ name, partitionKey, capacity, indexes }: DescribedTable): object {
  const toThroughput = ({
    mode,
    read,
    write,
    maxWrite,
    warmRead,
    warmWrite,
  }: DescribedCapacity) => ({
    ...(mode === "provisioned" && {
      ProvisionedThroughput: { ReadCapacityUnits: read, WriteCapacityUnits: write },
    }),
    ...(maxWrite && { OnDemandThroughput: { MaxWriteRequestUnits: maxWrite } }),
    ...((warmRead ?? warmWrite) && {
      WarmThroughput: { ReadUnitsPerSecond: warmRead, WriteUnitsPerSecond: warmWrite },
    }),
  });
  const toSchema = (AttributeName: string | undefined) => [{ AttributeName, KeyType: "HASH" }];
  const keys = [partitionKey, ...indexes.map((index) => index.partitionKey)];
  return {
    TableName: name,
    BillingMode: capacity.mode === "provisioned" ? "PROVISIONED" : "PAY_PER_REQUEST",
    AttributeDefinitions: keys.map((AttributeName) => ({ AttributeName, AttributeType: "S" })),
    KeySchema: toSchema(partitionKey),
    ...toThroughput(capacity),
    ...(indexes.length > 0 && {
      GlobalSecondaryIndexes: indexes.map((index) => ({
        IndexName: index.name,
        KeySchema: toSchema(index.partitionKey),
        Projection: { ProjectionType: index.projection === "all" ? "ALL" : "KEYS_ONLY" },
        ...toThroughput(index.capacity!),
      })),
    }),
  };
}

/** Above 20 requests per second, less than the whole minute is simulated. */
const maxRequests = 1_200;

/** The target allows a short time with throttling. There, both models must throttle alike. */
function checkWorstMinute(
  options: PlanOptions,
  { worstMoment, throttledRequests }: ReturnType<typeof planCapacity>,
): readonly string[] {
  const seconds = Math.min(60, Math.ceil(maxRequests / Number.parseFloat(worstMoment.load.rate!)));
  const load = { ...worstMoment.load, length: `${seconds}s` };
  const moment = { ...options, load, settings: worstMoment.changes };
  const { throttledShare, requests } = runEvents(moment);
  const allowed = throttledRequests === 0 ? target : planCapacity(moment).throttledShare + 0.05;
  return requests.length > 0 && throttledShare <= allowed
    ? []
    : [`the event simulation throttles ${throttledShare} of ${requests.length} requests`];
}
