/** Resolves the options of a plan to the table, workload and settings that `run my-table` would use. */

import type { RegionalPrices } from "../../../properties/results/bills.ts";
import {
  type DrawnWorkload,
  isRecorded,
  type Workload,
  workloadKeys,
} from "../../../sim/client/workload/workload.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import type { OptionKeys } from "../../../sim/parts/settings/options.ts";
import { configure } from "../../../sim/systems/dynamodb/config.ts";
import { parseDynamoDbSettings } from "../../../sim/systems/dynamodb/settings.ts";
import type { Demand } from "../../engine/case-demand.ts";
import type { DescribedTable } from "../../engine/described-table.ts";
import {
  allRegionsRequirement,
  averageItemBytes,
  describedTableKeys,
} from "../../engine/described-table.ts";
import { topologyPaths } from "../../engine/overrides/topology-changes.ts";
import {
  applyWorkloadOverrides,
  type WorkloadOverrides,
} from "../../engine/overrides/workload-overrides.ts";
import { resolveClientSettings } from "../../engine/runner/prepare/client-settings.ts";
import { scenario } from "../../engine/scenario.ts";
import { defaultMetricsKeys, inferItemSize } from "../../inputs/metrics/metrics-as-log.ts";
import type { Metrics } from "../../inputs/metrics/metrics-file.ts";
import { InputError } from "../../inputs/parsing.ts";
import { applyTableOverrides } from "../../inputs/workload/table-overrides.ts";
import { createTableWorkload, defaultTable } from "../../inputs/workload/table-workload.ts";
import {
  parseWorkloadFlags,
  toFlagName,
  type WorkloadFlagValues,
} from "../../inputs/workload/workload-flag-parser.ts";
import { workloadOptions } from "../../inputs/workload/workload-options.ts";
import { deployTable } from "../../systems/dynamodb/table-deployment.ts";
import { continueDemand, day, defineCaseLoad, defineLoad, recordingWindow } from "../load.ts";
import { computeFirstRateFactor, inferOverrides, mergeGroups } from "./demand.ts";
import type { PlanInput } from "./input.ts";

/** The workload of a plan. Without `metrics` and `workload`, it is generated from the flags. */
export interface PlanDemand {
  /** The table and workload flags of `quorate plan`, in camel case: `{ rate: "30/s", wcu: "5" }`. */
  readonly load?: WorkloadFlagValues | undefined;
  /** CloudWatch metrics, which give the request rates. */
  readonly metrics?: Metrics | undefined;
  /** A request log or a preset. */
  readonly workload?: Workload | undefined;
  /** Multiplies the rates of `metrics`. A `workload` already includes its scale. Default: 1. */
  readonly scale?: number | undefined;
}

export interface PlanOptions extends PlanDemand {
  /** The table before the flags are applied. Default: an on-demand table without indexes. */
  readonly table?: Partial<DescribedTable> | undefined;
  /** Settings, as for `--set`. */
  readonly settings?: Readonly<Record<string, string>> | undefined;
  /** Chooses the placement of keys, as in a run, and how long each partition split takes. Default: 1. */
  readonly seed?: number | undefined;
  /** As `Topology.placement`. Default: "random". */
  readonly placement?: "random" | "random-keys" | "fixed" | undefined;
  /** Default: the prices of us-east-1. */
  readonly prices?: RegionalPrices | undefined;
}

/** The options for a case of a scenario. */
export interface CaseOptions extends PlanOptions {
  readonly demand?: Demand | undefined;
  /** The same workload as flags, if they can express it. They show which values are defaults. */
  readonly stated?: WorkloadFlagValues | undefined;
  /** Returns the case as these flags edit its description. Its table has not started yet. */
  readonly edit?: (load: WorkloadFlagValues) => Pick<CaseOptions, "table" | "demand" | "stated">;
  /** The table on which `metrics` were recorded. Default: `table`. */
  readonly definition?: Partial<DescribedTable>;
  /** The parts of the scenario that the plan leaves out, and that could change its answer. */
  readonly unmodeled?: readonly string[] | undefined;
}

