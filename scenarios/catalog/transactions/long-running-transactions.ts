import { timesThatOf, within } from "../../../properties/figures/figures.ts";
import { transactionsSerializable } from "../../../properties/histories/transactions-serializable.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { type Duration, ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/systems/dynamodb/hardware.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { fleet } from "../../systems/dynamodb.ts";
import { relational } from "../../systems/relational.ts";

const source = "MySQL manual, InnoDB locking and deadlocks; ATC '23, §3 (one request)";

/** 20 people a second, each of whom moves money between two of 40 accounts. */
const load = {
  arrivals: poisson({ perSecond: 20 }),
  keys: uniformKeys({ keys: 1 }),
  valueBytes: 100,
};
const writes = { accounts: 40, opening: 1_000, amount: 1 };

/** They read both accounts, write both and commit, and think before each of these five steps. */
const thinking = (time: Duration) =>
  openLoop({
    ...load,
    mix: { transaction: 1 },
    transactions: { items: 2, writes, isolation: "serializable", think: [time, time] },
  });

const locking = relational({ engine: "mysql", idleTimeout: seconds(60) });

const longest = "1 s before each step";
const shortest = "1 ms";

const gainsFrom = (other: string, atLeast: number) =>
  timesThatOf(
    other,
    "transactionsPerSecond",
    { atLeast },
    "The shorter people think while they hold locks, the more gets done.",
    source,
  );
const waitsLessThan = (other: string, atMost: number) =>
  timesThatOf(
    other,
    "lockWaitP50",
    { atMost },
    "Who needs a lock waits for as long as its holder thinks.",
    source,
  );

/** Often enough nobody waits at all, and then there is no median. */
const seldomWaited = timesThatOf(
  "100 ms",
  "lockWaits",
  { atMost: 0.5 },
  "Who thinks for 1 ms is seldom in anybody's way.",
  source,
);

const hardlyAnybody = within(
  "transactionsPerSecond",
  { atMost: 3 },
  "Of 20 people a second hardly anybody gets through.",
  source,
);

/** What each asks for stays the same; only how long it takes them to ask changes. */
export default scenario({
  name: "long-running-transactions",
  topic: "transactions",
  question:
    "People think while their transaction is open: who waits for them, and how much gets done?",
  answer: ({ figure }) => [
    `Whoever needs the same rows: of transactions with 1 s before each step ${figure("transactionsPerSecond", "1 s before each step")} a second are done, and with 1 ms ${figure("transactionsPerSecond", "1 ms")}.`,
    "Each holds its locks for as long as its user thinks.",
  ],
  source,
  claims: ["T4"],
  figures: {
    T4: ["transactionsPerSecond", "lockWaits", "lockWaitP50", "lockWaitMax", "deadlocks"],
  },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 2 })),
    ...region,
  },
  client: { timeout: seconds(30) },
  faults: [],
  duration: seconds(20),
  settle: seconds(5),
  seeds: { first: 1, count: 20 },

  cases: [
    {
      name: longest,
      system: locking,
      workload: thinking(seconds(1)),
      expect: [holds(transactionsSerializable), holds(hardlyAnybody), reached("deadlock", 20)],
    },
    {
      name: "100 ms",
      system: locking,
      workload: thinking(ms(100)),
      expect: [
        holds(transactionsSerializable),
        holds(gainsFrom(longest, 4)),
        holds(waitsLessThan(longest, 0.2)),
        reached("deadlock", 20),
      ],
    },
    {
      name: shortest,
      system: locking,
      workload: thinking(ms(1)),
      expect: [
        holds(transactionsSerializable),
        holds(gainsFrom("100 ms", 1.2)),
        holds(seldomWaited),
      ],
    },
    {
      name: "all at once, after thinking",
      system: fleet({
        tables: [{ name: "bank", capacity: { mode: "on-demand" }, partitions: 1 }],
        transactions: true,
      }),
      workload: openLoop({
        ...load,
        mix: { transactWrite: 1 },
        table: "bank",
        transactions: { items: 2, writes },
      }),
      expect: [
        holds(transactionsSerializable),
        breaks(hardlyAnybody, "its users think before they ask, and hold nothing meanwhile"),
        holds(
          timesThatOf(
            shortest,
            "transactionsPerSecond",
            { atLeast: 0.9 },
            "A transaction of one request gets as much done, however long its user has thought.",
            source,
          ),
        ),
      ],
    },
  ],
});
