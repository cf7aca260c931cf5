import { within } from "../../../properties/figures/figures.ts";
import { linearizable } from "../../../properties/histories/linearizable.ts";
import { moneyMovesOnce } from "../../../properties/histories/money-moves-once.ts";
import { sumsAreConstant } from "../../../properties/histories/sums-are-constant.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { cut } from "../../../sim/faults/cut.ts";
import { packetLoss } from "../../../sim/faults/packet-loss.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { mongodb } from "../../systems/mongodb.ts";

const source = "Jepsen, MongoDB 4.2.6; MongoDB's manual, transactions and read concern";

const accounts = 6;

/**
 * The primary is cut off for longer than its successor takes to be elected, even in a second round. Answers get
 * lost, too, so that clients send transfers again that are done.
 */
export default scenario({
  name: "mongodb-snapshot-rollback",
  topic: "transactions",
  question:
    "MongoDB's transactions read a snapshot: is it true if commits wait for the primary alone?",
  answer: ({ counted }) => [
    `Not always: a fail-over undoes ${counted("acknowledgedRolledBack", "acknowledged write", "commits wait for the primary alone")}, and others had read them.`,
    "What a primary commits alone is gone when the others elect one that never had it.",
  ],
  source,
  claims: [],
  figures: { "–": ["acknowledgedRolledBack", "elections"] },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 2 })),
    ...region,
  },
  workload: openLoop({
    arrivals: poisson({ perSecond: 15 }),
    mix: { transactWrite: 0.6, transactGet: 0.4 },
    keys: uniformKeys({ keys: accounts }),
    transactions: { items: accounts, writes: { accounts, opening: 100, amount: 1 } },
  }),
  faults: [
    cut({ groups: [["a"], ["b", "c"]], from: seconds(4), until: seconds(28) }),
    packetLoss({
      share: 0.1,
      between: [["clients-b"], ["storage-b-1", "storage-c-1"]],
      from: seconds(1),
      until: seconds(28),
    }),
  ],
  duration: seconds(29),
  settle: seconds(4),
  seeds: { first: 1, count: 50 },

  cases: [
    {
      name: "commits wait for a majority",
      system: mongodb(),
      expect: [
        holds(linearizable),
        holds(moneyMovesOnce),
        holds(sumsAreConstant),
        reached("transaction-known"),
      ],
    },
    {
      name: "commits wait for the primary alone",
      system: mongodb({ writes: "w:1" }),
      expect: [
        breaks(linearizable, "what the primary showed while it was cut off never came to be"),
        holds(
          within(
            "acknowledgedRolledBack",
            { atLeast: 5 },
            "Transfers that were acknowledged are undone.",
            source,
          ),
        ),
        // Each look is at one instant all the same, be it of a history that ends.
        holds(sumsAreConstant),
      ],
    },
  ],
});
