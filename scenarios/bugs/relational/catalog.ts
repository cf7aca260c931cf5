/**
 * The catalog of injectable relational database bugs, each with the check that catches it and a
 * scenario that reproduces it.
 */

import { transactionsSerializable } from "../../../properties/checks/histories/transactions-serializable.ts";
import { relationalServersConverge } from "../../../properties/systems/relational/finals/relational-servers-converge.ts";
import { relationalCommitsMeetDurabilityLevel } from "../../../properties/systems/relational/invariants/relational-commits-meet-durability-level.ts";
import { relationalIndexesNeverLag } from "../../../properties/systems/relational/invariants/relational-indexes-never-lag.ts";
import { relationalOldPrimariesAreFenced } from "../../../properties/systems/relational/invariants/relational-old-primaries-are-fenced.ts";
import { relationalSynchronousCommitsSurvive } from "../../../properties/systems/relational/invariants/relational-synchronous-commits-survive.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import type { TransactionChoice } from "../../../sim/client/workload/transaction-choice.ts";
import { openLoop, type Workload } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { bugs } from "../../../sim/systems/relational/bugs.ts";
import type { Options } from "../../../sim/systems/relational/system.ts";
import { type BugCatalog, createBugDefiner } from "../../engine/bug-search/injected-bug.ts";
import { scenario } from "../../engine/scenario.ts";
import { relational } from "../../systems/relational.ts";

const defaultWorkload = openLoop({
  arrivals: poisson({ perSecond: 100 }),
  mix: { get: 0.5, put: 0.5 },
  reads: "strong",
  keys: uniformKeys({ keys: 40 }),
});

interface Reproduction {
  readonly faults?: readonly FaultSpec[];
  readonly options?: Options;
  readonly workload?: Workload;
}

const fastFailover: Options = {
  leaderLockTtl: seconds(1),
  leaderLockRenewalInterval: ms(200),
  healthCheckInterval: ms(200),
};

const createReproduction = ({ faults = [], options, workload = defaultWorkload }: Reproduction) =>
  scenario({
    name: "shows-a-bug-of-a-relational-database",
    question: "Does a relational database keep acknowledged writes and return the latest value?",
    source: "bugs.ts",
    topology: {
      zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 2 })),
      withinZone: constant(ms(0.2)),
      acrossZones: constant(ms(1)),
    },
    workload,
    faults,
    duration: seconds(5),
    settle: seconds(3),
    seeds: { first: 1, count: 20 },
    cases: [
      {
        system: relational({
          synchronousStandbys: 1,
          lockService: "shared",
          ...fastFailover,
          ...options,
        }),
        expect: [],
      },
    ],
  });

/** Partitions the first primary and its clients from the other servers. */
const primaryIsolated = networkPartition({
  groups: [["a"], ["b", "c"]],
  from: seconds(1),
  until: seconds(4),
});

const createTransferWorkload = (isolation: string): Workload =>
  createTransactionWorkload({
    items: 2,
    writes: { accounts: 6, opening: 100, amount: 1 },
    isolation,
    think: [ms(1), ms(10)],
  });

function createTransactionWorkload(choice: TransactionChoice): Workload {
  return openLoop({
    arrivals: poisson({ perSecond: 60 }),
    mix: { transaction: 0.8, update: 0.2 },
    keys: uniformKeys({ keys: 6 }),
    transactions: choice,
  });
}

const mysqlTransfers: Reproduction = {
  options: { engine: "mysql" },
  workload: createTransferWorkload("serializable"),
};
const repeatableReadTransfers = { workload: createTransferWorkload("repeatable-read") };

const defineBug = createBugDefiner(bugs, createReproduction);

export default [
  defineBug("answer-before-the-standby", relationalCommitsMeetDurabilityLevel, {}),
  defineBug("answer-from-memory", relationalCommitsMeetDurabilityLevel, {
    options: { synchronousStandbys: 0 },
  }),
  defineBug("votes-for-less-of-the-log", relationalSynchronousCommitsSurvive, {
    faults: [
      networkPartition({ groups: [["a", "b"], ["c"]], from: seconds(1), until: ms(1_950) }),
      crash({ machine: "storage-a-1", from: ms(1_900), until: seconds(4) }),
    ],
  }),
  defineBug("names-a-lagging-standby", relationalSynchronousCommitsSurvive, {
    options: { replicationMode: "on", lockService: "dedicated" },
    faults: [
      networkPartition({
        groups: [["storage-a-1"], ["storage-c-1"]],
        from: seconds(1),
        until: seconds(4),
      }),
      crash({ machine: "storage-b-1", from: ms(1_200), until: seconds(4) }),
    ],
  }),
  defineBug("serves-without-its-lock", relationalOldPrimariesAreFenced, {
    faults: [primaryIsolated],
  }),
  defineBug("rows-outlive-a-rewind", relationalServersConverge, {
    faults: [primaryIsolated],
    options: { synchronousStandbys: 0 },
  }),
  defineBug("half-a-commit-is-replayed", relationalServersConverge, {
    workload: createTransferWorkload("serializable"),
  }),
  defineBug("undone-writes-stay", relationalServersConverge, mysqlTransfers),
  defineBug("locks-end-with-the-statement", transactionsSerializable, mysqlTransfers),
  defineBug("reads-take-no-locks", transactionsSerializable, mysqlTransfers),
  defineBug("writes-over-changes", transactionsSerializable, repeatableReadTransfers),
  defineBug("a-snapshot-for-each-statement", transactionsSerializable, repeatableReadTransfers),
  defineBug("reads-what-is-not-committed", transactionsSerializable, repeatableReadTransfers),
  defineBug("forgets-who-read-what", transactionsSerializable, {
    workload: createTransactionWorkload({
      items: 2,
      writes: "update",
      isolation: "serializable",
      think: [ms(1), ms(10)],
    }),
  }),
  defineBug("indexes-miss-commits", relationalIndexesNeverLag, {
    options: { indexes: [{ name: "by-colour", key: "colour" }] },
    workload: openLoop({
      arrivals: poisson({ perSecond: 50 }),
      writes: 1,
      keys: uniformKeys({ keys: 20 }),
      attributes: [{ name: "colour", values: uniformKeys({ keys: 5 }) }],
    }),
  }),
] satisfies BugCatalog;
