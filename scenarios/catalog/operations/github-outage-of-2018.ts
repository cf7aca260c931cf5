import { timesThatOf, within } from "../../../properties/checks/figures/figures.ts";
import { acknowledgedWritesSurvive } from "../../../properties/checks/histories/acknowledged-writes-survive.ts";
import { relationalServersConverge } from "../../../properties/systems/relational/finals/relational-servers-converge.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { cut } from "../../../sim/faults/cut.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import type { Options } from "../../../sim/systems/relational/system.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, reached } from "../../engine/scenario.ts";
import { relational } from "../../systems/relational.ts";
import { catalogScenario } from "../catalog-scenario.ts";

const source = "GitHub, October 21 post-incident analysis (2018)";

/**
 * MySQL's default asynchronous replication. The leader lock expires 15 s after its last renewal,
 * and a standby is then promoted.
 */
const createSystem = (changes: Options) =>
  relational({
    engine: "mysql",
    witnesses: ["cloud"],
    synchronousStandbys: 0,
    fencing: false,
    leaderLockTtl: seconds(15),
    leaderLockRenewalInterval: seconds(5),
    ...changes,
  });

const expectLostCommits = (
  bounds: { readonly atLeast?: number; readonly atMost?: number },
  statement: string,
) => holds(within("acknowledgedRolledBack", bounds, statement, source));

const crossCountryCase = "failover to the West Coast";

/**
 * In the incident, one busy cluster had 954 writes that never reached the West Coast, or 22 per
 * second for 43 s. The West Coast and a public cloud in the east form a majority. The 65 ms round
 * trip between coasts is an assumption.
 *
 * GitHub kept the write histories of both coasts and reconciled them manually. Here the old primary
 * discards its own writes instead, and their number measures how much needed reconciling.
 */
export default catalogScenario({
  name: "github-outage-of-2018",
  topic: "operations",
  question:
    "What did the 43 s network partition and cross-country failover cost GitHub's databases in 2018?",
  answer: {
    outcome: [
      about(
        crossCountryCase,
        ({ figure, loss }) =>
          `${loss()} in the simulated failover, and median write latency went from ${figure("writeLatencyBeforeFaultsP50")} to ${figure("writeLatencyAfterFaultsP50")}`,
      ),
    ],
    result: [
      about(
        crossCountryCase,
        "The failover lost the writes that the East Coast accepted during the network partition (GitHub reported 954 on one cluster).",
      ),
    ],
    cause: [
      about(
        crossCountryCase,
        "The West Coast replica was promoted without the East Coast's writes, and applications then had to write across the country.",
      ),
    ],
  },
  source,
  lead: {
    picture: "availability",
    cases: [crossCountryCase, "no failover"],
    metrics: [
      "acknowledgedRolledBack",
      "writeLatencyBeforeFaultsP50",
      "writeLatencyAfterFaultsP50",
      "longestOutage",
    ],
    labels: {
      writeLatencyBeforeFaultsP50: "median write latency before",
      writeLatencyAfterFaultsP50: "median write latency after",
      acknowledgedRolledBack: "acknowledged writes lost",
    },
  },
  claims: [],
  figures: {
    "–": [
      "acknowledgedRolledBack",
      "failovers",
      "writeLatencyBeforeFaultsP50",
      "writeLatencyAfterFaultsP50",
      "longestOutage",
    ],
  },

  topology: {
    timerPhases: "random",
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
    // Enough keys that few are written twice, because a second write would hide the loss of the
    // first.
    keys: uniformKeys({ keys: 2_000 }),
  }),
  faults: [cut({ groups: [["east"], ["west", "cloud"]], from: seconds(5), until: seconds(48) })],
  duration: seconds(80),
  seeds: { first: 1, count: 50 },

  cases: [
    {
      name: crossCountryCase,
      system: createSystem({}),
      expect: [
        breaks(
          acknowledgedWritesSurvive,
          "the West Coast never received the writes that the East Coast accepted during the partition",
        ),
        expectLostCommits(
          { atLeast: 715, atMost: 1_193 },
          "The number of lost writes is within 25% of the 954 that GitHub reported.",
        ),
        holds(
          within(
            "writeLatencyAfterFaultsP50",
            { atLeast: 65 },
            "After the failover, each write from the East Coast takes a round trip to the West Coast.",
            source,
          ),
        ),
        reached("promoted", 2),
        holds(relationalServersConverge),
      ],
    },
    {
      name: "no failover",
      system: createSystem({ neverPromoted: ["west"] }),
      expect: [
        holds(acknowledgedWritesSurvive),
        expectLostCommits({ atMost: 0 }, "The histories never diverge, so no write is lost."),
        holds(within("promotions", { atMost: 1 }, "The primary does not change.", source)),
        holds(
          within("longestOutage", { atMost: 1_000 }, "East Coast clients see no outage.", source),
        ),
        holds(relationalServersConverge),
      ],
    },
    {
      name: "failover with the old primary fenced",
      system: createSystem({ fencing: true }),
      expect: [
        breaks(
          acknowledgedWritesSurvive,
          "the isolated primary keeps accepting writes until its lock expires",
        ),
        holds(
          timesThatOf(
            crossCountryCase,
            "acknowledgedRolledBack",
            { atMost: 0.5 },
            "15 s of writes are lost instead of 43 s.",
            source,
          ),
        ),
        holds(
          within(
            "longestOutage",
            { atLeast: 25_000 },
            "In exchange, the East Coast has no database for the rest of the network partition.",
            source,
          ),
        ),
        holds(relationalServersConverge),
      ],
    },
  ],
});
