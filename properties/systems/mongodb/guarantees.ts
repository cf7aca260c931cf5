/** MongoDB's guarantees for a whole run. The invariants check each request at its own concern. */

import { isWrite, type Operation } from "../../../sim/client/history.ts";
import { stopsMachine } from "../../../sim/faults/schedule.ts";
import { clientDriver } from "../../../sim/systems/mongodb/driver/client-driver.ts";
import { member } from "../../../sim/systems/mongodb/member.ts";
import { explainLyingDisk } from "../../checks/exemptions/disk-exemptions.ts";
import {
  dropEarlierDiskFaults,
  exemptEachItem,
  type ItemLoss,
  keepFaultsOf,
} from "../../checks/exemptions/item-exemptions.ts";
import { acknowledgedWritesSurvive } from "../../checks/histories/acknowledged-writes-survive.ts";
import { linearizable, linearizableGivenLog } from "../../checks/histories/linearizable.ts";
import { neverBackInTime } from "../../checks/histories/never-back-in-time.ts";
import { queriesAreCorrect } from "../../checks/histories/queries-are-correct.ts";
import { recoversAfterHealing } from "../../checks/histories/recovers-after-healing.ts";
import { scansAreComplete } from "../../checks/histories/scans-are-complete.ts";
import { transactionsSerializable } from "../../checks/histories/transactions-serializable.ts";
import type { LoggedWrite } from "../../checks/linearizability/logged-order.ts";
import { type Guarantee, getHealingTime, type RunConditions } from "../../contracts/guarantee.ts";
import type { World } from "../../contracts/property.ts";
import { onRewrittenHistory } from "../../history-analysis/history-rewrite.ts";
import { splitTransactions } from "../../history-analysis/single-item-operations.ts";
import { groupReplicaSets, locateDocuments } from "./copies.ts";
import { mongodbMembersConverge } from "./finals/mongodb-members-converge.ts";
import { trackOplogs } from "./oplog-tree.ts";
import { mongodbProgress } from "./progress.ts";
import { getDefaultWriteConcern, isWriteMajority } from "./rules/write-concern.ts";
import { getConvergenceDueTime, getDueTime } from "./timing.ts";

/**
 * Marks all writes and transactions as linearizable. Transactions are linearizable for each
 * document, and so are weak writes unless a failover loses them.
 */
const withStrongWrites = (operations: readonly Operation[]): readonly Operation[] =>
  operations.map((each) =>
    each.consistency !== undefined && (isWrite(each) || each.kind === "transaction")
      ? { ...each, promised: "linearizable" }
      : each,
  );

const perDocument = (operations: readonly Operation[]): readonly Operation[] =>
  splitTransactions(withStrongWrites(operations.filter(({ kind }) => kind !== "transact-get")));

const uses =
  (...kinds: readonly Operation["kind"][]) =>
  ({ history }: RunConditions): boolean =>
    history.operations.some(({ kind }) => kinds.includes(kind));

const majorityScope =
  "journaled write concern majority under any fault except a disk that loses flushed writes; weaker write concerns until a failover";
const healingScope =
  "any fault, unless a majority of a replica set loses its disks or no electable member can catch up";

