import { timesThatOf, within } from "../../../properties/checks/figures/figures.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { closedLoop, openLoop } from "../../../sim/client/workload/workload.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import type { Options } from "../../../sim/systems/relational/system.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { holds, reached, scenario } from "../../engine/scenario.ts";
import { relational } from "../../systems/relational.ts";
import { threeZones } from "../three-zones.ts";

const source = "PostgreSQL manual, hot standby, handling query conflicts";

/**
 * Each report takes 2 s, and a standby delays replay for at most 1 s instead of the default 30 s.
 */
const createSystem = (changes: Options) =>
  relational({
    synchronousStandbys: 1,
    lockService: "shared",
    standbyReads: true,
    scanDuration: seconds(2),
    maxStandbyDelay: seconds(1),
    ...changes,
  });

const expectCanceled = (
  bounds: { readonly atLeast?: number; readonly atMost?: number },
  reason: string,
) => holds(within("queriesCanceled", bounds, reason, source));

const shortDelayCase = "replay delayed up to 1 s";

export default scenario({
  name: "standby-query-conflicts",
  topic: "consistency",
  question:
    "Why does a PostgreSQL standby cancel long queries, and what does it cost to let them finish?",
  answer: {
    outcome: [
      about(
        shortDelayCase,
        ({ figure }) =>
          `replay removed row versions that ${figure("queriesCanceled")} of the queries needed`,
      ),
      about(
        [shortDelayCase, "replay delayed up to 30 s"],
        (short, long) =>
          `delaying it took median staleness from ${short.figure("stalenessP50")} to ${long.figure("stalenessP50")}`,
      ),
    ],
    result: [],
    cause: [
      about(
        shortDelayCase,
        "A standby cannot replay the removal of row versions that a query is reading, so it must cancel the query or fall behind.",
      ),
      about(
        "hot_standby_feedback",
        "With hot_standby_feedback, the queries finished, because the primary kept old row versions.",
      ),
    ],
  },
  source,
  lead: {
    picture: "metrics",
    cases: [shortDelayCase, "replay delayed up to 30 s"],
    metrics: ["queriesCanceled", "staleEventualReadShare", "stalenessP50"],
    labels: {
      staleEventualReadShare: "stale reads",
      stalenessP50: "median staleness",
    },
  },
  claims: [],
  figures: { "–": ["queriesCanceled", "staleEventualReadShare", "stalenessP50"] },

  topology: threeZones({ clients: 2 }),
  workload: openLoop({
    arrivals: poisson({ perSecond: 100 }),
    mix: { put: 0.6, get: 0.4 },
    reads: "eventual",
    keys: uniformKeys({ keys: 20 }),
  }),
  // Reports run one after another, all on the standby in zone b.
  tenants: [
    {
      name: "reports",
      workload: closedLoop({
        mix: { scan: 1 },
        reads: "eventual",
        keys: uniformKeys({ keys: 20 }),
        scans: { follow: false },
      }),
      zones: { b: 1 },
    },
  ],
  client: { timeout: seconds(5) },
  faults: [],
  duration: seconds(10),
  settle: seconds(5),
  seeds: { first: 1, count: 50 },

  cases: [
    {
      name: shortDelayCase,
      system: createSystem({}),
      expect: [
        expectCanceled(
          { atLeast: 1 },
          "A commit removes old row versions that the report still needs.",
        ),
        reached("long-scan", 3),
      ],
    },
    {
      name: "replay delayed up to 30 s",
      system: createSystem({ maxStandbyDelay: seconds(30) }),
      expect: [
        expectCanceled({ atMost: 0 }, "Every report finishes."),
        holds(
          timesThatOf(
            shortDelayCase,
            "stalenessP50",
            { atLeast: 1.2 },
            "While replay is paused, all readers of the standby see stale data.",
            source,
          ),
        ),
      ],
    },
    {
      name: "hot_standby_feedback",
      system: createSystem({ standbyFeedback: true }),
      expect: [
        expectCanceled(
          { atMost: 0 },
          "The primary keeps old row versions until the report finishes.",
        ),
        holds(
          timesThatOf(
            shortDelayCase,
            "staleEventualReadShare",
            { atMost: 0.2 },
            "The standby does not have to delay replay.",
            source,
          ),
        ),
      ],
    },
  ],
});
