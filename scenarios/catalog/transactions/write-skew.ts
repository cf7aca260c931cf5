import { within } from "../../../properties/figures/figures.ts";
import { transactionsSerializable } from "../../../properties/histories/transactions-serializable.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { relational } from "../../systems/relational.ts";

const source = "Berenson et al., SIGMOD 1995 (A5B); Ports and Grittner, VLDB 2012";

/** Each reads two of six rows and changes one of them, as a doctor goes off call if another one stays. */
const load = (isolation: string) =>
  openLoop({
    arrivals: poisson({ perSecond: 60 }),
    mix: { transaction: 0.9, update: 0.1 },
    keys: uniformKeys({ keys: 6 }),
    transactions: { items: 2, writes: "update", isolation, think: [ms(1), ms(10)] },
  });

const skewed = "two read what the other one changes, and both commit";

/** Nobody is stopped for nothing: a level that lets it happen has fewer transactions to undo. */
export default scenario({
  name: "write-skew",
  topic: "transactions",
  question:
    "Two transactions each rely on the row that the other one changes: which level of isolation stops them?",
  answer: ({ figure, counted }) => [
    `SERIALIZABLE does: PostgreSQL undoes ${counted("serializationFailures", "transaction", "PostgreSQL, serializable")} for it, and MySQL ${figure("deadlocks", "MySQL, serializable")}.`,
    "At REPEATABLE READ nobody looks at whether what was read has changed.",
  ],
  source,
  claims: [],
  figures: {
    "–": ["transactionsPerSecond", "serializationFailures", "deadlocks", "lockWaits"],
  },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 2 })),
    ...region,
  },
  faults: [],
  duration: seconds(8),
  settle: seconds(3),
  seeds: { first: 1, count: 50 },

  cases: [
    {
      name: "PostgreSQL, repeatable read",
      system: relational(),
      workload: load("repeatable-read"),
      expect: [breaks(transactionsSerializable, skewed), reached("not-serializable")],
    },
    {
      name: "PostgreSQL, serializable",
      system: relational(),
      workload: load("serializable"),
      expect: [
        holds(transactionsSerializable),
        reached("not-serializable", 10),
        holds(within("deadlocks", { atMost: 0 }, "Its reads wait for nobody.", source)),
      ],
    },
    {
      name: "MySQL, repeatable read",
      system: relational({ engine: "mysql" }),
      workload: load("repeatable-read"),
      expect: [breaks(transactionsSerializable, "here even updates of one row get lost")],
    },
    {
      name: "MySQL, serializable",
      system: relational({ engine: "mysql" }),
      workload: load("serializable"),
      expect: [holds(transactionsSerializable), reached("deadlock", 10)],
    },
  ],
});
