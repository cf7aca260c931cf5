import { within } from "../../../properties/figures/figures.ts";
import { acknowledgedWritesSurvive } from "../../../properties/histories/acknowledged-writes-survive.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import { holds, reached, scenario } from "../../engine/scenario.ts";
import { mongodb } from "../../systems/mongodb.ts";

const leaves = seconds(3);

const withoutWrites = (atLeast: number, atMost: number) =>
  holds(
    within(
      "longestOutage",
      { atLeast: 1_000 * atLeast, atMost: 1_000 * atMost },
      "There are no writes until the others miss the primary and have elected one.",
      "MongoDB's manual, replica set elections: 12 s in the median at most, by default",
    ),
  );

/**
 * A secondary waits for the election time-out, and up to 15 % longer, before it starts an election. If both start
 * one within a millisecond, neither gets a majority, and they wait for another time-out: the upper bounds allow that.
 */
export default scenario({
  name: "mongodb-failover",
  topic: "failover",
  question: "MongoDB's primary leaves, unannounced or planned: how long are there no writes?",
  answer: ({ figure }) => [
    `For ${figure("longestOutage", "it crashes")} if it crashes, and for ${figure("longestOutage", "it is told to step down")} if it is told to step down.`,
    "The others wait for a crashed primary before they elect one; who steps down hands over at once.",
  ],
  source: "MongoDB's manual, replica set elections and replSetStepDown",
  claims: [],
  figures: { "–": ["longestOutage", "writesServed", "elections"] },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 4 })),
    ...region,
  },
  workload: openLoop({
    arrivals: poisson({ perSecond: 50 }),
    writes: 0.8,
    keys: uniformKeys({ keys: 100 }),
  }),
  faults: [crash({ machine: "storage-a-1", from: leaves, until: seconds(17) })],
  duration: seconds(18),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "it crashes",
      system: mongodb(),
      expect: [holds(acknowledgedWritesSurvive), withoutWrites(8, 16), reached("election-won", 2)],
    },
    {
      name: "it crashes, and is missed after 2 s",
      system: mongodb({ electionTimeout: seconds(2), heartbeatTimeout: seconds(2) }),
      expect: [holds(acknowledgedWritesSurvive), withoutWrites(1, 7), reached("election-won", 2)],
    },
    {
      name: "it is told to step down",
      system: mongodb({ stepDownAt: leaves }),
      faults: [],
      expect: [
        holds(acknowledgedWritesSurvive),
        withoutWrites(0, 1),
        reached("handed-over"),
        reached("election-won", 2),
      ],
    },
  ],
});
