import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { totalBalanceIsConstant } from "../../../properties/checks/histories/total-balance-is-constant.ts";
import { transactionsSerializable } from "../../../properties/checks/histories/transactions-serializable.ts";
import { noItemIsPreparedForever } from "../../../properties/systems/dynamodb/finals/no-item-is-prepared-forever.ts";
import { replicasConverge } from "../../../properties/systems/dynamodb/finals/replicas-converge.ts";
import { transactionsAreAtomic } from "../../../properties/systems/dynamodb/invariants/transactions-are-atomic.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { slowLink } from "../../../sim/faults/slow-link.ts";
import { type Duration, ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/replication/region.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { type FleetOptions, fleet } from "../../systems/dynamodb.ts";

const source = "Idziorek et al., USENIX ATC '23, §3 (protocol), §3.5 (recovery)";

const bank = { name: "bank", capacity: { mode: "on-demand" }, partitions: 3 } as const;
const orders = { name: "orders", capacity: { mode: "on-demand" }, partitions: 3 } as const;

const system = (changes: Partial<FleetOptions> = {}) =>
  fleet({ tables: [bank, orders], transactions: true, routerEjectionTime: ms(300), ...changes });

/** Transfers between ten accounts, and read transactions over all ten. */
const transferWorkload = openLoop({
  arrivals: poisson({ perSecond: 30 }),
  mix: { transactWrite: 0.7, transactGet: 0.3 },
  keys: uniformKeys({ keys: 10 }),
  table: "bank",
  transactions: { items: 10, writes: { accounts: 10, opening: 100, amount: 1 } },
});

/** Transactions over three of 40 items, mixed with single-item requests. */
const orderWorkload = openLoop({
  arrivals: poisson({ perSecond: 50 }),
  mix: { transactWrite: 0.4, transactGet: 0.2, put: 0.2, get: 0.2 },
  reads: "strong",
  keys: uniformKeys({ keys: 40 }),
  table: "orders",
  transactions: { items: 3 },
});

const zones = ["a", "b", "c"];

/**
 * Each coordinator crashes for 80 ms every 450 ms, regardless of the state of its transactions: 48
 * crashes in total. A transaction takes 10 ms and 40 start per second, so each coordinator has 0.13
 * in flight on average, and about six are interrupted.
 */
const coordinatorCrashes = zones.flatMap((zone, index) =>
  Array.from({ length: 16 }, (_, crashIndex) => {
    const from = ms(1_000 + 150 * index + 450 * crashIndex);
    const until = (from + ms(80)) as Duration;
    return crash({ machine: `coordinator-${zone}-1`, from, until });
  }),
);

/**
 * Delays one coordinator's messages to the leaders in one zone, so that a partial commit stays
 * visible for that long. Without the delay, the window is too short for both rounds of a read
 * transaction.
 */
const slowCoordinatorLink = slowLink({
  delay: ms(50),
  between: [["coordinator-a-1"], ["storage-b-1", "storage-b-2"]],
  from: seconds(1),
  until: seconds(9),
});

export default scenario({
  name: "transactions-with-dying-coordinators",
  topic: "transactions",
  question: "Is a transaction ever partially applied when its coordinator crashes?",
  answer: {
    outcome: [
      about(
        "coordinators crash",
        ({ finding }) =>
          `${finding("transactions-are-atomic", "no transaction was partially applied")} while coordinators crashed`,
      ),
    ],
    result: [
      about("coordinators crash", "Every transaction was atomic, and no item stayed locked."),
    ],
    cause: [
      about(
        "coordinators crash",
        "The commit decision is stored in a ledger, which other coordinators use to finish the transactions of a crashed coordinator. Transactions that conflict are canceled.",
      ),
    ],
  },
  source,
  claims: ["T1"],
  figures: {
    T1: ["transactWrites", "transactWritesCommitted", "transactGetsCompleted", "cancelledShare"],
  },
  lead: {
    picture: "metrics",
    cases: ["coordinators crash", "bug: no recovery"],
    metrics: [
      "total-balance-is-constant",
      "no-item-is-prepared-forever",
      "transactWritesCommitted",
    ],
    labels: {
      "total-balance-is-constant": "no reader saw half a transfer",
      "no-item-is-prepared-forever": "every transaction was finished",
    },
  },

  topology: {
    timerPhases: "random",
    zones: zones.map((name) => ({ name, machines: 2 })),
    ...region,
  },
  tenants: [
    { name: "bank", workload: transferWorkload, zones: { a: 1, b: 1, c: 1 } },
    { name: "shop", workload: orderWorkload, zones: { a: 1, b: 1, c: 1 } },
  ],
  faults: coordinatorCrashes,
  duration: seconds(9),
  // Recovery waits until a transaction has stalled for 5 s, and the ledger is scanned every 10 s.
  settle: seconds(20),
  seeds: { first: 1, count: 20 },

  cases: [
    {
      name: "coordinators crash",
      system: system(),
      expect: [
        holds(transactionsAreAtomic),
        holds(transactionsSerializable),
        holds(totalBalanceIsConstant),
        holds(linearizable),
        holds(noItemIsPreparedForever),
        holds(replicasConverge),
        reached("transaction-committed", 100),
        reached("transaction-recovered"),
      ],
    },
    {
      name: "bug: commit without prepare",
      faults: [...coordinatorCrashes, slowCoordinatorLink],
      system: system({ bugs: ["commit-without-prepare"] }),
      breaksInvariants: {
        "timestamps-increase": "a transaction that is recovered late overwrites newer writes",
      },
      expect: [
        breaks(
          totalBalanceIsConstant,
          "a reader cannot detect that only one of the two accounts has been written",
        ),
      ],
    },
    {
      name: "bug: no recovery",
      system: system({ bugs: ["no-recovery"] }),
      expect: [
        breaks(
          noItemIsPreparedForever,
          "items prepared by a crashed coordinator wait for a decision that is never made",
        ),
      ],
    },
  ],
});
