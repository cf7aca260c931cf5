/** Metrics of global table replication between Regions: lag, merged writes and missing writes. */

import type { Invoked } from "../../../../sim/client/facts.ts";
import type { History } from "../../../../sim/client/history.ts";
import type { Observer, World } from "../../../../sim/kernel/observer.ts";
import type { SimTime } from "../../../../sim/kernel/time.ts";
import { groupBy } from "../../../../sim/parts/collections/group-by.ts";
import type { Version } from "../../../../sim/systems/dynamodb/global-tables/versions.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { streamConsumer } from "../../../../sim/systems/dynamodb/streams/consumer/consumer.ts";
import type { StreamApplied } from "../../../../sim/systems/dynamodb/streams/facts.ts";
import { parseShardPartition } from "../../../../sim/systems/dynamodb/streams/shard-placement.ts";
import type { PermanentFaults } from "../../../contracts/guarantee.ts";
import { LagsByDestination } from "../../../metrics/lag-series.ts";
import type { SystemFacts } from "../../../results/case-facts.ts";
import type { IncidentEvidence, ReplacedWrite } from "../../../results/incident.ts";
import { type LagDistribution, summarizeLags } from "../../../results/lag-distribution.ts";
import type { Measure, Measures } from "../../../results/measure.ts";
import type { StalenessCurve } from "../../../results/run-result.ts";
import { formatRegion } from "../resource-names.ts";
import { isLater } from "../rules/last-writer.ts";
import { type RegionReads, watchRegionReads } from "../staleness/region-reads.ts";
import { commitSteps, type LogCursors, readNewlyCommitted } from "./committed-records.ts";

export interface ReplicationRecorder {
  readonly observer: Observer;
  /** Returns no metrics if there is no global table. */
  measures(run: { readonly world: Pick<World, "now"> }): Measures;
  facts(): SystemFacts;
  listAffected(history: History): IncidentEvidence;
  listRegionConflicts(): readonly ReplacedWrite[];
  findRegion(zone: string): string | undefined;
  /** How soon reads return writes made in other Regions. Empty if there were no such reads. */
  curves(): readonly StalenessCurve[];
  lags(): readonly LagDistribution[];
}

/** A write to a global table, as committed in its source Region. */
interface SourceWrite {
  readonly request: number;
  /** Table and key. */
  readonly item: string;
  readonly regions: readonly string[];
  readonly version: Version;
  readonly committed: SimTime;
  /** The version that it replaced in its own Region. */
  readonly replaces: Version | undefined;
  readonly isDelete: boolean;
  readonly isTtlDelete: boolean;
  /** The other Regions that it has not reached. */
  readonly missingIn: Set<string>;
}

interface ReplicationState {
  /** The last position read from each partition's log. */
  readonly cursors: LogCursors;
  /** The writes committed in their source Regions, keyed by item and version. */
  readonly sourceWrites: Map<string, SourceWrite>;
  /** The newest version committed before the workload ended, by Region and item. */
  readonly newestAtLoadEnd: Map<string, Version>;
  /** The same writes as `sourceWrites`, keyed by partition and log position. */
  readonly byPosition: Map<string, SourceWrite>;
  /** The newest version committed so far, by Region and item. */
  readonly newest: Map<string, Version>;
  readonly regions: Set<string>;
  readonly lags: LagsByDestination;
  /** The number of changes that were merged into a later change of the same item. */
  merged: number;
  readonly reads: RegionReads;
}

/**
 * Records these metrics, shown here for a Region named eu:
 * - `eu.replicationLagP50`, `P99` and `Max`: the ms from a write's commit in its source Region until
 * eu commits or discards it, or until the end of the run. Without a prefix, they cover all Regions.
 * - `writeConflicts`: the writes that were replaced from a Region that had not received them.
 * - `replicatedChangesMerged`: the changes that were merged into a later change of the same item.
 * - `eu.writesNotReplicated`: the writes committed elsewhere by the end of the workload, for which eu had
 * neither that version nor a newer one.
 */
