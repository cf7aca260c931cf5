import { noItemIsPreparedForever } from "../../../properties/dynamodb/finals/no-item-is-prepared-forever.ts";
import { replicasConverge } from "../../../properties/dynamodb/finals/replicas-converge.ts";
import { transactionsAreAtomic } from "../../../properties/dynamodb/invariants/transactions-are-atomic.ts";
import { linearizable } from "../../../properties/histories/linearizable.ts";
import { sumsAreConstant } from "../../../properties/histories/sums-are-constant.ts";
import { transactionsSerializable } from "../../../properties/histories/transactions-serializable.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { slowLink } from "../../../sim/faults/slow-link.ts";
import { type Duration, ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/systems/dynamodb/hardware.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { type FleetOptions, fleet } from "../../systems/dynamodb.ts";

const source = "Idziorek et al., USENIX ATC '23, §3 (protocol), §3.5 (recovery)";

const bank = { name: "bank", capacity: { mode: "on-demand" }, partitions: 3 } as const;
const orders = { name: "orders", capacity: { mode: "on-demand" }, partitions: 3 } as const;

const system = (changes: Partial<FleetOptions> = {}) =>
  fleet({ tables: [bank, orders], transactions: true, balancerRest: ms(300), ...changes });

/** Money moves between ten accounts, and somebody looks at all of them at once. */
const moving = openLoop({
  arrivals: poisson({ perSecond: 30 }),
  mix: { transactWrite: 0.7, transactGet: 0.3 },
  keys: uniformKeys({ keys: 10 }),
  table: "bank",
  transactions: { items: 10, writes: { accounts: 10, opening: 100, amount: 1 } },
});

/** Transactions over three of forty items, and single requests among them. */
const ordering = openLoop({
  arrivals: poisson({ perSecond: 50 }),
  mix: { transactWrite: 0.4, transactGet: 0.2, put: 0.2, get: 0.2 },
  reads: "strong",
  keys: uniformKeys({ keys: 40 }),
  table: "orders",
  transactions: { items: 3 },
});

const zones = ["a", "b", "c"];

/**
 * Each coordinator dies every 450 ms, at whatever step its transactions are, for 80 ms: 48 times in
 * all. A transaction takes 10 ms, and 40 a second are begun: 0.13 of them on each coordinator, so
 * that some six die half done.
 */
const dying = zones.flatMap((zone, index) =>
  Array.from({ length: 16 }, (_, time) => {
    const from = ms(1_000 + 150 * index + 450 * time);
    const until = (from + ms(80)) as Duration;
    return crash({ machine: `coordinator-${zone}-1`, from, until });
  }),
);

/**
 * One coordinator reaches the leaders of one zone late. What it has written elsewhere shows for so
 * long: by itself the gap is too short for both rounds of a look to fall into it.
 */
const late = slowLink({
  delay: ms(50),
  between: [["coordinator-a-1"], ["storage-b-1", "storage-b-2"]],
  from: seconds(1),
  until: seconds(9),
});

export default scenario({
  name: "transactions-with-dying-coordinators",
  topic: "transactions",
  question: "Coordinators die in the middle of transactions: is one ever half done?",
  answer: ({ counted }) => [
    `Never: ${counted("transactWritesDone", "transaction")} are done, and each as a whole.`,
    "What was decided stands in a ledger, and others finish by it what a dead coordinator has left.",
  ],
  source,
  claims: ["T1"],
  figures: {
    T1: ["transactWrites", "transactWritesDone", "transactGetsDone", "cancelledShare"],
  },

  topology: {
    zones: zones.map((name) => ({ name, machines: 2 })),
    ...region,
  },
  tenants: [
    { name: "bank", workload: moving, zones: { a: 1, b: 1, c: 1 } },
    { name: "shop", workload: ordering, zones: { a: 1, b: 1, c: 1 } },
  ],
  faults: dying,
  duration: seconds(9),
  // Recovery takes a stalled transaction's 5 s, and a scan of the ledger every 10 s.
  settle: seconds(20),
  seeds: { first: 1, count: 20 },

  cases: [
    {
      name: "coordinators die",
      system: system(),
      expect: [
        holds(transactionsAreAtomic),
        holds(transactionsSerializable),
        holds(sumsAreConstant),
        holds(linearizable),
        holds(noItemIsPreparedForever),
        holds(replicasConverge),
        reached("transaction-committed", 100),
        reached("transaction-recovered"),
      ],
    },
    {
      name: "commit without prepare",
      faults: [...dying, late],
      system: system({ bugs: ["commit-without-prepare"] }),
      breaksInvariants: {
        "stamps-rise": "what is recovered late writes over whatever has come since",
      },
      expect: [
        breaks(
          sumsAreConstant,
          "nothing tells a reader that one account is written and the other not yet",
        ),
      ],
    },
    {
      name: "no recovery",
      system: system({ bugs: ["no-recovery"] }),
      expect: [
        breaks(
          noItemIsPreparedForever,
          "what a dead coordinator had prepared waits for a decision that nobody takes",
        ),
      ],
    },
  ],
});
