import { timesThatOf, within } from "../../../properties/figures/figures.ts";
import { acknowledgedWritesSurvive } from "../../../properties/histories/acknowledged-writes-survive.ts";
import { allServed } from "../../../properties/histories/all-served.ts";
import { noStaleReads } from "../../../properties/histories/no-stale-reads.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { sequential, uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { type Duration, ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import type { Config } from "../../../sim/systems/cassandra/settings.ts";
import { breaks, holds, reached, scenario, type Tenant } from "../../engine/scenario.ts";
import { cassandra } from "../../systems/cassandra.ts";

const source = "Monzo, Why Monzo wasn't working on July 29th (2019)";

const keys = 1_000;

/** All rows are there before anybody joins. Then a thousandth of them is written anew each second. */
const load = (from: Duration, writes = 0.01): readonly Tenant[] => [
  {
    name: "before",
    workload: openLoop({
      arrivals: poisson({ perSecond: 220 }),
      writes: 1,
      keys: sequential({ keys }),
      valueBytes: 100,
    }),
    zones: { a: 1 },
    until: seconds(5),
  },
  {
    name: "app",
    workload: openLoop({
      arrivals: poisson({ perSecond: 80 }),
      writes,
      keys: uniformKeys({ keys }),
      valueBytes: 100,
    }),
    zones: { a: 2, b: 2, c: 2 },
    from,
  },
];

/** Clocks are exact here, so that nothing else is to blame for a row that is missing. */
const system = (changes: Partial<Config> = {}) =>
  cassandra({
    tokens: 256,
    zonesAre: "nothing",
    clockError: ms(0),
    joining: 6,
    joinAfter: seconds(8),
    bootstrap: false,
    // A fifth of what Cassandra waits for news to spread: on a ring of 27 nodes that takes a few seconds.
    ringDelay: seconds(6),
    ...changes,
  });

const missing = (bounds: Parameters<typeof within>[1], why: string) =>
  within("staleReads", bounds, why, source);

const notFound = "two new servers answer, and the one that has the row is not asked";

const joined = "six empty servers";

/**
 * Six servers joined 21 with `auto_bootstrap` off: they took over their share of the keys at once, and had none of the
 * rows. Monzo published no shares. Those expected here are worked out: of 27 servers 6 are empty, so that a majority
 * of a key's three copies is empty for 11.5 % of the keys, and both servers that a read asks are for 4.3 %.
 * The bounds below allow for the noise of one seed; `baselines/across-seeds.test.ts` bounds the mean.
 */
export default scenario({
  name: "six-empty-servers-of-2019",
  topic: "operations",
  question:
    "Six servers join Monzo's Cassandra without copying their data first: how many rows do reads at quorum no longer find?",
  answer: ({ figure }) => [
    `Of all reads ${figure("staleReads")} miss their row; if data is copied first, ${figure("staleReads", "data copied first")}.`,
    "Two of a row's three servers can be new and empty, and a quorum may ask just those two.",
  ],
  source,
  claims: [],
  figures: { "–": ["staleReads", "keysMostlyMissing", "requestsServed", "lost"] },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 9, clients: 0 })),
    ...region,
  },
  tenants: load(seconds(18)),
  faults: [],
  duration: seconds(40),
  seeds: { first: 1, count: 50 },

  cases: [
    {
      name: joined,
      system: system({ readRepair: "NONE" }),
      expect: [
        holds(missing({ atLeast: 0.02, atMost: 0.07 }, "4.3 % of reads find no such row.")),
        holds(
          within(
            "keysMostlyMissing",
            { atLeast: 0.075, atMost: 0.155 },
            "Of 11.5 % of the keys two or three copies are empty.",
            source,
          ),
        ),
        holds(allServed),
        breaks(acknowledgedWritesSurvive, notFound),
      ],
    },
    {
      name: "six empty servers, read repair",
      system: system(),
      expect: [
        breaks(noStaleReads, notFound),
        holds(
          timesThatOf(
            joined,
            "staleReads",
            { atMost: 0.95 },
            "Each read that asks one server with the row fills an empty one.",
            source,
          ),
        ),
      ],
    },
    {
      name: "removed, their data handed over",
      system: system({ leaveAfter: seconds(40), leaveEvery: seconds(10) }),
      duration: seconds(120),
      tenants: [
        ...load(seconds(105)),
        { ...load(seconds(18))[1]!, name: "meanwhile", until: seconds(38) },
      ],
      expect: [holds(acknowledgedWritesSurvive), reached("node-left", 6)],
    },
    {
      name: "removed at once",
      system: system({ leaveAfter: seconds(38), leaveEvery: ms(100), decommission: false }),
      tenants: load(seconds(18), 1),
      expect: [
        breaks(acknowledgedWritesSurvive, "what the new servers alone had written is gone"),
        reached("node-left", 6),
      ],
    },
    {
      name: "one empty server",
      system: system({ joining: 1, readRepair: "NONE" }),
      expect: [holds(missing({ atMost: 0 }, "Every two of three copies have the row."))],
    },
    {
      name: "data copied first",
      system: system({ bootstrap: true }),
      duration: seconds(130),
      tenants: load(seconds(115)),
      expect: [holds(missing({ atMost: 0 }, "Nobody serves what it has not yet."))],
    },
  ],
});
