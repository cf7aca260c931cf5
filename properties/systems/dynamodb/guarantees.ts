/** What DynamoDB guarantees, at which consistency level and under which faults. */

import { archive } from "../../../sim/systems/dynamodb/archive/archive.ts";
import { storageNode } from "../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import { streamConsumer } from "../../../sim/systems/dynamodb/streams/consumer/consumer.ts";
import { isGlobal, type TableSpec } from "../../../sim/systems/dynamodb/tables.ts";
import { exemptEachItem } from "../../checks/exemptions/item-exemptions.ts";
import { acknowledgedWritesSurvive } from "../../checks/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../checks/histories/linearizable.ts";
import type { LocalIndex } from "../../checks/histories/lsi-page-errors.ts";
import {
  queriesAgreeGivenIndexes,
  queriesAreCorrect,
} from "../../checks/histories/queries-are-correct.ts";
import { recoversAfterHealing } from "../../checks/histories/recovers-after-healing.ts";
import { scansAreComplete } from "../../checks/histories/scans-are-complete.ts";
import { transactionsSerializable } from "../../checks/histories/transactions-serializable.ts";
import type { Guarantee, RunConditions } from "../../contracts/guarantee.ts";
import {
  getConvergenceDueTime,
  getTransactionDueTime,
  hasReorganized,
  splitsAndRepairsFinish,
} from "./background-work.ts";
import { faultyConsumers, hasInexactConsumer, limitedConsumers } from "./consumer-guarantees.ts";
import {
  anyOf,
  drainedGroup,
  expiredRecords,
  explainLoss,
  latePrepares,
  lostGroup,
  lostOnlyCopy,
  skippedWrites,
  unsafeLeases,
  unsafeQuorum,
  unsafeReadTimestamps,
  weakWrites,
} from "./exemptions.ts";
import { consumersCaughtUp } from "./finals/consumers-caught-up.ts";
import { expiredItemsAreGone } from "./finals/expired-items-are-gone.ts";
import { groupsRecover } from "./finals/groups-recover.ts";
import { indexesConverge } from "./finals/indexes-converge.ts";
import { logArchiveIsComplete } from "./finals/log-archive-is-complete.ts";
import { noItemIsPreparedForever } from "./finals/no-item-is-prepared-forever.ts";
import { regionsConverge } from "./finals/regions-converge.ts";
import { replicasConverge } from "./finals/replicas-converge.ts";
import { replicationGroupsCoverAllKeys } from "./finals/replication-groups-cover-all-keys.ts";
import { routesConverge } from "./finals/routes-converge.ts";
import { streamConsumersMatchTables } from "./finals/stream-consumers-match-tables.ts";
import { dynamodbProgress } from "./progress.ts";

/** True if the run has a cluster of storage nodes rather than a single replication group. */
const isFleet = ({ world }: RunConditions): boolean => world.instancesOf(storageNode).length > 0;

const hasTable =
  (matches: (table: TableSpec) => boolean) =>
  ({ world }: RunConditions): boolean =>
    world
      .instancesOf(storageNode)
      .some(({ state }) => [...state.setup.tables.values()].some(matches));

const hasRequest =
  (...kinds: readonly string[]) =>
  ({ history }: RunConditions): boolean =>
    kinds.some((kind) => listRequestKinds(history).has(kind));

/** Guarantees are polled while the history grows, so only its new operations are scanned. */
const requestKinds = new WeakMap<object, { length: number; kinds: Set<string> }>();

function listRequestKinds({ operations }: RunConditions["history"]): ReadonlySet<string> {
  const { length = 0, kinds = new Set<string>() } = requestKinds.get(operations) ?? {};
  for (const { kind } of operations.slice(length)) kinds.add(kind);
  requestKinds.set(operations, { length: operations.length, kinds });
  return kinds;
}

/** Lists the LSIs that have an entry for every item with their sort key attribute. */
const listLocalIndexes = ({ world }: RunConditions): LocalIndex[] =>
  [
    ...new Set(
      world.instancesOf(storageNode).flatMap(({ state }) => [...state.setup.tables.values()]),
    ),
  ].flatMap(({ name: table, indexes = [] }) =>
    indexes.flatMap(({ name, kind, sort, projection, documents, coverage }) =>
      kind === "local" && typeof sort === "string" && (documents ?? coverage) === undefined
        ? { table, name, sort, isKeysOnly: projection === "keys-only" }
        : [],
    ),
  );

const hasGlobalTable = hasTable(({ replica }) => replica !== undefined);

export const strongReadExemption = anyOf(unsafeQuorum, unsafeLeases, (run) =>
  hasGlobalTable(run) ? "a global table is only eventually consistent across Regions" : undefined,
);
const recoveryExemption = anyOf(unsafeQuorum, lostGroup, drainedGroup);

const strongScope =
  "any faults except disks that lose flushed writes and clock error above leaseSafetyMargin; not on eventually consistent global tables";
const healedScope =
  "after faults have healed, unless a disk lost flushed writes or a group lost two disks at once";

const afterHealing = {
  scope: healedScope,
  exemption: recoveryExemption,
  dueAt: getConvergenceDueTime,
};

