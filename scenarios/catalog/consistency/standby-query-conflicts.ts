import { timesThatOf, within } from "../../../properties/figures/figures.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { closedLoop, openLoop } from "../../../sim/client/workload/workload.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import type { Options } from "../../../sim/systems/relational/system.ts";
import { holds, reached, scenario } from "../../engine/scenario.ts";
import { relational } from "../../systems/relational.ts";

const source = "PostgreSQL manual, hot standby, handling query conflicts";

/** Reports of 2 s; a standby waits 1 s for them, in place of 30 s. */
const system = (changes: Options) =>
  relational({
    standbyReads: true,
    scanTakes: seconds(2),
    maxStandbyDelay: seconds(1),
    ...changes,
  });

const canceled = (bounds: { readonly atLeast?: number; readonly atMost?: number }, why: string) =>
  holds(within("scansCanceled", bounds, why, source));

const impatient = "the standby waits for 1 s";

export default scenario({
  name: "standby-query-conflicts",
  topic: "consistency",
  question:
    "A report runs on a standby while the primary changes the same rows: why is it canceled, and what does it cost to let it end?",
  answer: ({ figure, counted }) => [
    `To keep up with the primary the standby cancels ${counted("scansCanceled", "report")}; if it lets them end, ${figure("staleShare", "the standby waits for 30 s")} of its reads are stale.`,
    "It cannot take out old rows while a report reads them.",
  ],
  source,
  claims: [],
  figures: { "–": ["scansCanceled", "staleShare", "stalenessP50"] },

  topology: {
    zones: [
      { name: "a", machines: 1, clients: 2 },
      { name: "b", machines: 1, clients: 2 },
      { name: "c", machines: 1, clients: 2 },
    ],
    ...region,
  },
  workload: openLoop({
    arrivals: poisson({ perSecond: 100 }),
    mix: { put: 0.6, get: 0.4 },
    reads: "eventual",
    keys: uniformKeys({ keys: 20 }),
  }),
  // One report after the other, all on the standby of zone b.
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
      name: impatient,
      system: system({}),
      expect: [
        canceled({ atLeast: 1 }, "A commit removes old rows that the report has yet to read."),
        reached("long-scan", 3),
      ],
    },
    {
      name: "the standby waits for 30 s",
      system: system({ maxStandbyDelay: seconds(30) }),
      expect: [
        canceled({ atMost: 0 }, "Every report ends."),
        holds(
          timesThatOf(
            impatient,
            "stalenessP50",
            { atLeast: 1.2 },
            "Meanwhile the standby shows all of its readers what was.",
            source,
          ),
        ),
      ],
    },
    {
      name: "hot_standby_feedback",
      system: system({ standbyFeedback: true }),
      expect: [
        canceled({ atMost: 0 }, "The primary keeps old rows until the report has ended."),
        holds(
          timesThatOf(
            impatient,
            "staleShare",
            { atMost: 0.2 },
            "Nothing has to be put off.",
            source,
          ),
        ),
      ],
    },
  ],
});
