import { timesThatOf, within } from "../../../properties/figures/figures.ts";
import { acknowledgedWritesSurvive } from "../../../properties/histories/acknowledged-writes-survive.ts";
import { relationalServersConverge } from "../../../properties/relational/finals/relational-servers-converge.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { cut } from "../../../sim/faults/cut.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import type { Options } from "../../../sim/systems/relational/system.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { relational } from "../../systems/relational.ts";

const source = "GitHub, October 21 post-incident analysis (2018)";

/** MySQL's usual replication; a standby is promoted 15 s after its primary was last heard of. */
const system = (changes: Options) =>
  relational({
    engine: "mysql",
    witnesses: ["cloud"],
    synchronousStandbys: 0,
    fencing: false,
    lockLasts: seconds(15),
    renewEvery: seconds(5),
    ...changes,
  });

const thrownAway = (bounds: { readonly atLeast?: number; readonly atMost?: number }, why: string) =>
  holds(within("acknowledgedThrownAway", bounds, why, source));

const across = "promoted across the country";

/**
 * One busy cluster had 954 writes that never reached the west coast: 22 a second for 43 s. The west and a public
 * cloud in the east are a majority. Assumption: 65 ms from coast to coast and back. GitHub kept both histories and
 * put them together by hand; here the old primary throws its own away, which says how much there was to mend.
 */
export default scenario({
  name: "github-outage-of-2018",
  topic: "operations",
  question:
    "GitHub's east coast is cut off for 43 s, and the west takes over: what do its databases lose?",
  answer: ({ figure, counted }) => [
    `They lose ${counted("acknowledgedThrownAway", "acknowledged write")} of the east, and writes then take ${figure("writeLatencyAfterFaultsP50")} in place of ${figure("writeLatencyBeforeFaultsP50")}.`,
    "The west is promoted without them, and the east's applications now write across the country.",
  ],
  source,
  claims: [],
  figures: {
    "–": [
      "acknowledgedThrownAway",
      "promotions",
      "writeLatencyBeforeFaultsP50",
      "writeLatencyAfterFaultsP50",
      "longestOutage",
    ],
  },

  topology: {
    zones: [
      { name: "east", machines: 1, clients: 4 },
      { name: "west", machines: 1, clients: 0 },
      { name: "cloud", machines: 1, clients: 0 },
    ],
    withinZone: constant(ms(0.2)),
    acrossZones: constant(ms(32.5)),
    pairs: { "east>cloud": constant(ms(1)), "cloud>east": constant(ms(1)) },
  },
  workload: openLoop({
    arrivals: poisson({ perSecond: 22 }),
    writes: 1,
    // So many that few are written twice, which would hide that the first write was lost.
    keys: uniformKeys({ keys: 2_000 }),
  }),
  faults: [cut({ groups: [["east"], ["west", "cloud"]], from: seconds(5), until: seconds(48) })],
  duration: seconds(80),
  seeds: { first: 1, count: 50 },

  cases: [
    {
      name: across,
      system: system({}),
      expect: [
        breaks(acknowledgedWritesSurvive, "the west has never seen what the east took meanwhile"),
        thrownAway({ atLeast: 715, atMost: 1_193 }, "954 writes, within a quarter."),
        holds(
          within(
            "writeLatencyAfterFaultsP50",
            { atLeast: 65 },
            "Applications in the east now write to the west, at a round trip each.",
            source,
          ),
        ),
        reached("promoted", 2),
        holds(relationalServersConverge),
      ],
    },
    {
      name: "never promoted across the country",
      system: system({ neverPromoted: ["west"] }),
      expect: [
        holds(acknowledgedWritesSurvive),
        thrownAway({ atMost: 0 }, "There is one history."),
        holds(within("promotions", { atMost: 1 }, "The primary stays where it is.", source)),
        holds(within("longestOutage", { atMost: 1_000 }, "Nobody in the east notices.", source)),
        holds(relationalServersConverge),
      ],
    },
    {
      name: "promoted, and the old primary fenced",
      system: system({ fencing: true }),
      expect: [
        breaks(acknowledgedWritesSurvive, "the old primary serves alone until its lock runs out"),
        holds(
          timesThatOf(
            across,
            "acknowledgedThrownAway",
            { atMost: 0.5 },
            "15 s of writes are lost instead of 43 s.",
            source,
          ),
        ),
        holds(
          within(
            "longestOutage",
            { atLeast: 25_000 },
            "In exchange the east has no database for the rest of the cut.",
            source,
          ),
        ),
        holds(relationalServersConverge),
      ],
    },
  ],
});