export const dynamodbGuarantees: readonly Guarantee[] = [
  {
    kind: "linearizability",
    property: linearizable,
    scope: `Applies to writes and strongly consistent reads. It holds under ${strongScope}.`,
    exemption: anyOf(strongReadExemption, skippedWrites),
    caveat: weakWrites,
    covers: ["no-stale-reads"],
  },
  {
    kind: "isolation",
    property: transactionsSerializable,
    scope: `Applies to transactions, writes and strongly consistent reads. It holds under ${strongScope}.`,
    isRelevant: hasRequest("transact-write", "transact-get"),
    exemption: anyOf(strongReadExemption, unsafeReadTimestamps),
    caveat: weakWrites,
    covers: ["total-balance-is-constant"],
  },
  {
    kind: "consistency",
    property: queriesAreCorrect,
    withHints: (run) => queriesAgreeGivenIndexes(listLocalIndexes(run)),
    scope: `Applies to strongly consistent queries of tables and LSIs. It holds under ${strongScope}.`,
    // Skip runs with a single replication group, which has no partition keys, so its queries return
    // the whole store.
    isRelevant: (run) => isFleet(run) && hasRequest("query")(run),
    exemption: anyOf(strongReadExemption, skippedWrites),
    caveat: weakWrites,
  },
  {
    kind: "consistency",
    property: scansAreComplete,
    scope: `Applies to strongly consistent scans. It holds under ${strongScope}.`,
    isRelevant: hasRequest("scan"),
    exemption: anyOf(strongReadExemption, skippedWrites),
    caveat: weakWrites,
  },
  {
    kind: "durability",
    property: acknowledgedWritesSurvive,
    scope:
      "Applies to all writes, under any faults except disks that lose flushed writes and two lost disks in a group. On global tables, an item that several Regions write is covered only for unconditional puts of distinct values without clock skew.",
    exemption: exemptEachItem(explainLoss),
    caveat: (run) =>
      hasGlobalTable(run) ? "the last writer wins if Regions write the same item" : weakWrites(run),
  },
  {
    kind: "durability",
    property: logArchiveIsComplete,
    scope:
      "Applies to archived logs, under any faults except disks that lose flushed writes and the loss of the archive.",
    isRelevant: ({ world }) =>
      world.instancesOf(archive).some(({ state }) => state.segments.size > 0),
    exemption: anyOf(unsafeQuorum, lostOnlyCopy),
  },
  {
    kind: "recovery",
    property: recoversAfterHealing,
    scope: healedScope,
    exemption: recoveryExemption,
  },
  { kind: "recovery", property: groupsRecover, ...afterHealing },
  {
    kind: "recovery",
    property: splitsAndRepairsFinish(),
    withHints: splitsAndRepairsFinish,
    isRelevant: hasReorganized,
    ...afterHealing,
  },
  {
    kind: "recovery",
    property: noItemIsPreparedForever,
    scope: `Applies to write transactions. It holds ${healedScope}.`,
    isRelevant: hasRequest("transact-write"),
    exemption: anyOf(recoveryExemption, latePrepares),
    dueAt: getTransactionDueTime,
  },
  { kind: "convergence", property: replicasConverge, ...afterHealing },
  {
    kind: "convergence",
    property: replicationGroupsCoverAllKeys,
    isRelevant: isFleet,
    ...afterHealing,
  },
  { kind: "convergence", property: routesConverge, isRelevant: isFleet, ...afterHealing },
  {
    kind: "convergence",
    property: indexesConverge,
    scope: `GSIs; ${healedScope}`,
    isRelevant: hasTable(({ indexes = [] }) => indexes.some(isGlobal)),
    exemption: recoveryExemption,
    dueAt: getConvergenceDueTime,
  },
  {
    kind: "convergence",
    property: regionsConverge,
    scope: `Applies to global tables. It holds ${healedScope}.`,
    isRelevant: hasGlobalTable,
    exemption: anyOf(recoveryExemption, lostOnlyCopy, expiredRecords),
    dueAt: getConvergenceDueTime,
    // Final reads that did not wait would take a write that is still on its way for a lost one.
    precedesFinalReads: true,
  },
  {
    kind: "convergence",
    property: streamConsumersMatchTables,
    scope: `Applies to correct, idempotent consumers that discard no record, and to any copy that gets its changes in order. It holds ${healedScope}.`,
    isRelevant: ({ world }) =>
      world.instancesOf(streamConsumer).some(({ state }) => state.setup.replication === undefined),
    exemption: anyOf(recoveryExemption, lostOnlyCopy, expiredRecords, limitedConsumers),
    dueAt: getConvergenceDueTime,
    covers: ["consumers-caught-up"],
  },
  {
    kind: "convergence",
    property: consumersCaughtUp,
    scope: `Checked if a consumer need not match its table. It holds ${healedScope}.`,
    isRelevant: hasInexactConsumer,
    exemption: anyOf(recoveryExemption, lostOnlyCopy, expiredRecords, faultyConsumers),
    dueAt: getConvergenceDueTime,
  },
  {
    kind: "convergence",
    property: expiredItemsAreGone,
    scope: `Applies to tables with TTL. It holds ${healedScope}.`,
    isRelevant: hasTable(({ expiry }) => expiry !== undefined),
    exemption: anyOf(unsafeQuorum, lostGroup, drainedGroup),
  },
  dynamodbProgress,
];
