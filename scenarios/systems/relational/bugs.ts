/** Bugs of the relational database. */

import { transactionsSerializable } from "../../../properties/histories/transactions-serializable.ts";
import type { Property } from "../../../properties/property.ts";
import { relationalServersConverge } from "../../../properties/relational/finals/relational-servers-converge.ts";
import { relationalCommitsReachTheirLevel } from "../../../properties/relational/invariants/relational-commits-reach-their-level.ts";
import { relationalIndexesNeverLag } from "../../../properties/relational/invariants/relational-indexes-never-lag.ts";
import { relationalNewestPrimaryAnswers } from "../../../properties/relational/invariants/relational-newest-primary-answers.ts";
import { relationalSynchronousCommitsStay } from "../../../properties/relational/invariants/relational-synchronous-commits-stay.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import type { TransactionChoice } from "../../../sim/client/workload/transaction-choice.ts";
import { openLoop, type Workload } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { cut } from "../../../sim/faults/cut.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { type Bug, bugs } from "../../../sim/systems/relational/bugs.ts";
import type { Options } from "../../../sim/systems/relational/system.ts";
import type { BugCatalogue, InjectedBug } from "../../engine/bug-search/injected-bug.ts";
import { type Scenario, scenario } from "../../engine/scenario.ts";
import { relational } from "../relational.ts";

const plain = openLoop({
  arrivals: poisson({ perSecond: 100 }),
  mix: { get: 0.5, put: 0.5 },
  reads: "strong",
  keys: uniformKeys({ keys: 40 }),
});

/** Three servers whose fail-over is quick. */
const reproduction = (
  faults: readonly FaultSpec[],
  options: Options = {},
  workload: Workload = plain,
): Scenario =>
  scenario({
    name: "shows-a-bug-of-a-relational-database",
    question: "Does a relational database keep what it acknowledged, and show the latest?",
    source: "bugs.ts",
    claims: [],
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
          lockLasts: seconds(1),
          renewEvery: ms(200),
          checkEvery: ms(200),
          ...options,
        }),
        expect: [],
      },
    ],
  });

/** The first primary cannot be reached by the other servers, and has clients of its own. */
const alone = cut({ groups: [["a"], ["b", "c"]], from: seconds(1), until: seconds(4) });

const transfers = (isolation: string): Workload =>
  transactions({
    items: 2,
    writes: { accounts: 6, opening: 100, amount: 1 },
    isolation,
    think: [ms(1), ms(10)],
  });

function transactions(choice: TransactionChoice): Workload {
  return openLoop({
    arrivals: poisson({ perSecond: 60 }),
    mix: { transaction: 0.8, update: 0.2 },
    keys: uniformKeys({ keys: 6 }),
    transactions: choice,
  });
}

const bug = (name: Bug, caughtBy: Property, shownBy: () => Scenario): InjectedBug => ({
  name,
  statement: bugs[name].mistake,
  caughtBy,
  reproduction: shownBy,
});

export default [
  bug("answer-before-the-standby", relationalCommitsReachTheirLevel, () => reproduction([])),
  bug("answer-from-memory", relationalCommitsReachTheirLevel, () =>
    reproduction([], { synchronousStandbys: 0 }),
  ),
  bug("votes-for-less-of-the-log", relationalSynchronousCommitsStay, () =>
    reproduction([
      cut({ groups: [["a", "b"], ["c"]], from: seconds(1), until: ms(1_950) }),
      crash({ machine: "storage-a-1", from: ms(1_900), until: seconds(4) }),
    ]),
  ),
  bug("serves-without-its-lock", relationalNewestPrimaryAnswers, () => reproduction([alone])),
  bug("rows-outlive-a-rewind", relationalServersConverge, () =>
    reproduction([alone], { synchronousStandbys: 0 }),
  ),
  bug("half-a-commit-is-replayed", relationalServersConverge, () =>
    reproduction([], {}, transfers("serializable")),
  ),
  bug("undone-writes-stay", relationalServersConverge, () =>
    reproduction([], { engine: "mysql" }, transfers("serializable")),
  ),
  bug("locks-end-with-the-statement", transactionsSerializable, () =>
    reproduction([], { engine: "mysql" }, transfers("serializable")),
  ),
  bug("reads-take-no-locks", transactionsSerializable, () =>
    reproduction([], { engine: "mysql" }, transfers("serializable")),
  ),
  bug("writes-over-changes", transactionsSerializable, () =>
    reproduction([], {}, transfers("repeatable-read")),
  ),
  bug("a-snapshot-for-each-statement", transactionsSerializable, () =>
    reproduction([], {}, transfers("repeatable-read")),
  ),
  bug("reads-what-is-not-committed", transactionsSerializable, () =>
    reproduction([], {}, transfers("repeatable-read")),
  ),
  bug("forgets-who-read-what", transactionsSerializable, () =>
    reproduction(
      [],
      {},
      transactions({
        items: 2,
        writes: "update",
        isolation: "serializable",
        think: [ms(1), ms(10)],
      }),
    ),
  ),
  bug("indexes-miss-commits", relationalIndexesNeverLag, () =>
    reproduction(
      [],
      { indexes: [{ name: "by-colour", key: "colour" }] },
      openLoop({
        arrivals: poisson({ perSecond: 50 }),
        writes: 1,
        keys: uniformKeys({ keys: 20 }),
        attributes: [{ name: "colour", values: uniformKeys({ keys: 5 }) }],
      }),
    ),
  ),
] satisfies BugCatalogue;
