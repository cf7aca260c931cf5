/**
 * The work that continues after the workload: backlogs, TTL deletes, splits and repairs. It decides
 * how long a run waits for the system to converge. A mark is a named event that a role reports.
 */

import { minutes, type SimTime, seconds, toSeconds } from "../../../sim/kernel/time.ts";
import { visitBetween } from "../../../sim/parts/collections/ordered-map.ts";
import { recordAt } from "../../../sim/parts/replication/replicated-log.ts";
import { isStandingBy } from "../../../sim/systems/dynamodb/global-tables/standby-replicator.ts";
import { replica } from "../../../sim/systems/dynamodb/replication-group/replica.ts";
import { streamConsumer } from "../../../sim/systems/dynamodb/streams/consumer/consumer.ts";
import { indexTable, isGlobal } from "../../../sim/systems/dynamodb/tables.ts";
import type { RunConditions } from "../../contracts/guarantee.ts";
import { defineFinalCheck, type FinalCheck, type World } from "../../contracts/property.ts";
import { getLongestConsumerPause } from "./consumer-guarantees.ts";
import { listReplicationGroups, type ReplicaView } from "./groups/replication-groups.ts";
import { listUnprocessedRecords } from "./recorders/stream-backlog.ts";
import { dynamodbTiming, readDuration } from "./timing.ts";

const reorganizationMarks = [
  "split-begun",
  "log-replica-added",
  "log-replica-removed",
  "storage-replica-added",
  "replica-removed",
  "hand-over-begun",
];
const rejectionMarks = ["index-throttled", "replication-refused"];
const throttleMarks = [
  "index-throttled",
  "table-throttled",
  "throttled-by-index",
  "throttled-by-table",
  "throttled-by-partition",
];
const writeMarks = ["write-acknowledged", "expired-item-removed", "scrub-begun"];

const findLastMarkTime = ({ lastMarked }: RunConditions, names: readonly string[]): number =>
  Math.max(...names.map((name) => lastMarked.get(name) ?? Number.NEGATIVE_INFINITY));

/** A write of the largest item (400 KB) waits this long at the smallest capacity (1 WCU). */
const maxThrottleTime = seconds(400);

/**
 * Convergence is due one recovery time after the last background work. Work that does not reduce
 * the backlog counts only for a limited time, so that an endless loop fails.
 */
export function getConvergenceDueTime(run: RunConditions): number {
  const { world, settings, loadEnds, plannedEnd, progressedAt } = run;
  const { recovery } = dynamodbTiming(settings);
  const activeAt = world.instancesOf(replica).some(isPurging)
    ? world.now
    : findLastMarkTime(run, [...reorganizationMarks, ...rejectionMarks, ...writeMarks]);
  // Every group may need a repair, and repairs may run one at a time.
  const repairTime = Math.min(minutes(10), recovery * (2 + listReplicationGroups(world).length));
  // A Region without a leader also rejects replicated writes, but they do not wait for capacity.
  const isThrottled =
    findLastMarkTime(run, rejectionMarks) > loadEnds &&
    findLastMarkTime(run, throttleMarks) > loadEnds;
  const allowance = repairTime + (isThrottled ? maxThrottleTime : 0);
  const limit = Math.max(plannedEnd, progressedAt) + allowance;
  const pause = getLongestConsumerPause(world, progressedAt);
  return Math.max(progressedAt, Math.min(activeAt, limit)) + recovery + pause;
}

/** Whether an active leader has just logged a purge of tombstones. */
const isPurging = ({
  state: { role, isHeartbeatTimerSet: sendsHeartbeats, log },
}: ReplicaView): boolean =>
  role === "leader" && sendsHeartbeats && recordAt(log, log.last)?.order?.kind === "purge";

