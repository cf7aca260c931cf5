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
    "Acknowledged writes are rolled back only if they did not reach a majority.",
    "MongoDB's manual, rollbacks during replica set failover",
  );

/**
 * The primary is isolated with the clients in its zone and keeps accepting their writes until it
 * steps down ten seconds later. The other members elect a new primary, whose history prevails.
 */
export default scenario({
  name: "mongodb-rollback",
  topic: "failover",
  question:
    "Are acknowledged writes rolled back when a network partition isolates the MongoDB primary?",
  answer: ({ figure, counted }) => [
    `With write concern w:1, MongoDB rolled back ${counted("acknowledgedRolledBack", "acknowledged write")}. With majority write concern, it rolled back ${figure("acknowledgedRolledBack", "majority")}, but writes stopped for ${figure("longestOutage", "majority")}.`,
    "The other members never received those writes, and the new primary's history prevails. Majority writes instead wait until a new primary is elected.",
  ],
  lead: {
    picture: "animation",
    cases: ["w:1", "majority"],
    labels: { "w:1": "write concern w:1", majority: "majority write concern" },
  },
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
    // Enough keys that few are written twice, because a second write would hide the loss of the
    // first.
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
        breaks(
          acknowledgedWritesSurvive,
          "the other members never received the writes, so the old primary rolls them back",
        ),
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
