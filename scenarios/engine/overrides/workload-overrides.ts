/**
 * Applies user-specified workload parameters, such as request rate, item size and key distribution,
 * to any scenario.
 */

import { divideArrivals } from "../../../sim/client/workload/arrivals.ts";
import { type KeyChoice, latest, sharded } from "../../../sim/client/workload/keys.ts";
import { createMix, type Mix, type MixKind } from "../../../sim/client/workload/mix.ts";
import { isGeneratedSortKey, type SortChoice } from "../../../sim/client/workload/sort-keys.ts";
import type { TransactionChoice } from "../../../sim/client/workload/transaction-choice.ts";
import {
  computeKeyAndValueSizes,
  computeMaxItemSize,
} from "../../../sim/client/workload/value-size.ts";
import {
  type DrawnWorkload,
  isRecorded,
  type Workload,
} from "../../../sim/client/workload/workload.ts";
import type { Zone } from "../../../sim/kernel/system.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import type { Consistency } from "../../../sim/parts/requests/operation.ts";
import type { Case, Scenario } from "../scenario.ts";
import {
  type AttributeOverrides,
  applyAttributeOverrides,
  rejectUnusedConditions,
} from "./attribute-overrides.ts";
import { isRequiredCase } from "./expectation-rule.ts";
import {
  applyReadLevelToIndexes,
  overrideQueriesAndScans,
  type PageOverrides,
} from "./page-overrides.ts";
import { buildArrivals, hasOwnLength, type RateSegment, resolveLength } from "./rate-schedule.ts";
import { truncateCase, truncateTimeline } from "./shorten-scenario.ts";
import { prepareForOtherWorkload } from "./workload-replacement.ts";

/** Workload parameters to override. Omitted fields keep the scenario's values. */
export interface WorkloadOverrides extends AttributeOverrides, PageOverrides {
  readonly rate?: readonly RateSegment[];
  /** The request mix, replacing the default gets and puts. */
  readonly requests?: RequestOverrides;
  /** Fraction of requests that are writes. */
  readonly writes?: number;
  /** Size of the whole item, including attribute names and values. */
  readonly itemBytes?: number;
  readonly keys?: KeyChoice;
  /** Number of items that exist at the start. They have the most frequently requested keys. */
  readonly items?: number;
  /** Number of write shards for each partition key. */
  readonly shards?: number;
  readonly sortKeys?: SortChoice;
  /** Items per batch request. The rate counts items, not batches. */
  readonly batch?: number;
  readonly reads?: Consistency;
  readonly clients?: number;
  readonly length?: Duration;
}

export interface RequestOverrides {
  readonly mix: Partial<Mix>;
  /** Omitted if the mix has no transactions. */
  readonly transactions?: TransactionChoice;
}

/**
 * @throws RangeError with a user-facing message if the overrides cannot be applied to the
 * scenario's workload
 */
export function applyWorkloadOverrides(scenario: Scenario, overrides: WorkloadOverrides): Scenario {
  const { cases, workload, compared, ...rest } = prepareForOtherWorkload(scenario);
  if (overrides.clients === 0) throw new RangeError("expected at least 1 client, got 0");
  // As in a scenario file itself, a rate without a total length fills the file's duration.
  const keepsDuration = cases.some((each) => isRequiredCase(each)) && !hasOwnLength(overrides.rate);
  const defaultLength =
    keepsDuration && cases.every((each) => !each.duration) ? scenario.duration : undefined;
  const length = resolveLength(overrides.rate ?? [], overrides.length ?? defaultLength);
  const overrideCase = (original: Case, flags = overrides): Case => {
    const duration = length ?? original.duration ?? scenario.duration;
    const scenarioCase = truncateCase(original, scenario, duration);
    const { tenants = scenario.tenants ?? [], topology } = scenarioCase;
    if (tenants.length > 0) {
      throw new RangeError(
        `${scenario.name} is written in code, and flags cannot change the workloads of its tenants: use a scenario file, such as my-table`,
      );
    }
    const caseWorkload = scenarioCase.workload ?? workload;
    return {
      ...scenarioCase,
      ...(caseWorkload && { workload: overrideWorkload(scenario, caseWorkload, flags, duration) }),
      ...(topology && {
        topology: { ...topology, zones: withClients(topology.zones, overrides.clients) },
      }),
      duration,
    };
  };
  const duration = length ?? scenario.duration;
  const { faults, topology } = truncateTimeline(scenario, scenario, duration);
  return {
    ...rest,
    ...(workload && { workload: overrideWorkload(scenario, workload, overrides, duration) }),
    faults,
    // `compared` is the case that `quorate compare` runs on every database.
    ...(compared && { compared: overrideCase(compared, keepPortableOverrides(overrides)) }),
    topology: { ...topology, zones: withClients(topology.zones, overrides.clients) },
    duration,
    cases: cases.map((scenarioCase) => overrideCase(scenarioCase)),
  };
}

const tableOnlyOverrides: ReadonlySet<string> = new Set<keyof WorkloadOverrides>([
  "requests",
  "sortKeys",
  "attributes",
  "condition",
  "sets",
  "oldItem",
  "batch",
  "filter",
  "segments",
  "limit",
  "index",
]);

/** Keeps only the overrides that apply to databases without DynamoDB's table features. */
const keepPortableOverrides = (overrides: WorkloadOverrides): WorkloadOverrides =>
  Object.fromEntries(Object.entries(overrides).filter(([name]) => !tableOnlyOverrides.has(name)));