export function recordReplication(
  loadEnds: SimTime,
  permanent?: PermanentFaults,
): ReplicationRecorder {
  const tracked: ReplicationState = {
    cursors: new Map(),
    sourceWrites: new Map(),
    newestAtLoadEnd: new Map(),
    byPosition: new Map(),
    newest: new Map(),
    regions: new Set(),
    lags: new LagsByDestination(permanent),
    merged: 0,
    reads: watchRegionReads(),
  };
  const regionByReplicator = new Map<string, string>();
  return {
    curves: () => [tracked.reads.curve() ?? []].flat(),
    lags: () =>
      tracked.lags.list().flatMap(([region, lags]) => {
        const details = { region: formatRegion(region), timeline: lags.toTimeline() };
        return summarizeLags({ kind: "region", ...details }, lags.values);
      }),
    facts: () => ({
      lags: tracked.lags.list().map(([region, lags]) => ({
        kind: "region",
        name: formatRegion(region),
        ...lags.summarize(),
        assumedBy: ["streamDelay", "streamDelayP99"],
      })),
    }),
    listAffected: (history) => ({
      losses: { conflicts: listConflicts(tracked), overwritten: listOverwritten(tracked, history) },
    }),
    listRegionConflicts: () => listConflicts(tracked),
    findRegion(zone) {
      const [region = ""] = zone.split("-");
      return tracked.regions.has(region) ? formatRegion(region) : undefined;
    },
    observer: {
      watches: [replica, streamConsumer],
      subscriptions: [commitSteps],
      onStep(step, { now }) {
        const route = step.by(streamConsumer)?.actor.state.setup.replication;
        if (route !== undefined) regionByReplicator.set(step.actor.address, route.to);
        const state = step.by(replica)?.actor.state;
        if (state?.setup.derived?.table.replica !== undefined) {
          recordCommitted(tracked, state, now, now <= loadEnds);
        }
      },
      onNote(from, fact, now) {
        if (fact.kind === "stream-applied" && regionByReplicator.has(from))
          recordBatch(tracked, regionByReplicator.get(from)!, fact as StreamApplied, now);
        if (now <= loadEnds && fact.kind === "invoked") tracked.reads.invoked(fact as Invoked, now);
      },
      onMark(_from, name) {
        if (name === "change-merged") tracked.merged += 1;
      },
    },
    measures({ world }) {
      recordPending(tracked, world.now);
      return computeMetrics(tracked, loadEnds);
    },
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
  const { region, of: globalTable, regions } = regional;
  if (!tracked.regions.has(region)) for (const each of regions) tracked.regions.add(each);
  for (const record of readNewlyCommitted(tracked.cursors, state)) {
    const version = record.extras?.global;
    if (version === undefined) continue;
    tracked.reads.committed(regional, table, record.key, { version, committed: now });
    const item = `${globalTable} ${record.key}`;
    if (isDuringWorkload) tracked.newestAtLoadEnd.set(`${region} ${item}`, version);
    const writeId = `${item} ${version.stamp} ${version.region}`;
    const replaces = tracked.newest.get(`${region} ${item}`);
    tracked.newest.set(`${region} ${item}`, version);
    if (version.region !== region)
      recordArrival(tracked, region, tracked.sourceWrites.get(writeId), now);
    else if (!tracked.sourceWrites.has(writeId)) {
      const missingIn = new Set(regions.filter((each) => each !== region));
      const isDelete = record.value === undefined;
      const { request } = record;
      const write = {
        request,
        item,
        regions,
        version,
        committed: now,
        replaces,
        isDelete,
        isTtlDelete: record.byService === true,
        missingIn,
      };
      tracked.sourceWrites.set(writeId, write);
      tracked.byPosition.set(`${state.setup.partition} ${record.lsn}`, write);
    }
  }
}

function recordArrival(
  { lags }: ReplicationState,
  region: string,
  write: SourceWrite | undefined,
  now: SimTime,
): void {
  if (write?.missingIn.delete(region)) lags.add(region, write.committed, now);
}

/** Records a replicator's batch as arrived, including superseded writes that never commit there. */
function recordBatch(
  tracked: ReplicationState,
  region: string,
  { shard, records }: StreamApplied,
  now: SimTime,
): void {
  const partition = parseShardPartition(shard);
  for (const { sequence } of records)
    recordArrival(tracked, region, tracked.byPosition.get(`${partition} ${sequence}`), now);
}

function recordPending({ sourceWrites, newest, lags }: ReplicationState, now: number): void {
  for (const { item, version, committed, missingIn } of sourceWrites.values()) {
    for (const region of missingIn) {
      const local = newest.get(`${region} ${item}`);
      if (local === undefined || isLater(version, local)) lags.addPending(region, committed, now);
    }
  }
}

/** Returns the writes of each item, in the order in which the last writer wins. */
const sortByItem = ({ sourceWrites }: ReplicationState): SourceWrite[][] =>
  [...groupBy(sourceWrites.values(), ({ item }) => item).values()].map((writes) =>
    writes.sort((one, other) => (isLater(one.version, other.version) ? 1 : -1)),
  );

const hasSeen = ({ replaces }: SourceWrite, version: Version): boolean =>
  replaces !== undefined && !isLater(version, replaces);

/** Lists the client writes that another Region overwrote before it had received them. */
const listConflicts = (tracked: ReplicationState): ReplacedWrite[] =>
  sortByItem(tracked).flatMap((writes) =>
    writes.flatMap(({ request, version, isDelete, isTtlDelete }, index) => {
      const next = writes[index + 1];
      if (next === undefined || next.version.region === version.region) return [];
      return isTtlDelete || hasSeen(next, version) || (isDelete && next.isDelete)
        ? []
        : { request, replacedBy: next.request };
    }),
  );

/** Lists the acknowledged updates that their item's final version does not descend from. */
function listOverwritten(tracked: ReplicationState, { operations }: History): ReplacedWrite[] {
  const overwritten: ReplacedWrite[] = [];
  for (const writes of sortByItem(tracked)) {
    let survivor = writes.pop()!;
    for (const write of writes.reverse()) {
      if (hasSeen(survivor, write.version)) survivor = write;
      else overwritten.push({ request: write.request, replacedBy: survivor.request });
    }
  }
  const updates = new Set<number>();
  for (const { kind, outcome, request } of overwritten.length > 0 ? operations : [])
    if (kind === "update" && outcome === "ok") updates.add(request);
  return overwritten.filter(({ request }) => updates.has(request));
}

function computeMetrics(tracked: ReplicationState, loadEnds: SimTime): Measures {
  if (tracked.cursors.size === 0) return {};
  const metrics: Record<string, Measure> = {
    replicatedChangesMerged: { value: tracked.merged, unit: "count" },
    writeConflicts: { value: listConflicts(tracked).length, unit: "count" },
    ...tracked.lags.all.measure("replicationLag"),
  };
  for (const [region, count] of countMissingWrites(tracked, loadEnds)) {
    metrics[`${region}.writesNotReplicated`] = { value: count, unit: "count" };
  }
  for (const [region, lags] of tracked.lags.list())
    Object.assign(metrics, lags.measure(`${region}.replicationLag`));
  return metrics;
}

const byName = ([left]: readonly [string, unknown], [right]: readonly [string, unknown]): number =>
  left < right ? -1 : left > right ? 1 : 0;

/** Counts, for each Region, the other Regions' writes that it lacks when the workload ends. */
function countMissingWrites(
  { sourceWrites, newestAtLoadEnd }: ReplicationState,
  loadEnds: SimTime,
): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { item, regions, version, committed } of sourceWrites.values()) {
    for (const region of regions) {
      if (region === version.region) continue;
      const localVersion = newestAtLoadEnd.get(`${region} ${item}`);
      const isMissing =
        committed <= loadEnds && (localVersion === undefined || isLater(version, localVersion));
      counts.set(region, (counts.get(region) ?? 0) + (isMissing ? 1 : 0));
    }
  }
  return new Map([...counts].sort(byName));
}