export const mongodbGuarantees: readonly Guarantee[] = [
  {
    kind: "linearizability",
    property: onRewrittenHistory(linearizable, withStrongWrites),
    withHints: ({ world }) =>
      onRewrittenHistory(linearizableGivenLog(readFinalLog(world)), withStrongWrites),
    scope: `Applies to reads with read concern linearizable, combined with ${majorityScope}.`,
    exemption: explainRollback,
    caveat: explainWeakWrites,
  },
  {
    kind: "isolation",
    property: transactionsSerializable,
    scope:
      "Applies to transactions on one replica set that write every document they read, with the write concerns that linearizability requires. Snapshot isolation is always checked.",
    isRelevant: uses("transaction", "transact-write", "transact-get"),
    exemption: (run) => explainRollback(run) ?? explainNoSerialOrder(run),
    caveat: explainWeakWrites,
  },
  {
    kind: "durability",
    property: acknowledgedWritesSurvive,
    scope: majorityScope,
    exemption: exemptEachItem(explainLoss),
    caveat: explainWeakWrites,
    covers: ["transfers-apply-once", "no-lost-updates"],
  },
  {
    kind: "consistency",
    property: onRewrittenHistory(queriesAreCorrect, perDocument),
    scope: "Applies to queries, under the same conditions as linearizability.",
    isRelevant: uses("query"),
    exemption: explainRollback,
    caveat: explainWeakWrites,
  },
  {
    kind: "consistency",
    property: onRewrittenHistory(scansAreComplete, perDocument),
    scope:
      "Applies to scans, under the same conditions as linearizability, including while ranges migrate.",
    isRelevant: uses("scan"),
    exemption: explainRollback,
    caveat: explainWeakWrites,
  },
  {
    kind: "consistency",
    property: neverBackInTime("eventual"),
    scope:
      "Applies to causally consistent sessions whose driver keeps running. Across a failover, it requires read and write concern majority.",
    isRelevant: ({ settings }) => settings.causalSessions === "on",
    exemption: (run) => explainRollback(run) ?? explainBrokenSession(run),
    caveat: explainWeakWrites,
  },
  {
    kind: "convergence",
    property: mongodbMembersConverge,
    scope: healingScope,
    exemption: explainNoRecovery,
    dueAt: getConvergenceDueTime,
  },
  {
    kind: "recovery",
    property: recoversAfterHealing,
    scope: healingScope,
    exemption: (run) => explainNoRecovery(run) ?? explainNoReader(run),
    dueAt: (run) => getDueTime(run, getHealingTime(run)),
  },
  mongodbProgress,
];

function explainLoss(run: RunConditions, lost?: readonly ItemLoss[]): string | undefined {
  const item = lost?.[0]?.item;
  if (item === undefined || run.history.finalState?.read(item).length === 0)
    return explainRollback(run) ?? explainNoRecovery(run) ?? explainNoReader(run);
  // A disk matters only to its own shard, unless ranges have moved.
  const shard = groupReplicaSets(run.world).get(locateDocuments(run.world)?.(item) ?? "");
  const members = run.marks.has("range-moved") ? undefined : shard?.map(({ address }) => address);
  return explainRollback(dropEarlierDiskFaults(members ? keepFaultsOf(members, run) : run, lost));
}

const hadFailover = ({ world }: RunConditions): boolean =>
  world.instancesOf(member).some(({ state }) => state.term > 1);

/** A paused member cannot handle its shutdown signal. */
const disorderlyFaults = ["zone-outage", "wipe", "pause"];

const unjournaled = "with majorityJournaled off, a crash can lose majority-committed writes";

function explainWeakWrites(run: RunConditions): string | undefined {
  const isJournaled = run.settings.majorityJournaled !== "off";
  return explainWeakConcern(run) ?? (isJournaled ? undefined : unjournaled);
}

function explainWeakConcern({ world, settings, history }: RunConditions): string | undefined {
  const { members } = world.instancesOf(member)[0]!.state.setup;
  const arbiters = members.filter(({ isArbiter }) => isArbiter).length;
  const defaultConcern =
    settings.writeConcern === "implicit"
      ? getDefaultWriteConcern(members.length, arbiters)
      : settings.writeConcern;
  for (const operation of history.operations) {
    if (!isWrite(operation) && operation.parts === undefined) continue;
    const concern = (isWrite(operation) && operation.consistency) || defaultConcern;
    if (concern !== "majority") return `a failover can roll back writes with concern ${concern}`;
  }
  return undefined;
}

function explainRollback(run: RunConditions): string | undefined {
  return hadFailover(run)
    ? (explainWeakConcern(run) ?? explainLostJournal(run) ?? explainLyingDisk(run))
    : undefined;
}