function overrideWorkload(
  { name }: Scenario,
  workload: Workload,
  overrides: WorkloadOverrides,
  duration: Duration,
): DrawnWorkload {
  if (isRecorded(workload)) {
    throw new RangeError(
      `${name} replays recorded requests, which flags cannot change: use a scenario such as my-table`,
    );
  }
  const { rate, writes, itemBytes, reads, sortKeys: sort, attributes } = overrides;
  const { batch = workload.batch, requests, items: preloadedItems, shards } = overrides;
  const mix = requests === undefined ? workload.mix : createMix(requests.mix);
  const finalMix = writes === undefined ? mix : withWrites(mix, writes);
  const keys = overrideKeys(chooseDefaultKeys(workload, finalMix, overrides), overrides, workload);
  rejectUnusedConditions(overrides, finalMix, batch);
  // A new rate counts items, and the original arrivals count batches of the original size. Either
  // is converted to batches of the new size, at the same number of items per second.
  const arrivals = rate === undefined ? workload.arrivals : buildArrivals(rate, duration);
  const itemsPerArrival = rate === undefined ? (workload.batch ?? 1) : 1;
  const { finds, ...withoutItems } = workload;
  // A `put-if-absent` of an initial item would fail.
  const startsEmpty = requests && finds === true && finalMix.putIfAbsent && keys.kind !== "latest";
  const base = {
    ...(startsEmpty ? withoutItems : workload),
    keys,
    ...(sort === undefined ? {} : { sort }),
    ...applyAttributeOverrides(workload, overrides),
  };
  const isResized = [itemBytes, shards, sort, attributes].some((each) => each !== undefined);
  const changed: DrawnWorkload = {
    ...base,
    ...(reads === undefined ? {} : { reads }),
    ...(preloadedItems === undefined ? {} : { finds: preloadedItems }),
    ...overrideQueriesAndScans({ ...base, mix: finalMix, ...(reads && { reads }) }, overrides),
    arrivals: divideArrivals(arrivals, (batch ?? 1) / itemsPerArrival),
    ...(batch === undefined ? {} : { batch }),
    mix: finalMix,
    ...(requests &&
      mix.conditionalPut + mix.conditionalUpdate > 0 && {
        optimisticLocking: workload.optimisticLocking ?? true,
      }),
    ...(requests?.transactions === undefined ? {} : { transactions: requests.transactions }),
    ...(isResized ? computeKeyAndValueSizes(itemBytes ?? computeMaxItemSize(workload), base) : {}),
  };
  return reads === undefined ? changed : applyReadLevelToIndexes(changed);
}

/** Every `put-if-absent` of a preloaded key would fail, so by default each inserts a new key. */
function chooseDefaultKeys(
  { keys, finds, sort }: DrawnWorkload,
  mix: Mix,
  { requests, items, sortKeys = sort }: WorkloadOverrides,
): KeyChoice {
  const isInsertOnly = Object.entries(mix).every(
    ([kind, weight]) => readKinds.has(kind) || (kind === "putIfAbsent" ? weight > 0 : !weight),
  );
  const hasDefaultPreload = finds === true && items === undefined;
  const isPreloaded = hasDefaultPreload && !isGeneratedSortKey(sortKeys);
  return requests && isInsertOnly && isPreloaded && keys.kind === "zipf" ? latest(keys) : keys;
}

/** Replaces the keys and the number of their shards independently. A named hot key keeps its name. */
function overrideKeys(
  current: KeyChoice,
  overrides: WorkloadOverrides,
  { hotKey }: DrawnWorkload,
): KeyChoice {
  const sharding = current.kind === "sharded" ? current : undefined;
  const { keys: chosen = sharding?.keys ?? current, shards = sharding?.into } = overrides;
  const isNamed = hotKey && overrides.keys && chosen.kind === "hot-spot" && chosen.of.length === 1;
  const keys = isNamed ? { ...chosen, of: [hotKey] } : chosen;
  return shards === undefined ? keys : sharded({ into: shards, keys });
}

const readKinds: ReadonlySet<string> = new Set<MixKind>(["get", "query", "scan", "transactGet"]);

/**
 * Sets the fraction of writes, keeping the proportions among the kinds of reads and among the kinds
 * of writes.
 */
function withWrites(mix: Mix, writes: number): Mix {
  const entries = Object.entries(mix) as [MixKind, number][];
  const scaled = entries.map(([kind, weight]) => {
    const isRead = readKinds.has(kind);
    const share = isRead ? 1 - writes : writes;
    const groupWeight = entries
      .filter(([other]) => readKinds.has(other) === isRead)
      .reduce((sum, [, otherWeight]) => sum + otherWeight, 0);
    if (groupWeight > 0) return [kind, (share * weight) / groupWeight];
    return [kind, kind === "get" || kind === "put" ? share : 0];
  });
  return Object.fromEntries(scaled) as unknown as Mix;
}

/** Spreads the clients over the zones that have clients, or over all zones if none has any. */
export function withClients<Site extends Zone>(
  zones: readonly Site[],
  clients: number | undefined,
): readonly Site[] {
  if (clients === undefined) return zones;
  const zonesWithClients = zones.filter((zone) => (zone.clients ?? 0) > 0);
  const candidateZones = zonesWithClients.length > 0 ? zonesWithClients : zones;
  return zones.map((zone) => {
    const index = candidateZones.indexOf(zone);
    if (index === -1) return zone;
    const extra = index < clients % candidateZones.length ? 1 : 0;
    return { ...zone, clients: Math.floor(clients / candidateZones.length) + extra };
  });
}