/** The ledger scan must also have had the time to find every stalled transaction. */
export const getTransactionDueTime = (run: RunConditions): number =>
  Math.max(
    getConvergenceDueTime(run),
    run.loadEnds +
      readDuration(run.settings, "stalledTransactionTimeout") +
      2 * readDuration(run.settings, "ledgerScanInterval"),
  );

/**
 * A replicated write adds to the backlogs of the other Region's GSIs and consumers. It has a higher
 * weight than all of those together, so that replicating it counts as progress.
 */
const replicationWeight = 100;

/** Counts the committed records that replicas have yet to learn. A distant one can take long. */
function countMissingRecords(world: World): number {
  const groups = new Map<string | undefined, { last: number; members: number; total: number }>();
  for (const { state } of world.instancesOf(replica)) {
    const { committed, setup } = state;
    const { last = 0, members = 0, total = 0 } = groups.get(setup.partition) ?? {};
    const group = {
      last: Math.max(last, committed),
      members: members + 1,
      total: total + committed,
    };
    groups.set(setup.partition, group);
  }
  let missing = 0;
  for (const { last, members, total } of groups.values()) missing += last * members - total;
  return missing;
}

/** Counts what replicas and GSIs lack, and the stream records that consumers have not processed. */
export function measureBacklog(world: World): number {
  let backlog = countMissingRecords(world);
  for (const { state } of world.instancesOf(streamConsumer)) {
    if (isStandingBy(state)) continue;
    const weight = state.setup.replication === undefined ? 1 : replicationWeight;
    backlog += weight * listUnprocessedRecords(world, state).length;
  }
  for (const { state } of world.instancesOf(replica)) {
    const { role, setup, committed, unloggedPositions, consumerPositions: loggedPositions } = state;
    const table = setup.derived?.table;
    if (role !== "leader" || table === undefined) continue;
    for (const index of table.indexes?.filter(isGlobal) ?? []) {
      const name = indexTable(table.name, index.name);
      // A partition that a split created starts at position `born`.
      const propagated =
        unloggedPositions?.get(name) ?? loggedPositions?.get(name) ?? setup.born ?? 0;
      backlog += committed - propagated;
    }
    for (const { scan, backlog: unconfirmed } of state.propagating?.feeds ?? []) {
      // A throttled GSI confirms entries in any order, so its position can stand still as it drains.
      backlog += unconfirmed;
      backlog += scan?.underWay ?? 0;
      if (scan === undefined || scan.ended) continue;
      visitBetween(state.items, scan.next, state.range.to, () => {
        backlog += 1;
        return true;
      });
    }
  }
  return backlog;
}

/** Detects endless repairs. A convergence check can miss them: replicas agree between rounds. */
export const splitsAndRepairsFinish = (run?: RunConditions): FinalCheck =>
  defineFinalCheck({
    name: "splits-and-repairs-finish",
    label: "splits and repairs end",
    aspect: "availability",
    violation: "splits or repairs never ended",
    statement:
      "After the workload has ended, splits, repairs and leadership transfers come to an end.",
    source: "ATC '22, §4.4 and §5.1",
    check(world, marks) {
      const checked = reorganizationMarks.reduce((sum, name) => sum + (marks.get(name) ?? 0), 0);
      if (run === undefined)
        return { verdict: "unknown", checked: 0, reason: "the times of the events are unknown" };
      const last = findLastMarkTime(run, reorganizationMarks);
      if (last <= run.loadEnds || world.now - last >= dynamodbTiming(run.settings).recovery)
        return {
          verdict: "holds",
          checked,
          reason: `the last step was at ${toSeconds(last as SimTime)} s`,
        };
      const step = reorganizationMarks.find((name) => run.lastMarked.get(name) === last);
      const reason = `the system was still reorganizing ${toSeconds((last - run.loadEnds) as SimTime)} s after the workload had ended (${step})`;
      return { verdict: "broken", checked, reason };
    },
  });

export const hasReorganized = ({ marks }: RunConditions): boolean =>
  reorganizationMarks.some((name) => marks.has(name));
