/** Cassandra's guarantees for a whole run. The invariants check each request at its own consistency level. */

import { isWrite, type Operation } from "../../../sim/client/history.ts";
import { clientDriver } from "../../../sim/systems/cassandra/driver/client-driver.ts";
import { node } from "../../../sim/systems/cassandra/node.ts";
import { exemptEachItem, toItemLoss } from "../../checks/exemptions/item-exemptions.ts";
import { acknowledgedWritesSurvive } from "../../checks/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../checks/histories/linearizable.ts";
import { noLostUpdates } from "../../checks/histories/no-lost-updates.ts";
import { noStaleRowsInQueries } from "../../checks/histories/no-stale-rows-in-queries.ts";
import { recoversAfterHealing } from "../../checks/histories/recovers-after-healing.ts";
import type { Guarantee } from "../../contracts/guarantee.ts";
import { getHealingTime, type RunConditions } from "../../contracts/guarantee.ts";
import { listWrongCounters } from "../../history-analysis/lost-updates.ts";
import { explainClockExpiry } from "./clock-expiry.ts";
import {
  explainDivergence,
  explainPlainWrites,
  explainResurrection,
  explainStaleReads,
  explainTimestampOrder,
  explainTtl,
  explainUnavailability,
  explainUnsafePaxos,
  explainWeakFinalReads,
  getConvergenceDueTime,
  getReplayDueTime,
  getTimeoutDueTime,
} from "./exemptions.ts";
import { cassandraBatchLogDrains } from "./finals/cassandra-batch-log-drains.ts";
import { cassandraHintsDrain, countOpenWrites } from "./finals/cassandra-hints-drain.ts";
import { cassandraNodesRecover } from "./finals/cassandra-nodes-recover.ts";
import { cassandraReplicasConverge } from "./finals/cassandra-replicas-converge.ts";
import { cassandraWritesKeepTheirReplicas } from "./finals/cassandra-writes-keep-their-replicas.ts";
import { incrementsCountOnce } from "./histories/increments-count-once.ts";
import { isConditionalWrite, restrictToSerial } from "./histories/serial-operations.ts";
import { serialReadsResolveTimedOutWrites } from "./histories/serial-reads-resolve-timed-out-writes.ts";
import { explainItemLoss, explainWeakWrites, listPlainWrites } from "./loss-exemption.ts";
import { cassandraProgress } from "./progress.ts";
import { computeReconnectTime, computeRecoveryTime } from "./timing.ts";
import { getTracker } from "./tracking/cluster-tracker.ts";

const hasOperation =
  (test: (operation: Operation) => boolean) =>
  ({ history }: RunConditions): boolean =>
    history.operations.some(test);

function hasOnlyPlainIncrements({ history: { operations } }: RunConditions): boolean {
  const writes = operations.filter(
    (each) => each.kind === "update" || (isWrite(each) && each.key.includes("counter-")),
  );
  return (
    writes.length > 0 &&
    writes.every(
      ({ kind, argument, key }) => kind === "update" && argument === 1 && key.includes("counter-"),
    )
  );
}

const serialScope =
  "Conditional writes and SERIAL reads (LOCAL_SERIAL within one data center) of keys without plain writes or TTL, within gc_grace_seconds. All faults except disk loss and, with commitlog_sync periodic, a power loss before Paxos state is synced or a kill within 100 ms of its write; ring changes must be known within the ring delay.";

const explainNotSerial = (run: RunConditions): string | undefined =>
  explainPlainWrites(run) ?? explainTtl(run) ?? explainUnsafePaxos(run);

const explainWrongCounters = exemptEachItem(explainItemLoss, (history) =>
  listWrongCounters(history).map((write) => toItemLoss(write, true)),
);

