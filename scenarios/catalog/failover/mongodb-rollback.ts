import { within } from "../../../properties/figures/figures.ts";
import { acknowledgedWritesSurvive } from "../../../properties/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../../properties/histories/linearizable.ts";
import { mongodbMembersConverge } from "../../../properties/mongodb/finals/mongodb-members-converge.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { cut } from "../../../sim/faults/cut.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { mongodb } from "../../systems/mongodb.ts";

const rolledBack = (bounds: { readonly atLeast?: number; readonly atMost?: number }) =>
  within(
    "acknowledgedRolledBack",
    bounds,
    "Only what a majority has is there to stay.",
    "MongoDB's manual, rollbacks during replica set failover",
  );

/**
 * The primary is cut off with the clients of its zone. It goes on taking their writes until it steps down,
 * ten seconds later; then the others elect one of theirs, whose history is the one that counts.
 */
export default scenario({
  name: "mongodb-rollback",
  topic: "failover",
  question: "MongoDB's primary is cut off: what becomes of the writes that it still acknowledges?",
  answer: ({ figure, counted }) => [
    `With write concern w:1 it undoes ${counted("acknowledgedRolledBack", "acknowledged write")}; with majority ${figure("acknowledgedRolledBack", "majority")}, and nobody writes for ${figure("longestOutage", "majority")}.`,
    "The others never had them, and theirs is the history that counts.",
  ],
  source: "MongoDB's manual, rollbacks during replica set failover, and write concern",
  claims: [],
  figures: { "–": ["acknowledgedRolledBack", "elections", "longestOutage"] },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 4 })),
    ...region,
  },
  workload: openLoop({
    arrivals: poisson({ perSecond: 100 }),
    writes: 0.8,
    reads: "strong",
    // So many that few are written twice, which would hide that the first write was lost.
    keys: uniformKeys({ keys: 1_000 }),
  }),
  faults: [cut({ groups: [["a"], ["b", "c"]], from: seconds(3), until: seconds(20) })],
  duration: seconds(22),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "w:1",
      system: mongodb({ writes: "w:1" }),
      expect: [
        breaks(acknowledgedWritesSurvive, "the others never had them, and the primary undoes them"),
        holds(rolledBack({ atLeast: 50 })),
        holds(mongodbMembersConverge),
        reached("stepped-down"),
        reached("rolled-back"),
      ],
    },
    {
      name: "majority",
      system: mongodb(),
      expect: [
        holds(acknowledgedWritesSurvive),
        holds(linearizable),
        holds(rolledBack({ atMost: 0 })),
        holds(mongodbMembersConverge),
        reached("rolled-back"),
      ],
    },
  ],
});
