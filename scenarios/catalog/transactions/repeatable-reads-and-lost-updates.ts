import { sumsAreConstant } from "../../../properties/histories/sums-are-constant.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import type { TransactionChoice } from "../../../sim/client/workload/transaction-choice.ts";
import { closedLoop } from "../../../sim/client/workload/workload.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { relational } from "../../systems/relational.ts";

/** Each reads two of eight accounts, works out their new balances, and writes both. */
const transfers = (more: Partial<TransactionChoice> = {}) =>
  closedLoop({
    mix: { transaction: 1 },
    keys: uniformKeys({ keys: 1 }),
    transactions: {
      items: 2,
      writes: { accounts: 8, opening: 100, amount: 1 },
      isolation: "repeatable-read",
      think: [ms(0), ms(5)],
      ...more,
    },
    think: constant(ms(20)),
  });

export default scenario({
  name: "repeatable-reads-and-lost-updates",
  topic: "transactions",
  question:
    "Two transfers read a balance and write it back, both at REPEATABLE READ: which database loses one?",
  answer: ({ counted }) => [
    `MySQL does; PostgreSQL undoes ${counted("serializationFailures", "attempt", "PostgreSQL")} instead.`,
    "MySQL writes over a balance that has changed since it was read, and PostgreSQL refuses to.",
  ],
  source: "github.com/ept/hermitage, lost update (P4); MySQL manual, locking reads",
  claims: [],
  figures: {
    "–": ["transactionsPerSecond", "serializationFailures", "deadlocks", "lockWaits"],
  },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 3 })),
    ...region,
  },
  // PostgreSQL looks for deadlocks after a second.
  client: { timeout: seconds(3) },
  faults: [],
  duration: seconds(5),
  settle: seconds(3),
  seeds: { first: 1, count: 50 },

  cases: [
    {
      name: "PostgreSQL",
      system: relational(),
      workload: transfers(),
      expect: [holds(sumsAreConstant), reached("not-serializable", 20)],
    },
    {
      name: "MySQL",
      system: relational({ engine: "mysql" }),
      workload: transfers(),
      expect: [
        breaks(sumsAreConstant, "it writes over a balance that has changed since it was read"),
        reached("lock-waited-for", 20),
      ],
    },
    {
      name: "MySQL, SELECT ... FOR UPDATE",
      system: relational({ engine: "mysql" }),
      workload: transfers({ locks: true }),
      expect: [holds(sumsAreConstant), reached("deadlock")],
    },
  ],
});
