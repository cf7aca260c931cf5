/** Metrics of global table replication between Regions: lag, merged writes and missing writes. */

import type { Invoked } from "../../../sim/client/facts.ts";
import type { Observer } from "../../../sim/kernel/observer.ts";
import type { SimTime } from "../../../sim/kernel/time.ts";
import { CountedValues } from "../../../sim/parts/counted-values.ts";
import type { Version } from "../../../sim/systems/dynamodb/global-tables/versions.ts";
import { replica } from "../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { ReplicaState } from "../../../sim/systems/dynamodb/replication-group/state.ts";
import { type LagDistribution, summarizeLags } from "../../lag-distribution.ts";
import type { Measure, Measures } from "../../property.ts";
import type { StalenessCurve } from "../../result.ts";
import { isLater } from "../rules/last-writer.ts";
import { type RegionReads, watchRegionReads } from "../staleness/region-reads.ts";
import { type LogCursors, readNewlyCommitted } from "./committed-records.ts";

export interface ReplicationRecorder {
  readonly observer: Observer;
  /** Returns no metrics if there is no global table. */
  measures(): Measures;
  /** How soon reads return writes made in other Regions. Empty if there were no such reads. */
  curves(): readonly StalenessCurve[];
  lags(): readonly LagDistribution[];
}

/** A write to a global table, as committed in its source Region. */
interface SourceWrite {
  /** Table and key. */
  readonly item: string;
  readonly regions: readonly string[];
  readonly version: Version;
  readonly committed: SimTime;
}

interface ReplicationState {
  /** The last position read from each partition's log. */
  readonly looked: LogCursors;
  /** The writes committed in their source Regions, keyed by item and version. */
  readonly made: Map<string, SourceWrite>;
  /** The newest version committed before the workload ended, by Region and item. */
  readonly newest: Map<string, Version>;
  /**
   * The µs from the commit at the source to the commit at the destination, by destination Region.
   */
  readonly lags: Map<string, CountedValues>;
  /** The number of changes that were merged into a later change of the same item. */
  merged: number;
  readonly reads: RegionReads;
}

/**
 * Records these metrics, shown here for a Region named eu:
 * - `eu.replicationLagP50` and `eu.replicationLagP99`: the ms from a write's commit in its source
 * Region until its commit in eu. Writes superseded before they arrive are not counted.
 * - `replicationMerged`: the changes that were merged into a later change of the same item.
 * - `eu.writesMissing`: the writes committed elsewhere by the end of the workload, for which eu had
 * neither that version nor a newer one.
 */
export function recordReplication(loadEnds: SimTime): ReplicationRecorder {
  const tracked: ReplicationState = {
    looked: new Map(),
    made: new Map(),
    newest: new Map(),
    lags: new Map(),
    merged: 0,
    reads: watchRegionReads(),
  };
  return {
    curves: () => [tracked.reads.curve() ?? []].flat(),
    lags: () =>
      [...tracked.lags]
        .sort(byName)
        .flatMap(([region, lags]) => summarizeLags({ kind: "region", region }, lags)),
    observer: {
      watches: [replica],
      onStep(step, { now }) {
        const state = step.by(replica)?.who.state;
        // `table.replica` is set if the table is one Region's replica of a global table.
        if (state?.setup.derived?.table.replica !== undefined) {
          recordCommitted(tracked, state, now, now <= loadEnds);
        }
      },
      onNote(_from, fact, now) {
        if (now <= loadEnds && fact.kind === "invoked") tracked.reads.invoked(fact as Invoked, now);
      },
      onMark(_from, name) {
        if (name === "change-merged") tracked.merged += 1;
      },
    },
    measures: () => computeMetrics(tracked, loadEnds),
  };
}

function recordCommitted(
  tracked: ReplicationState,
  state: Readonly<ReplicaState>,
  now: SimTime,
  isDuringWorkload: boolean,
): void {
  const { name: table, replica: regional } = state.setup.derived?.table ?? {};
  if (table === undefined || regional === undefined) return;
  // `of` is the name of the global table.
  const { region, of, regions } = regional;
  for (const record of readNewlyCommitted(tracked.looked, state)) {
    const version = record.extras?.global;
    if (version === undefined) continue;
    tracked.reads.committed(regional, table, record.key, { version, committed: now });
    const item = `${of} ${record.key}`;
    if (isDuringWorkload) tracked.newest.set(`${region} ${item}`, version);
    const name = `${item} ${version.stamp} ${version.region}`;
    if (version.region !== region) recordLag(tracked, region, tracked.made.get(name), now);
    else if (!tracked.made.has(name))
      tracked.made.set(name, { item, regions, version, committed: now });
  }
}

function recordLag(
  { lags }: ReplicationState,
  region: string,
  made: SourceWrite | undefined,
  now: SimTime,
): void {
  if (made === undefined) return;
  const regionLags = lags.get(region) ?? new CountedValues();
  lags.set(region, regionLags);
  regionLags.add(now - made.committed);
}

function computeMetrics(tracked: ReplicationState, loadEnds: SimTime): Measures {
  if (tracked.looked.size === 0) return {};
  const metrics: Record<string, Measure> = {
    replicationMerged: { value: tracked.merged, unit: "count" },
  };
  for (const [region, count] of countMissingWrites(tracked, loadEnds)) {
    metrics[`${region}.writesMissing`] = { value: count, unit: "count" };
  }
  for (const [region, lags] of [...tracked.lags].sort(byName)) {
    const percentile = (share: number): Measure => ({
      value: lags.quantile(share) / 1_000,
      unit: "ms",
    });
    metrics[`${region}.replicationLagP50`] = percentile(0.5);
    metrics[`${region}.replicationLagP99`] = percentile(0.99);
  }
  return metrics;
}

const byName = ([left]: readonly [string, unknown], [right]: readonly [string, unknown]): number =>
  left < right ? -1 : left > right ? 1 : 0;

/** Counts, for each Region, the other Regions' writes that it lacks when the workload ends. */
function countMissingWrites(
  { made, newest }: ReplicationState,
  loadEnds: SimTime,
): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { item, regions, version, committed } of made.values()) {
    for (const region of regions) {
      if (region === version.region) continue;
      const localVersion = newest.get(`${region} ${item}`);
      const isMissing =
        committed <= loadEnds && (localVersion === undefined || isLater(version, localVersion));
      counts.set(region, (counts.get(region) ?? 0) + (isMissing ? 1 : 0));
    }
  }
  return new Map([...counts].sort(byName));
}
