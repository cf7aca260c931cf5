import { timesThatOf, within } from "../../../properties/figures/figures.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import type { Mix } from "../../../sim/client/workload/mix.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/systems/dynamodb/hardware.ts";
import { holds, reached, scenario } from "../../engine/scenario.ts";
import { type FleetOptions, fleet } from "../../systems/dynamodb.ts";

const source = "Idziorek et al., USENIX ATC '23, §5.4 (Fig. 9 to 11)";

const relaxed = "Idziorek et al., USENIX ATC '23, §4; the figures are ours";

const table = { name: "orders", capacity: { mode: "on-demand" }, partitions: 6 } as const;

const system = (changes: Partial<FleetOptions> = {}) =>
  fleet({ tables: [table], transactions: true, ...changes });

/**
 * One item of every transaction is one of four hot ones, where the paper has one of ten and 1,000:
 * 200 transactions a second are 50 for each hot item, as 50,000 are there. Single requests all go
 * to hot items. Nobody tries again.
 */
const load = (perSecond: number, mix: Partial<Mix>) =>
  openLoop({
    arrivals: poisson({ perSecond }),
    mix,
    reads: "strong",
    keys: uniformKeys({ keys: 4 }),
    table: "orders",
    transactions: { items: 2, hot: 1, others: uniformKeys({ keys: 100_000 }), writes: "update" },
    retries: false,
  });

const slow = 50;
const fast = 200;

const mixA = { transactWrite: 1 };
const mixB = { transactWrite: 0.5, transactGet: 0.5 };
const mixC = { transactWrite: 0.25, transactGet: 0.25, update: 0.25, get: 0.25 };

/**
 * Each hot item is a server that turns away who comes while it is busy: with L write transactions a
 * second and h = 4 ms from prepare to commit, a share of Lh / (1 + Lh): 17 % at 50 a second, 5 % at
 * 12.5. Half the write transactions make half of that, and 0.55 of it at the higher load.
 */
const growsWithLoad = (name: string) =>
  timesThatOf(
    name,
    "cancelledShare",
    { atLeast: 1.5 },
    "The more there is to do, the more is cancelled.",
    source,
  );
const aboutHalf = timesThatOf(
  "writes alone (A)",
  "cancelledShare",
  { atLeast: 0.35, atMost: 0.75 },
  "Half reads, half writes are cancelled about half as often as writes alone.",
  source,
);
const lowest = timesThatOf(
  "half reads (B)",
  "cancelledShare",
  { atMost: 0.9 },
  "With single requests among them the fewest are cancelled.",
  source,
);
const readsPass = within(
  "singleReadsCancelledShare",
  { atMost: 0 },
  "A single read is never cancelled.",
  source,
);
const writesAlike = within(
  "singleToTransactWritesCancelled",
  { atLeast: 0.5, atMost: 2 },
  "A single write is cancelled about as often as a write transaction.",
  source,
);
/**
 * Writes are refused by what waits for a transaction. A read transaction is refused by that, by a
 * single write on its way to the disks, and by whatever was written between its two rounds.
 */
const readsMost = within(
  "transactGetsToWritesCancelled",
  { atLeast: 1 },
  "Of all requests read transactions are cancelled most often.",
  source,
);

/**
 * What one round would save readers, writers would pay: a write transaction takes its timestamp, goes to
 * the ledger, and finds its items read by somebody with a later one.
 */
const fewerReads = timesThatOf(
  "half reads (B)",
  "transactGetsCancelledShare",
  { atMost: 1 },
  "Read transactions of one round are cancelled less often than those of two.",
  relaxed,
);
const moreWrites = timesThatOf(
  "half reads (B)",
  "transactWritesCancelledShare",
  { atLeast: 1 },
  "The write transactions that meet them are cancelled more often.",
  relaxed,
);

export default scenario({
  name: "transaction-contention",
  topic: "transactions",
  question: "How often is a transaction cancelled because others want the same items?",
  answer: ({ figure }) => [
    `Here ${figure("cancelledShare", "writes alone (A)")} of them if all write, ${figure("cancelledShare", "half reads (B)")} if half of them read, and ${figure("cancelledShare", "single requests too (C)")} with single requests among them.`,
    "While one transaction prepares an item, others that want it are turned away.",
  ],
  source,
  claims: ["T3"],
  figures: {
    T3: [
      "cancelledShare",
      "transactWritesCancelledShare",
      "transactGetsCancelledShare",
      "singleWritesCancelledShare",
      "singleReadsCancelledShare",
      "transactWrites",
    ],
  },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 2, clients: 2 })),
    ...region,
  },
  faults: [],
  duration: seconds(7),
  settle: seconds(3),
  seeds: { first: 1, count: 20 },

  cases: [
    {
      name: "writes alone, slow (A)",
      system: system(),
      workload: load(slow, mixA),
      expect: [reached("transaction-committed", 200)],
    },
    {
      name: "writes alone (A)",
      system: system(),
      workload: load(fast, mixA),
      expect: [holds(growsWithLoad("writes alone, slow (A)")), reached("transaction-canceled", 50)],
    },
    {
      name: "half reads (B)",
      system: system(),
      workload: load(fast, mixB),
      expect: [holds(aboutHalf)],
    },
    {
      name: "half reads, in one round",
      system: system({ readsInOneRound: true }),
      workload: load(fast, mixB),
      expect: [holds(fewerReads), holds(moreWrites)],
    },
    {
      name: "single requests too (C)",
      // Only a quarter are write transactions.
      duration: seconds(16),
      system: system(),
      workload: load(fast, mixC),
      expect: [holds(lowest), holds(readsPass), holds(writesAlike), holds(readsMost)],
    },
  ],
});
