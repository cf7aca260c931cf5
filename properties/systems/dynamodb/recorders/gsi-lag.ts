/** Measures GSI lag and the length of the propagation queues. */

import type { World } from "../../../../sim/kernel/observer.ts";
import type { SimTime } from "../../../../sim/kernel/time.ts";
import type { CountedValues } from "../../../../sim/parts/collections/counted-values.ts";
import type { Config } from "../../../../sim/systems/dynamodb/config.ts";
import { indexSettings } from "../../../../sim/systems/dynamodb/index-propagation/settings.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { indexTable } from "../../../../sim/systems/dynamodb/tables.ts";
import type { PermanentFaults } from "../../../contracts/guarantee.ts";
import { leaveOpenIf } from "../../../metrics/bounds.ts";
import { LagsByDestination } from "../../../metrics/lag-series.ts";
import {
  type LagDistribution,
  sampleLags,
  summarizeLags,
} from "../../../results/lag-distribution.ts";
import type { Measure, Measures } from "../../../results/measure.ts";
import type { IndexTimeline } from "../../../results/recorded-timelines.ts";
import type { LagFacts } from "../../../results/table-facts.ts";
import { withIndexes } from "../groups/replica-filters.ts";
import { trackEntries } from "../indexes/entry-tracker.ts";
import { shareEntries } from "../indexes/shared-entries.ts";
import { parseResourceName } from "../resource-names.ts";
import { computeIndexQueueCapacity } from "../rules/capacity.ts";
import { commitSteps } from "./committed-records.ts";
import type { Gauge } from "./gauge.ts";

/** A gauge that also provides data for charts. */
export interface IndexGauge extends Gauge {
  /** Reads the invariants' tracker instead of its own. Call it before the first step. */
  shareTracker(world: World): void;
  /** Must be called once, at the end of the run and before the results are read. */
  finish(now: number): void;
  facts(): readonly LagFacts[];
  distributions(): readonly LagDistribution[];
  /**
   * Returns the queue lengths over time and samples of the lags. Returns undefined if no table has
   * a GSI or no update was ever sent to one.
   */
  course(replicaLags: CountedValues): IndexTimeline | undefined;
}

/** The length of one queue over time. */
type LengthSamples = [time: number, entries: number][];

/**
 * One millisecond, in µs. Queue lengths change with every entry, so only the peak and the last
 * value of each millisecond are kept.
 */
const sampleWidth = 1_000;

function recordLength(samples: LengthSamples, now: number, entries: number): void {
  const last = samples[samples.length - 1];
  const secondLast = samples[samples.length - 2];
  if (last === undefined || now - last[0] >= sampleWidth) {
    samples.push([now, entries]);
    return;
  }
  // The first sample of a millisecond is its peak, and the second is its last value.
  const hasPeakSample = secondLast !== undefined && last[0] - secondLast[0] < sampleWidth;
  if (entries > last[1] || hasPeakSample) last[1] = entries;
  else samples.push([now, entries]);
}

/**
 * Reports `indexLagP50`, `indexLagP99` and `indexLagMax`: the ms from a write's commit in the table
 * until the commit of each index entry that it changes, or until the end of the run if that is still
 * pending. `indexBackfillTime` is the longest backfill of a new GSI. `indexBacklogMax` is the longest queue from
 * one partition to one index. `indexBacklogAtEnd` is the total backlog at the end of the run.
 */
export function createIndexGauge(permanent?: PermanentFaults): IndexGauge {
  const lags = new LagsByDestination(permanent);
  const lifecycles = new IndexLifecycles();
  /** Keyed by "<partition> <index>". */
  const queues = new Map<string, LengthSamples>();
  const knownTables = new Set<string>();
  const queueCapacities = new Map<string, number>();
  let currentTime = 0;
  let maxAssumedLag = 0;
  let isPessimistic = false;
  const onLength = (queue: string, entries: number): void => {
    const steps = queues.get(queue) ?? [];
    queues.set(queue, steps);
    recordLength(steps, currentTime, entries);
  };
  let tracker = trackEntries(onLength);
  return {
    shareTracker(world) {
      tracker = shareEntries(world, onLength);
    },
    appliesTo: withIndexes,
    subscription: commitSteps,
    after({ actor: { state } }, _group, now: SimTime) {
      currentTime = now;
      for (const { index, since: commitTimes } of tracker.after(state, now)) {
        for (const at of commitTimes) lags.add(index, at, now);
      }
      lifecycles.after(state, now);
      const { derived, config } = state.setup;
      if (derived?.table.indexes === undefined || knownTables.has(derived.table.name)) return;
      const { name: table, indexes } = derived.table;
      knownTables.add(table);
      maxAssumedLag = computeMaxAssumedLag(config);
      isPessimistic = hasDefaultDelay(config);
      for (const index of indexes)
        queueCapacities.set(
          indexTable(table, index.name),
          computeIndexQueueCapacity(config, index),
        );
    },
    finish(now) {
      for (const { queue, at } of tracker.listPending()) {
        const index = queue.split(" ")[1]!;
        if (!lifecycles.deleted.has(index)) lags.addPending(index, at, now);
      }
    },
    facts: () => listFacts(lags, lifecycles, maxAssumedLag, isPessimistic),
    distributions: () =>
      lags.list().flatMap(([index, series]) => {
        const details = { index: formatIndex(index), timeline: series.toTimeline() };
        return summarizeLags({ kind: "index", ...details }, series.values);
      }),
    course(replicaLags) {
      if (queues.size === 0) return undefined;
      return {
        queues: [...queues].map(([queue, steps]) => {
          const [partition = "", index = ""] = queue.split(" ");
          return { name: `${partition} to ${index}`, full: queueCapacities.get(index) ?? 0, steps };
        }),
        indexLags: sampleLags(lags.all.values),
        replicaLags: sampleLags(replicaLags),
      };
    },
    measures: () => ({
      ...(!lags.all.isEmpty && {
        indexEntries: { value: lags.all.values.size, unit: "count" },
        ...lags.all.measure("indexLag"),
        ...measureBacklog(queues, tracker.waiting, lags.all.wasHealed),
      }),
      ...lifecycles.measure(permanent?.healedAt),
    }),
  };
}

