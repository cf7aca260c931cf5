import { neverBackInTime } from "../../../properties/histories/never-back-in-time.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { closedLoop } from "../../../sim/client/workload/workload.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { mongodb } from "../../systems/mongodb.ts";

/** Of a secondary with much to do; on an idle one it takes less than the next request. */
const applyWithin = ms(20);
const secondaries = { applyWithin, readPreference: "secondary" } as const;

const inOrder = neverBackInTime("eventual");

/**
 * Nothing fails. Clients write with concern majority, and read a moment later from whichever secondary: since
 * release 8.0 a majority has logged the write by then, and need not have applied it.
 */
export default scenario({
  name: "own-writes-on-a-secondary",
  topic: "consistency",
  question: "A majority has a client's write: does its next read from a MongoDB secondary show it?",
  answer: ({ figure }) => [
    `Not always; in a session it does, and takes ${figure("eventualReadLatencyP50", "reads from secondaries, in sessions")} in place of ${figure("eventualReadLatencyP50", "reads from secondaries")}.`,
    "A majority has logged the write by then, and a secondary shows it a little later.",
  ],
  source: "MongoDB's manual, write concern, and causal consistency and read and write concerns",
  claims: [],
  figures: { "–": ["staleShare", "eventualReadLatencyP50"] },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 2 })),
    ...region,
  },
  workload: closedLoop({
    think: constant(ms(5)),
    writes: 0.5,
    reads: "eventual",
    keys: uniformKeys({ keys: 5 }),
  }),
  faults: [],
  duration: seconds(2),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "reads from secondaries",
      system: mongodb(secondaries),
      expect: [breaks(inOrder, "a majority has logged the write, and this member shows it later")],
    },
    {
      name: "reads from secondaries, in sessions",
      system: mongodb({ ...secondaries, causalSessions: true }),
      expect: [holds(inOrder), reached("read-waits-for-its-session")],
    },
    {
      name: "reads from the primary",
      system: mongodb({ applyWithin }),
      expect: [holds(inOrder)],
    },
  ],
});
