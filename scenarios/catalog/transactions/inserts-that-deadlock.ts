import { within } from "../../../properties/figures/figures.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import { holds, reached, scenario } from "../../engine/scenario.ts";
import { relational } from "../../systems/relational.ts";

const source = "MySQL manual, InnoDB locking, gap locks and insert intention locks";

/** SELECT ... FOR UPDATE, and then INSERT or UPDATE, of one of so many rows that hardly two want the same. */
const upserts = (isolation: string) =>
  openLoop({
    arrivals: poisson({ perSecond: 100 }),
    mix: { transaction: 1 },
    keys: uniformKeys({ keys: 5_000 }),
    transactions: { items: 1, writes: "upsert", isolation, locks: true, think: [ms(10), ms(40)] },
  });

const deadlocks = (bounds: { readonly atLeast?: number; readonly atMost?: number }, why: string) =>
  holds(within("deadlocks", bounds, why, source));

export default scenario({
  name: "inserts-that-deadlock",
  topic: "transactions",
  question: "Two transactions insert different rows: why does MySQL undo one of them?",
  answer: ({ figure }) => [
    `Each keeps the other from inserting: at REPEATABLE READ it undoes ${figure("deadlocks", "MySQL, repeatable read")} for that, at READ COMMITTED ${figure("deadlocks", "MySQL, read committed")}.`,
    "To lock a row that is not there locks the gap around it, and two may do so.",
  ],
  source,
  claims: [],
  figures: { "–": ["transactionsPerSecond", "deadlocks", "lockWaits"] },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 2 })),
    ...region,
  },
  faults: [],
  duration: seconds(6),
  settle: seconds(3),
  seeds: { first: 1, count: 50 },

  cases: [
    {
      name: "MySQL, repeatable read",
      system: relational({ engine: "mysql" }),
      workload: upserts("repeatable-read"),
      expect: [
        deadlocks({ atLeast: 10 }, "Both have locked the gap into which the other one inserts."),
        reached("lock-waited-for", 20),
      ],
    },
    {
      name: "MySQL, read committed",
      system: relational({ engine: "mysql" }),
      workload: upserts("read-committed"),
      expect: [
        deadlocks({ atMost: 0 }, "Gaps are not locked."),
        holds(within("transactionsPerSecond", { atLeast: 75 }, "Nearly all get through.", source)),
      ],
    },
    {
      name: "PostgreSQL, repeatable read",
      system: relational(),
      workload: upserts("repeatable-read"),
      expect: [
        deadlocks({ atMost: 0 }, "It locks rows alone."),
        holds(within("transactionsPerSecond", { atLeast: 75 }, "Nearly all get through.", source)),
      ],
    },
  ],
});
