/**
 * The catalog of injectable MongoDB bugs, each with the check that catches it and a scenario that
 * reproduces it.
 */

import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { neverBackInTime } from "../../../properties/checks/histories/never-back-in-time.ts";
import { progressDuringFaults } from "../../../properties/checks/histories/progress-during-faults.ts";
import { transactionsSerializable } from "../../../properties/checks/histories/transactions-serializable.ts";
import { mongodbMembersConverge } from "../../../properties/systems/mongodb/finals/mongodb-members-converge.ts";
import { mongodbIsolatedPrimariesStepDown } from "../../../properties/systems/mongodb/invariants/mongodb-isolated-primaries-step-down.ts";
import { mongodbMajorityWritesSurvive } from "../../../properties/systems/mongodb/invariants/mongodb-majority-writes-survive.ts";
import { mongodbOnePrimaryPerTerm } from "../../../properties/systems/mongodb/invariants/mongodb-one-primary-per-term.ts";
import { mongodbPriority0NeverLeads } from "../../../properties/systems/mongodb/invariants/mongodb-priority-0-never-leads.ts";
import { mongodbResponsesMatchOplog } from "../../../properties/systems/mongodb/invariants/mongodb-responses-match-oplog.ts";
import { mongodbWritesApplyOnce } from "../../../properties/systems/mongodb/invariants/mongodb-writes-apply-once.ts";
import { mongodbWritesMeetWriteConcern } from "../../../properties/systems/mongodb/invariants/mongodb-writes-meet-write-concern.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import { duplication } from "../../../sim/faults/duplication.ts";
import { packetLoss } from "../../../sim/faults/packet-loss.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { bugs } from "../../../sim/systems/mongodb/bugs.ts";
import type { Options } from "../../../sim/systems/mongodb/system.ts";
import { type BugCatalog, createBugDefiner } from "../../engine/bug-search/injected-bug.ts";
import { type Scenario, scenario } from "../../engine/scenario.ts";
import { mongodb } from "../../systems/mongodb.ts";

interface Reproduction {
  readonly faults?: readonly FaultSpec[];
  readonly options?: Options;
  readonly mix?: Parameters<typeof openLoop>[0]["mix"];
  readonly transactions?: Parameters<typeof openLoop>[0]["transactions"];
  readonly keys?: number;
  readonly reads?: string;
  readonly perSecond?: number;
  readonly transport?: "datagrams";
}

/** Makes elections fast, so that they do not wait for an unreachable member. */
const fastElections: Options = {
  electionTimeout: seconds(1),
  memberHeartbeatInterval: ms(200),
  heartbeatTimeout: seconds(1),
  oplogTimeoutBuffer: ms(500),
  oplogRetryTimeout: ms(200),
  heartbeatFrequency: ms(500),
  connectTimeout: seconds(1),
  socketTimeout: seconds(1),
  stepUpTime: ms(0),
};

const createReproduction = ({
  faults = [],
  options,
  mix,
  transactions,
  keys = 40,
  reads,
  perSecond = 100,
  transport,
}: Reproduction): Scenario =>
  scenario({
    name: "shows-a-bug-of-mongodb",
    question: "Does a replica set keep acknowledged writes and return the latest value?",
    source: "bugs.ts",
    topology: {
      zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 2 })),
      withinZone: constant(ms(0.2)),
      acrossZones: constant(ms(1)),
      ...(transport && { transport }),
    },
    workload: openLoop({
      arrivals: poisson({ perSecond }),
      mix: mix ?? { get: 0.5, put: 0.5 },
      reads: reads ?? "strong",
      keys: uniformKeys({ keys }),
      ...(transactions === undefined ? {} : { transactions }),
    }),
    faults,
    duration: seconds(6),
    settle: seconds(4),
    seeds: { first: 1, count: 20 },
    cases: [{ system: mongodb({ ...fastElections, ...options }), expect: [] }],
  });

/**
 * Two of the three shards are new. Ranges migrate to them one document at a time while clients
 * increment the documents.
 */
const migratingRanges: Reproduction = {
  options: {
    shards: 3,
    membersPerShard: 1,
    initiallyPopulatedShards: 1,
    rangeSize: 14_000,
    migrationBatchSize: 1,
    balancerInterval: ms(200),
  },
  mix: { get: 0.3, update: 0.7 },
  keys: 200,
  perSecond: 1_000,
};

/** Temporarily partitions zone a, which has the first primary and its clients. */
const primaryIsolated = networkPartition({
  groups: [["a"], ["b", "c"]],
  from: seconds(1),
  until: seconds(4),
});

const crashInZone = (zone: string, from: number, until: number): FaultSpec =>
  crash({ machine: `storage-${zone}-1`, from: seconds(from), until: seconds(until) });

