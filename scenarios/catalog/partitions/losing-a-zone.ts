import { acknowledgedWritesSurvive } from "../../../properties/checks/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { outageAtMost } from "../../../properties/checks/histories/outage-at-most.ts";
import { replicasConverge } from "../../../properties/systems/dynamodb/finals/replicas-converge.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { zipf } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { zoneOutage } from "../../../sim/faults/zone-outage.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { dynamodb } from "../../systems/dynamodb.ts";
import { threeZones } from "../three-zones.ts";

/** The lease lasts 2 s from its last renewal, and timed-out requests are retried within 1 s. */
const fastFailover = outageAtMost(seconds(3));

/** Each zone is down for 5 s, which is longer than any failover, and then has 3 s to catch up. */
export default scenario({
  name: "losing-a-zone",
  topic: "zones",
  question: "How long do writes stop when each Availability Zone in turn fails for 5 s?",
  answer: {
    outcome: [
      about("a replica in each zone", ({ outage }) => `${outage()} with a replica in each zone`),
    ],
    result: [
      about(
        "a replica in each zone",
        "With a replica in each zone, no zone outage stopped writes for longer than a failover.",
      ),
    ],
    cause: [about("a replica in each zone", "Whichever zone fails, two of three replicas remain.")],
  },
  lead: {
    picture: "availability",
    cases: ["a replica in each zone", "all replicas in one zone"],
    metrics: ["longestOutage", "failovers", "requestsServed", "lost"],
  },
  source:
    "DynamoDB's paper (ATC '22), §3, §6.1 (three replicas in three zones, two of three to write)",
  claims: ["W2"],
  figures: { W2: ["acknowledged", "lost", "longestOutage"] },

  topology: threeZones({ clients: 4 }),
  workload: openLoop({
    arrivals: poisson({ perSecond: 120 }),
    writes: 0.5,
    reads: "strong",
    keys: zipf({ keys: 100, exponent: 0.99 }),
  }),
  faults: [
    zoneOutage({ zone: "a", from: seconds(2), until: seconds(7) }),
    zoneOutage({ zone: "b", from: seconds(10), until: seconds(15) }),
    zoneOutage({ zone: "c", from: seconds(18), until: seconds(23) }),
  ],
  duration: seconds(26),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "a replica in each zone",
      system: dynamodb({ firstLeader: "a" }),
      expect: [
        holds(fastFailover),
        holds(acknowledgedWritesSurvive),
        holds(linearizable),
        holds(replicasConverge),
        // Expect the initial election and at least one failover, because the first zone to fail has
        // the leader.
        reached("election-won", 2),
      ],
    },
    {
      name: "all replicas in one zone",
      system: dynamodb({ firstLeader: "a", zones: ["a", "a", "a"] }),
      expect: [
        breaks(fastFailover, "no replica is available until the zone recovers 5 s later"),
        holds(acknowledgedWritesSurvive),
        holds(linearizable),
      ],
    },
  ],
});