export const planKeys: OptionKeys<PlanOptions> = {
  ...{ demand: false, stated: false, unmodeled: false },
  ...{ edit: false, definition: false },
  load: true,
  metrics: true,
  scale: true,
  settings: true,
  seed: true,
  placement: true,
  prices: true,
  table: describedTableKeys,
  workload: workloadKeys,
};

/** With `--all-regions`, each Region but a witness serves its part of the reads, and all of the writes. */
export const countClientRegions = ({
  everywhere,
  regions,
  strong,
}: Partial<DescribedTable>): number =>
  everywhere && regions ? regions.filter((name) => name !== strong?.witness).length : 1;

/** With a value of 0, nothing would be served, or partitions would split without end. */
const positiveSettings = [
  "partitionReadLimit",
  "partitionWriteLimit",
  "peakRead",
  "peakWrite",
  "tableQuota",
  "splitUtilizationThreshold",
  "splitSizeThreshold",
] as const;

/** The flags that describe what CloudWatch metrics leave open. */
const metricsFlags = "keys itemBytes shards sortKeys attributes reads clients".split(" ");

/** For a case of a scenario, returns its edited description, and only the flags that remain. */
export function applyLoad({ edit, ...options }: CaseOptions): CaseOptions {
  if (edit === undefined) return options;
  const { load = {} } = options;
  const edited = edit(load);
  // The workload flags also describe what a request log or metrics leave open.
  const remaining = Object.entries(load).filter(([it]) => !edited.demand && it in workloadOptions);
  return { ...options, ...edited, load: Object.fromEntries(remaining) };
}

/** @throws InputError for an invalid flag, or RangeError for options that do not fit together */
export function resolveOptions(given: CaseOptions): PlanInput {
  const options = applyLoad(given);
  const { table = {}, load = {} } = options;
  return resolveInput(applyTableOverrides(table, parseWorkloadFlags(load).table), options);
}

/** A long cycle has many steps, and most alternatives of a plan change only its table. */
const mergedDemands = new WeakMap<Demand, ReturnType<typeof mergeGroups>>();

/**
 * @param described the table after the flags are applied
 * @throws InputError for an invalid flag, or RangeError for options that do not fit together
 */