const defineBug = createBugDefiner(bugs, createReproduction);

export default [
  defineBug("majority-counts-one-short", mongodbWritesMeetWriteConcern, {}),
  defineBug("tells-before-the-disk-has-it", mongodbWritesMeetWriteConcern, {}),
  // Both secondaries repeatedly lose contact with the primary at the same time.
  defineBug("votes-twice", mongodbOnePrimaryPerTerm, {
    options: { electionTimeout: ms(50), memberHeartbeatInterval: ms(10), heartbeatTimeout: ms(50) },
    faults: [1, 2, 3, 4, 5].map((second) =>
      networkPartition({
        groups: [["a"], ["b", "c"]],
        from: seconds(second),
        until: seconds(second + 0.5),
      }),
    ),
  }),
  // One secondary misses some writes, and then the primary crashes. Catch-up is disabled, so the
  // writes cannot be fetched later.
  defineBug("votes-for-who-is-behind", mongodbMajorityWritesSurvive, {
    options: { catchUpTimeout: ms(0), chaining: false },
    faults: [
      networkPartition({ groups: [["c"], ["a", "b"]], from: seconds(1), until: seconds(2) }),
      crashInZone("a", 1.9, 4),
    ],
  }),
  defineBug("priority-0-stands", mongodbPriority0NeverLeads, {
    options: { priorities: { b: 0 } },
    faults: [crashInZone("a", 1, 4)],
  }),
  defineBug("never-steps-down", mongodbIsolatedPrimariesStepDown, { faults: [primaryIsolated] }),
  defineBug("rolls-back-too-far", mongodbMajorityWritesSurvive, { faults: [primaryIsolated] }),
  defineBug("documents-survive-rollback", mongodbMembersConverge, {
    faults: [primaryIsolated],
    options: { writeConcern: "w:1" },
    keys: 1_000,
  }),
  defineBug("majority-reads-show-the-newest", mongodbResponsesMatchOplog, {
    faults: [primaryIsolated],
    options: { writeConcern: "w:1" },
    reads: "majority",
  }),
  defineBug("no-proof-of-being-primary", linearizable, { faults: [primaryIsolated] }),
  defineBug("conditions-see-what-is-committed", linearizable, {
    mix: { get: 0.2, conditionalPut: 0.8 },
    keys: 1,
  }),
  // Retryable writes are off, because their session records would also filter the duplicates.
  defineBug("no-duplicate-filter", linearizable, {
    options: { retryWrites: false },
    mix: { get: 0.2, update: 0.8 },
    transport: "datagrams",
    faults: [duplication({ from: seconds(1), until: seconds(4) })],
  }),
  defineBug("transactions-overwrite-what-is-newer", transactionsSerializable, {
    mix: { transaction: 1 },
    transactions: {
      items: 2,
      writes: { accounts: 2, opening: 100, amount: 1 },
      isolation: "snapshot",
      think: [ms(0), ms(5)],
    },
  }),
  defineBug("retried-transactions-run-twice", linearizable, {
    mix: { transactWrite: 0.5, transactGet: 0.5 },
    transactions: { items: 6, writes: { accounts: 6, opening: 100, amount: 1 } },
    transport: "datagrams",
    faults: [
      packetLoss({
        share: 0.2,
        between: [["driver-b"], ["storage-a-1"]],
        from: seconds(1),
        until: seconds(5),
      }),
    ],
  }),
  // The secondaries are down, so writes time out while they wait for a majority.
  defineBug("retried-writes-run-twice", mongodbWritesApplyOnce, {
    mix: { get: 0.2, update: 0.8 },
    options: { socketTimeout: ms(200) },
    faults: [crashInZone("b", 1, 1.5), crashInZone("c", 1, 1.5)],
  }),
  // A restarted router has a newer shard map than the others.
  defineBug("old-maps-are-good-enough", linearizable, {
    ...migratingRanges,
    faults: [crash({ machine: "router-b", from: seconds(1.5), until: seconds(1.7) })],
  }),
  defineBug("moves-without-the-last-changes", linearizable, migratingRanges),
  defineBug("sessions-do-not-wait", neverBackInTime("eventual"), {
    options: { causalSessions: true, readPreference: "secondary", maxApplyDelay: ms(50) },
    reads: "eventual",
    keys: 4,
  }),
  defineBug("dry-run-waits-for-all-votes", progressDuringFaults, {
    options: {
      electionTimeout: ms(200),
      memberHeartbeatInterval: ms(50),
      heartbeatTimeout: ms(200),
      oplogTimeoutBuffer: ms(50),
    },
    faults: [crashInZone("a", 0.5, 5.8)],
  }),
] satisfies BugCatalog;