function explainLostJournal({ world, settings, faults }: RunConditions): string | undefined {
  // The journal's buffer is in the process, so a kill loses it too. An orderly shutdown flushes it.
  const isOrderly = faults.every(
    (fault) =>
      fault.kind === "restart" || !(stopsMachine(fault) || disorderlyFaults.includes(fault.kind)),
  );
  const hasRestarted = world.instancesOf(member).some(({ starts }) => starts > 1);
  return settings.majorityJournaled === "off" && !isOrderly && hasRestarted
    ? unjournaled
    : undefined;
}

function explainNoSerialOrder({ settings, history }: RunConditions): string | undefined {
  if (settings.shards !== "0")
    return "routers do not report the order of writes, so transactions are checked against each shard's oplog instead";
  const canSkew = history.operations.some(
    ({ kind, parts = [] }) =>
      kind === "transaction" &&
      parts.some((read) => !parts.some((write) => write.kind === "put" && write.key === read.key)),
  );
  return canSkew
    ? "snapshot isolation allows write skew when a transaction reads a document that it does not write"
    : undefined;
}

function explainBrokenSession(run: RunConditions): string | undefined {
  const { settings, world, history } = run;
  if (settings.causalSessions === "off") {
    return settings.readPreference !== "primary" || hadFailover(run)
      ? "without a session, a read can reach a member that lags"
      : undefined;
  }
  if (world.instancesOf(clientDriver).some(({ starts }) => starts > 1))
    return "a driver restarted, which ends its sessions";
  const isLocal = history.operations.some(({ consistency }) => {
    const concern = settings[`${consistency}Reads`] ?? consistency;
    return concern === "local" || concern === "available";
  });
  return isLocal && hadFailover(run)
    ? "read concern local can return writes that a failover rolls back"
    : undefined;
}

function explainNoRecovery(run: RunConditions): string | undefined {
  const { world, marks, settings, faults } = run;
  if (marks.has("rollback-refused"))
    return "a rollback exceeded rollbackTimeLimit and needs an operator";
  for (const set of groupReplicaSets(world).values()) {
    const states = set.map(({ state }) => state);
    const withData = states.filter(({ spec }) => !spec.isArbiter);
    const empty = withData.filter(({ role, last }) => role === "initial-sync" && last === 0);
    if (
      isWriteMajority(
        empty.length,
        states.map(({ spec }) => spec),
      ) &&
      faults.length > 0
    )
      return "a majority of a replica set restarted with empty disks, so an operator must restore it";
    if (settings.chaining === "on" || states.some(({ primaryState }) => primaryState !== undefined))
      continue;
    const newest = Math.max(...states.map(({ last }) => last));
    if (!states.some(({ spec, last }) => last === newest && spec.priority > 0)) {
      return "with chaining off, no electable member can fetch the newest writes from a secondary";
    }
  }
  return explainLyingDisk(run);
}

/**
 * Returns a reason if no member can serve the final reads, which follow the read preference unless
 * they are linearizable.
 */
function explainNoReader({ settings, world }: RunConditions): string | undefined {
  if (settings.strongReadLevel === "linearizable" || settings.readPreference !== "secondary")
    return undefined;
  const lacksSecondary = [...groupReplicaSets(world)].some(
    ([name, set]) =>
      name !== "config" && set.filter(({ state }) => !state.spec.isArbiter).length === 1,
  );
  return lacksSecondary
    ? "read preference secondary cannot be met in a replica set without secondaries"
    : undefined;
}

/** Returns a function that lists a document's surviving client writes, across all shards. */
function readFinalLog(world: World): (key: string) => readonly LoggedWrite[] {
  const oplogs = [...groupReplicaSets(world).values()].map((members) => ({
    tree: trackOplogs(world)(members[0]!),
    last: Math.max(...members.map(({ state }) => state.last)),
  }));
  return (key) =>
    oplogs
      .flatMap(({ tree, last }) => tree.listWrites(key, last))
      .filter(({ change }) => change.request !== undefined)
      .sort((one, other) => one.now - other.now)
      .map(({ at, change: { request, value } }) => ({ request, value, version: at }));
}
