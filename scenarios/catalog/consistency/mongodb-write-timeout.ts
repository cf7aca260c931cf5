import { acknowledgedWritesSurvive } from "../../../properties/histories/acknowledged-writes-survive.ts";
import { unansweredWritesVanish } from "../../../properties/histories/unanswered-writes-vanish.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { cut } from "../../../sim/faults/cut.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { mongodb } from "../../systems/mongodb.ts";

const apart = (length: number) =>
  cut({ groups: [["a"], ["b", "c"]], from: seconds(2), until: seconds(2 + length) });

/**
 * The primary is cut off with all clients. It writes what they ask, no majority gets it, and they hear nothing
 * within their second. What becomes of those writes is decided later, by how long the cut lasts.
 */
export default scenario({
  name: "mongodb-write-timeout",
  topic: "consistency",
  question: "MongoDB does not answer in time that a majority has a write: is the write undone?",
  answer: ({ figure }) => [
    `No: after a short cut all ${figure("writeUnknown")} unanswered writes are there, and after a long one ${figure("rolledBack", "cut off for 26 s")} are undone.`,
    "The primary has logged them, and the others fetch them unless they have elected one of theirs.",
  ],
  source: "MongoDB's manual, write concern, wtimeout",
  claims: [],
  figures: { "–": ["writeUnknown", "acknowledged", "rolledBack"] },

  topology: {
    zones: [
      { name: "a", machines: 1, clients: 4 },
      { name: "b", machines: 1 },
      { name: "c", machines: 1 },
    ],
    ...region,
  },
  workload: openLoop({
    // Nobody writes as the cut begins: what was on its way then may have reached the others.
    arrivals: poisson({
      perSecond: 20,
      rates: [
        { from: ms(1_900), perSecond: 0 },
        { from: ms(2_050), perSecond: 20 },
      ],
    }),
    writes: 1,
    // So many that few are written twice.
    keys: uniformKeys({ keys: 400 }),
    retries: false,
  }),
  faults: [],
  duration: seconds(30),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "cut off for 4 s",
      system: mongodb(),
      faults: [apart(4)],
      duration: seconds(8),
      expect: [
        holds(acknowledgedWritesSurvive),
        breaks(unansweredWritesVanish, "the others fetch them as soon as they can"),
      ],
    },
    {
      name: "cut off for 26 s",
      system: mongodb(),
      faults: [apart(26)],
      expect: [
        holds(acknowledgedWritesSurvive),
        // The others have elected one of theirs, if need be in a second round, 10 to 11.5 s after the first.
        holds(unansweredWritesVanish),
        reached("rolled-back"),
      ],
    },
  ],
});
