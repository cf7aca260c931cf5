import { within } from "../../../properties/figures/figures.ts";
import { acknowledgedWritesSurvive } from "../../../properties/histories/acknowledged-writes-survive.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import { about } from "../../engine/runner/answer.ts";
import { holds, reached, scenario } from "../../engine/scenario.ts";
import { mongodb } from "../../systems/mongodb.ts";

const failoverAt = seconds(3);

/** The bounds are in seconds. */
const expectOutageBetween = (atLeast: number, atMost: number) =>
  holds(
    within(
      "longestOutage",
      { atLeast: 1_000 * atLeast, atMost: 1_000 * atMost },
      "Writes stop only until the secondaries have elected a new primary.",
      "MongoDB's manual, replica set elections: a median of at most 12 s with default settings",
    ),
  );

/**
 * A secondary waits for the election timeout, plus up to 15%, before it starts an election. If both
 * secondaries start one within a millisecond, neither gets a majority and they wait for another
 * timeout. The upper bounds allow for that.
 */
export default scenario({
  name: "mongodb-failover",
  topic: "failover",
  question:
    "How long does a MongoDB failover block writes after a crash and after a planned stepdown?",
  answer: {
    outcome: [
      about("it crashes", ({ outage }) => `${outage()} after a crash`),
      about(
        "it is told to step down",
        ({ figure }) => `writes paused for ${figure("longestOutage")} during a planned stepdown`,
      ),
    ],
    result: [
      about(
        "it crashes",
        ({ failover }) => `The outage after the crash consisted of ${failover()}.`,
      ),
      about(
        "it crashes, and is missed after 2 s",
        ({ outage }) => `A crash with a 2 s election timeout left ${outage()}.`,
      ),
    ],
    cause: [
      about("it crashes", "The secondaries detect a crash through the election timeout."),
      about("it is told to step down", "A primary that steps down hands over immediately."),
    ],
  },
  lead: {
    picture: "animation",
    cases: ["it crashes", "it is told to step down"],
    metrics: ["longestOutage", "writesServed", "failovers"],
    labels: {
      "it crashes": "crash",
      "it crashes, and is missed after 2 s": "crash, 2 s election timeout",
      "it is told to step down": "planned stepdown",
    },
  },
  source: "MongoDB's manual, replica set elections and replSetStepDown",
  claims: [],
  figures: { "–": ["longestOutage", "writesServed", "failovers"] },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 4 })),
    ...region,
  },
  workload: openLoop({
    arrivals: poisson({ perSecond: 50 }),
    writes: 0.8,
    keys: uniformKeys({ keys: 100 }),
  }),
  faults: [crash({ machine: "storage-a-1", from: failoverAt, until: seconds(17) })],
  duration: seconds(18),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "it crashes",
      system: mongodb(),
      expect: [
        holds(acknowledgedWritesSurvive),
        expectOutageBetween(8, 16),
        reached("election-won", 2),
      ],
    },
    {
      name: "it crashes, and is missed after 2 s",
      system: mongodb({ electionTimeout: seconds(2), heartbeatTimeout: seconds(2) }),
      expect: [
        holds(acknowledgedWritesSurvive),
        expectOutageBetween(1, 7),
        reached("election-won", 2),
      ],
    },
    {
      name: "it is told to step down",
      system: mongodb({ stepDownAt: failoverAt }),
      faults: [],
      expect: [
        holds(acknowledgedWritesSurvive),
        expectOutageBetween(0, 1),
        reached("handed-over"),
        reached("election-won", 2),
      ],
    },
  ],
});
