import { sumsAreConstant } from "../../../properties/histories/sums-are-constant.ts";
import { transactionsSerializable } from "../../../properties/histories/transactions-serializable.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { closedLoop } from "../../../sim/client/workload/workload.ts";
import { cut } from "../../../sim/faults/cut.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { mongodb } from "../../systems/mongodb.ts";
import { relational } from "../../systems/relational.ts";

/** Each moves money between two of eight accounts, and thinks for up to 5 ms before each step. */
const transfers = (isolation: string) =>
  closedLoop({
    mix: { transaction: 1 },
    keys: uniformKeys({ keys: 1 }),
    transactions: {
      items: 2,
      writes: { accounts: 8, opening: 100, amount: 1 },
      isolation,
      think: [ms(0), ms(5)],
    },
    think: constant(ms(80)),
  });

/** A transaction of MongoDB reads a snapshot, and all that these read they also write: no order is missing. */
export default scenario({
  name: "mongodb-write-conflicts",
  topic: "transactions",
  question: "Two open transactions write one document: does MongoDB let the second one wait?",
  answer: ({ figure, counted }) => [
    `No: ${counted("refusedWriteConflict", "attempt")} fail with a write conflict; a relational database lets them wait, and undoes ${figure("deadlocks", "the second waits for a lock")} for deadlocks.`,
    "MongoDB has no queue for a document that an open transaction has written.",
  ],
  source: "MongoDB's manual, transactions in production; Jepsen, MongoDB 4.2.6",
  claims: [],
  figures: { "–": ["transactionsPerSecond", "refusedWriteConflict", "deadlocks"] },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 3 })),
    ...region,
  },
  workload: transfers("snapshot"),
  faults: [],
  duration: seconds(5),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "the second fails",
      system: mongodb(),
      expect: [
        holds(transactionsSerializable),
        holds(sumsAreConstant),
        reached("write-conflict", 20),
      ],
    },
    {
      name: "the second waits for a lock",
      system: relational({ engine: "mysql" }),
      workload: transfers("serializable"),
      expect: [holds(sumsAreConstant), reached("lock-waited-for", 20)],
    },
    {
      name: "commits wait for the primary alone, which is cut off",
      system: mongodb({ writes: "w:1" }),
      faults: [cut({ groups: [["a"], ["b", "c"]], from: seconds(2), until: seconds(28) })],
      duration: seconds(30),
      expect: [
        breaks(
          transactionsSerializable,
          "what the primary commits meanwhile is undone, and was read",
        ),
        reached("rolled-back"),
      ],
    },
  ],
});
