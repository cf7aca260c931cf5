import { timesThatOf, within } from "../../../properties/checks/figures/figures.ts";
import { acknowledgedWritesSurvive } from "../../../properties/checks/histories/acknowledged-writes-survive.ts";
import { relationalServersConverge } from "../../../properties/systems/relational/finals/relational-servers-converge.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, reached } from "../../engine/scenario.ts";
import { relational } from "../../systems/relational.ts";
import { catalogScenario } from "../catalog-scenario.ts";
import { threeZones } from "../three-zones.ts";

const source = "Patroni, replication modes and dynamic configuration, maximum_lag_on_failover";

/**
 * Uses asynchronous replication, as Patroni does by default, with a sixth of Patroni's timeouts.
 * Zone c has a witness, which votes but holds no data. `maximumLagOnFailover` is the most log, in
 * bytes, that a promoted standby may lack.
 */
const createSystem = (maximumLagOnFailover: number) =>
  relational({
    leaderLockTtl: seconds(5),
    leaderLockRenewalInterval: seconds(1),
    synchronousStandbys: 0,
    witnesses: ["c"],
    maximumLagOnFailover,
  });

const expectLostCommits = (
  bounds: { readonly atLeast?: number; readonly atMost?: number },
  statement: string,
) => holds(within("acknowledgedRolledBack", bounds, statement, source));

const defaultLimitCase = "promoting the standby";

export default catalogScenario({
  name: "lagging-standby-failover",
  topic: "failover",
  question:
    "What does it cost to promote a standby that lags by 2 s, instead of waiting for the crashed primary?",
  answer: {
    outcome: [
      about(
        defaultLimitCase,
        ({ loss, outage }) => `promoting the standby: ${loss()}, ${outage()}`,
      ),
      about(
        "waiting for the primary",
        ({ loss, outage }) => `waiting for the primary: ${loss()}, ${outage()}`,
      ),
    ],
    result: [],
    cause: [
      about(
        defaultLimitCase,
        "The commits that the standby has not received exist only on the old primary.",
      ),
      about(
        "waiting for the primary",
        "Without a promotion, no server accepts writes until that primary returns.",
      ),
    ],
  },
  lead: {
    picture: "availability",
    cases: [defaultLimitCase, "waiting for the primary"],
    metrics: ["acknowledgedRolledBack", "longestOutage", "requestsServed"],
    labels: {
      acknowledgedRolledBack: "acknowledged writes lost",
    },
  },
  source,
  claims: [],
  figures: { "–": ["acknowledgedRolledBack", "longestOutage"] },

  topology: threeZones({ clients: 4 }),
  workload: openLoop({
    arrivals: poisson({ perSecond: 100 }),
    writes: 0.8,
    // Enough keys that few are written twice, because a second write would hide the loss of the
    // first.
    keys: uniformKeys({ keys: 1_000 }),
  }),
  faults: [
    crash({ machine: "storage-b-1", from: seconds(1), until: ms(3_050) }),
    crash({ machine: "storage-a-1", from: seconds(3), until: seconds(14) }),
  ],
  duration: seconds(18),
  seeds: { first: 1, count: 50 },

  cases: [
    {
      name: defaultLimitCase,
      system: createSystem(1_048_576),
      expect: [
        breaks(acknowledgedWritesSurvive, "1 MiB of log holds many commits"),
        expectLostCommits({ atLeast: 100 }, "Two seconds of writes at 80 per second are lost."),
        holds(relationalServersConverge),
      ],
    },
    {
      name: "waiting for the primary",
      system: createSystem(1_000),
      expect: [
        holds(acknowledgedWritesSurvive),
        expectLostCommits(
          { atMost: 0 },
          "No commit is lost, because clients wait for the old primary.",
        ),
        holds(
          timesThatOf(
            defaultLimitCase,
            "longestOutage",
            { atLeast: 1.5 },
            "The primary returns after 11 s, while promoting the standby would take 5 s.",
            source,
          ),
        ),
        reached("lags-too-far-behind"),
      ],
    },
  ],
});