export function resolveInput(described: Partial<DescribedTable>, options: CaseOptions): PlanInput {
  const { load = {}, metrics, workload: given, scale = 1, demand } = options;
  const changes = options.settings ?? {};
  const table = { ...defaultTable, ...described };
  const flags = parseWorkloadFlags(load).load;
  validateSources(flags, { metrics, workload: given, scale });
  if (table.everywhere && table.regions === undefined) throw new RangeError(allRegionsRequirement);
  const deployment = deployTable(table, { changes });
  const { topology } = deployment;
  const log = given !== undefined && isRecorded(given) ? given : undefined;
  // Without a scenario, `--duration` ends the load.
  const { rate = [], length: until = Number.POSITIVE_INFINITY } = flags;
  const { periods, lastingWindow } = demand
    ? defineCaseLoad(demand)
    : defineLoad([{ rate, from: 0, until }], flags.length);
  const length = periods.at(-1) as Duration;
  if (demand && !mergedDemands.has(demand))
    mergedDemands.set(demand, mergeGroups(continueDemand(demand, length), table.regions));
  const merged = demand && mergedDemands.get(demand);
  const workloads = merged?.workloads ?? [createTableWorkload(table)];
  const stated = options.stated && parseWorkloadFlags(options.stated).load;
  const applied = workloads.map((workload) =>
    applyWorkloadOverrides(scenario({ name: "", topology, workload, duration: day, cases: [] }), {
      ...(metrics && {
        itemBytes: inferItemSize(metrics, averageItemBytes(table)),
        keys: defaultMetricsKeys,
      }),
      ...flags,
      length,
    }),
  );
  const tenants = applied.map(({ workload }) => workload as DrawnWorkload);
  const generated = tenants[0]!;
  const inferred = (merged?.workloads ?? []).map((each) => inferOverrides(each, table)).reverse();
  const isPreset = given !== undefined && !isRecorded(given);
  const [systemChanges, clientChanges] = splitChanges(changes);
  const config = configure(parseDynamoDbSettings(configure(), systemChanges));
  if (config.admission !== "gac") {
    throw new RangeError(
      `a plan models only admission=gac, which DynamoDB uses today; only the event simulation of "quorate run" models admission=${config.admission}`,
    );
  }
  const zero = positiveSettings.find((name) => config[name] === 0);
  if (zero !== undefined) throw new RangeError(`a plan needs the setting ${zero} to be above 0`);
  // `with` checks the table against the quotas in the settings.
  const system = deployment.system.with(systemChanges);
  const { attributes } = generated;
  const { definition = options.table ?? {} } = options;
  return {
    table,
    definition,
    isResized: definition.capacity === undefined && table.capacity !== defaultTable.capacity,
    overrides: Object.assign({}, ...(stated ? [stated] : inferred), flags),
    workload: isPreset ? { ...given, ...(attributes && { attributes }) } : generated,
    tenants,
    regionShare: merged?.regionShare ?? { kind: "open", perSecond: 1 / countClientRegions(table) },
    unmodeled: merged?.unmodeled ?? [],
    hasDefaults: !isPreset && (demand === undefined || stated !== undefined),
    log,
    metrics,
    isPreset,
    scale,
    length,
    periods,
    lastingWindow: (log ?? metrics) ? recordingWindow : lastingWindow,
    isMeasured: demand?.isMeasured ?? (log ?? metrics) !== undefined,
    firstRateFactor: computeFirstRateFactor(
      demand ? demand.groups.flatMap((it) => (it.from > 0 ? [] : it.workload)) : tenants,
    ),
    clients:
      flags.clients ??
      (demand?.groups.flatMap(({ clients }) => clients).length ||
        topology.zones.reduce((sum, { clients = 0 }) => sum + clients, 0)),
    config,
    client: resolveClientSettings(system, {}, clientChanges),
    changes,
  };
}

function validateSources(overrides: WorkloadOverrides, { metrics, workload, scale }: PlanDemand) {
  if (metrics !== undefined && workload !== undefined) {
    throw new RangeError("a plan takes either metrics or a workload, but got both");
  }
  if (!(scale! > 0 && scale! < Number.POSITIVE_INFINITY)) {
    throw new RangeError(`expected a scale above 0, got ${scale}`);
  }
  if (metrics === undefined && workload === undefined) {
    if (scale === 1) return;
    throw new InputError("--scale requires --workload: use --rate to change a generated workload");
  }
  // A log without sizes has been given those of `--item-bytes` when it was read.
  const fileFlags = workload !== undefined && isRecorded(workload) ? ["itemBytes"] : ["length"];
  const allowed = metrics === undefined ? fileFlags : metricsFlags;
  const name = Object.keys(overrides).find((each) => !allowed.includes(each));
  if (name === undefined) return;
  const source = metrics === undefined ? "a request log or preset" : "CloudWatch metrics";
  throw new InputError(
    `${toFlagName(name)} cannot be combined with ${source}, because the workload defines its own requests`,
  );
}

function splitChanges(changes: Readonly<Record<string, string>>) {
  const system: Record<string, string> = {};
  const client: Record<string, string> = {};
  for (const [name, text] of Object.entries(changes)) {
    if (topologyPaths.includes(name)) continue;
    if (name.startsWith("client.")) client[name.slice("client.".length)] = text;
    else system[name] = text;
  }
  return [system, client] as const;
}