function measureBacklog(
  queues: ReadonlyMap<string, LengthSamples>,
  waiting: ReadonlyMap<string, number>,
  wasHealed: boolean,
): Measures {
  let longest = 0;
  for (const steps of queues.values()) {
    for (const [, entries] of steps) if (entries > longest) longest = entries;
  }
  let remaining = 0;
  for (const count of waiting.values()) remaining += count;
  const entries = (value: number): Measure => leaveOpenIf(wasHealed, { value, unit: "entries" });
  return { indexBacklogMax: entries(longest), indexBacklogAtEnd: entries(remaining) };
}

function formatIndex(index: string): string {
  const { name, region } = parseResourceName(index);
  return region === undefined ? name : `${name} in ${region}`;
}

/** In µs, a generous bound on the write to the GSI that follows the delay. */
const maxIndexWriteTime = 20_000;

/** Returns the longest lag that the propagation delay explains, or 0 if there is no such delay. */
function computeMaxAssumedLag(config: Config): number {
  const longest = Math.max(config.gsiDelay, config.gsiDelayP99, config.gsiMaxDelay);
  return config.gsiPropagationMode === "synchronous" || longest === 0
    ? 0
    : longest + maxIndexWriteTime;
}

const assumedBy = ["lagProfile", "gsiDelay", "gsiDelayP99", "gsiMaxDelay"] as const;

const hasDefaultDelay = (config: Config): boolean =>
  assumedBy.every((name) => config[name] === indexSettings[name].default);

function listFacts(
  lags: LagsByDestination,
  lifecycles: IndexLifecycles,
  maxAssumedLag: number,
  isPessimistic: boolean,
): readonly LagFacts[] {
  const assumption = { assumedBy, ...(isPessimistic && { isPessimistic }) };
  const backfills = lifecycles.listBackfills();
  // A GSI that was only backfilled has no lags yet.
  for (const index of backfills.keys()) lags.get(index);
  return lags.list().map(([index, series]) => {
    const backfill = backfills.get(index);
    const summary = series.summarize();
    return {
      kind: "index",
      name: formatIndex(index),
      ...summary,
      ...(summary.count > 0 && summary.max <= maxAssumedLag && assumption),
      ...(backfill && { backfill }),
    };
  });
}

// Follows the creation and deletion of GSIs, from the markers that each partition commits.

interface Backfill {
  readonly from: number;
  storedDataTime?: number | undefined;
  /** The time at which each partition finished its scan, or undefined while it is scanning. */
  readonly partitions: Map<string, number | undefined>;
}

class IndexLifecycles {
  readonly deleted = new Set<string>();
  private readonly backfills = new Map<string, Backfill>();

  after({ setup, consumerPositions, propagating }: Readonly<ReplicaState>, now: number): void {
    const table = setup.derived?.table;
    if (table?.indexes === undefined || consumerPositions === undefined) return;
    for (const { name, from, until } of table.indexes) {
      if (from === undefined && until === undefined) continue;
      const index = indexTable(table.name, name);
      if (consumerPositions.has(`${index} deleted`)) this.deleted.add(index);
      if (from === undefined || !consumerPositions.has(`${index} begun`)) continue;
      if (!this.backfills.has(index)) this.backfills.set(index, { from, partitions: new Map() });
      const backfill = this.backfills.get(index)!;
      backfill.storedDataTime ??= propagating?.feeds.find(
        (it) => it.name === index,
      )?.storedDataTime;
      const { partitions } = backfill;
      const { partition = "" } = setup;
      if (partitions.get(partition) !== undefined) continue;
      const isScanned = consumerPositions.has(`${index} scanned`);
      // A partition that splits off later inherits the marker without a scan of its own.
      if (isScanned && !partitions.has(partition) && partitions.size > 0) continue;
      partitions.set(partition, isScanned ? now : undefined);
    }
  }

  listBackfills(): ReadonlyMap<string, NonNullable<LagFacts["backfill"]>> {
    return new Map(
      [...this.backfills].map(([index, { from, storedDataTime, partitions }]) => {
        const ends = [...partitions.values()].filter((end) => end !== undefined);
        const until = ends.reduce((max, end) => Math.max(max, end), from);
        const end = ends.length === partitions.size && { until };
        const stored = storedDataTime && { storedDataTime, assumedBy: "backfillRate" };
        return [index, { from, ...end, ...stored }];
      }),
    );
  }

  /** Returns no metric unless there were backfills and all of them finished. */
  measure(healedAt = Number.POSITIVE_INFINITY): Measures {
    const all = [...this.listBackfills().values()];
    const value = Math.max(...all.map(({ from, until = Number.NaN }) => until - from)) / 1e6;
    if (!Number.isFinite(value)) return {};
    const isOpen = all.some(({ until }) => until! > healedAt);
    return { indexBackfillTime: leaveOpenIf(isOpen, { value, unit: "s" }) };
  }
}