export const cassandraGuarantees: readonly Guarantee[] = [
  {
    kind: "linearizability",
    property: restrictToSerial(linearizable),
    scope: serialScope,
    exemption: explainNotSerial,
    caveat: (run) =>
      listPlainWrites(run).length > 0 ? "plain writes are ordered by timestamp" : undefined,
  },
  {
    kind: "consistency",
    property: restrictToSerial(serialReadsResolveTimedOutWrites),
    scope: serialScope,
    isRelevant: hasOperation(isConditionalWrite),
    exemption: explainNotSerial,
  },
  {
    kind: "durability",
    property: cassandraWritesKeepTheirReplicas,
    scope:
      "Applies to every level except ANY, under all faults. Each disk lost after a write began may cost the write one copy. With commitlog_sync periodic, so may each power loss of a replica that has not synced the key, and each kill within 100 ms of writing it. A ring change without streaming may cost all copies.",
  },
  {
    kind: "durability",
    property: acknowledgedWritesSurvive,
    scope:
      "Applies to rows without TTL, if the final reads overlap the surviving copies or replicas have converged. A write at ANY can be lost with a hint that is still in memory. Writes closer together than the clock error may be reordered, and deletes must reach all replicas within gc_grace_seconds.",
    exemption: exemptEachItem(
      (run, lost) =>
        explainTimestampOrder(run) ??
        explainItemLoss(run, lost) ??
        explainResurrection(run, lost?.[0]?.key),
    ),
    caveat: explainWeakWrites,
  },
  {
    kind: "durability",
    property: noLostUpdates,
    scope:
      "Applies to counters that are never deleted, if the final reads overlap the surviving copies or replicas have converged.",
    isRelevant: hasOnlyPlainIncrements,
    exemption: (run) =>
      hasOnlyPlainIncrements(run)
        ? explainWrongCounters(run)
        : (explainWeakFinalReads(run) ?? explainUnsafePaxos(run)),
  },
  {
    kind: "consistency",
    property: incrementsCountOnce,
    scope: "Applies to counters under all faults, if clients do not retry increments.",
    isRelevant: hasOnlyPlainIncrements,
    exemption: ({ history }) =>
      history.operations.some(({ kind, attempt }) => kind === "update" && attempt > 0)
        ? "a client retried an increment, which is not idempotent"
        : undefined,
  },
  {
    kind: "consistency",
    property: noStaleRowsInQueries,
    scope:
      "Applies to index queries at levels that overlap the writes, if clocks are exact, the ring is unchanged and no write is retried with its first timestamp.",
    isRelevant: hasOperation(({ kind }) => kind === "query"),
    exemption: explainStaleReads,
    covers: ["no-stale-reads"],
  },
  {
    kind: "convergence",
    property: cassandraReplicasConverge,
    scope:
      "Applies to all levels. It holds under all faults with repair, and with hints alone if no node crashes, no hint expires and the ring is unchanged. Clock skew must stay below half the request timeout.",
    exemption: explainDivergence,
    dueAt: getConvergenceDueTime,
    precedesFinalReads: true,
  },
  {
    kind: "convergence",
    property: cassandraHintsDrain,
    scope:
      "Applies to runs in which replicas need not converge, under all faults except clock skew near the request timeout.",
    isRelevant: (run) =>
      (run.marks.has("hint-kept") || countOpenWrites(run.world) > 0) &&
      explainDivergence(run) !== undefined,
    exemption: explainClockExpiry,
    dueAt: getConvergenceDueTime,
    precedesFinalReads: true,
  },
  {
    kind: "convergence",
    property: cassandraBatchLogDrains,
    scope:
      "Applies to logged batches under all faults except clock skew near the request timeout. Batches are atomic but not isolated.",
    isRelevant: hasOperation(({ kind }) => kind === "transact-write"),
    exemption: explainClockExpiry,
    dueAt: getReplayDueTime,
  },
  {
    kind: "recovery",
    property: cassandraNodesRecover,
    scope: "Applies to all levels under all faults.",
    dueAt: getTimeoutDueTime,
  },
  {
    kind: "recovery",
    property: recoversAfterHealing,
    scope:
      "Applies to every level that the replication factor can satisfy, under all faults except clock skew near the request timeout.",
    exemption: explainUnavailability,
    dueAt: getServiceDueTime,
  },
  cassandraProgress,
];

/** Returns the time by which the nodes have recovered and every driver has a connection. */
function getServiceDueTime(run: RunConditions): number {
  const { config } = getTracker(run.world).setup;
  const hasRestart = run.world.instancesOf(node).some(({ starts }) => starts > 1);
  const startupTime = hasRestart ? config.gossipSettleRounds * config.gossipInterval : 0;
  const healed = getHealingTime(run) + startupTime;
  const recovered = healed + computeRecoveryTime(config);
  if (run.marks.has("driver-disconnected")) return recovered + computeReconnectTime(config, healed);
  return mayHaveOnlyBrokenConnections(run)
    ? recovered + config.heartbeatInterval + computeReconnectTime(config, 0)
    : recovered;
}

/** Whether all of a driver's nodes restarted. An idle driver notices at its next heartbeat. */
const mayHaveOnlyBrokenConnections = ({ world }: RunConditions): boolean =>
  world
    .instancesOf(clientDriver)
    .some(({ state }) => state?.live.every((each) => (world.at(each, node)?.starts ?? 0) > 1));
