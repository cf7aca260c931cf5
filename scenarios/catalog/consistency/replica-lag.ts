import { replicasConverge } from "../../../properties/dynamodb/finals/replicas-converge.ts";
import { within } from "../../../properties/figures/figures.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { zipf } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { slowLink } from "../../../sim/faults/slow-link.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/systems/dynamodb/hardware.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { dynamodb } from "../../systems/dynamodb.ts";

/**
 * A leader tells of a commit with its next append, or after 1 ms; the news travels 0.4 ms in the
 * median and 0.8 at p99 to each of two followers, and the slower one counts: 0.45 and 0.85 ms. At 50
 * writes/s few appends come sooner than the notice. So 1.45 ms are expected in the median.
 */
const ordinary = within(
  "replicaLagP50",
  { atLeast: 1, atMost: 3 },
  "Half of all writes reach the last replica within 1 to 3 ms of their commit.",
  "claim R2: about 2 ms; 'a few ms' in AWS's own words",
);

export default scenario({
  name: "replica-lag",
  topic: "consistency",
  question: "How far is the last replica behind the leader, on an ordinary day and on a bad one?",
  answer: ({ figure }) => [
    `By ${figure("replicaLagP50", "an ordinary day")} in the median on an ordinary day, and by ${figure("replicaLagP50", "a slow link to one zone")} behind a slow link.`,
    "The leader commits with the faster follower, and the other one hears of it when its link allows.",
  ],
  source:
    "DynamoDB's paper (ATC '22), §3; developer guide: consistent everywhere within a second or less",
  claims: ["R2"],
  figures: { R2: ["replicaLagP50", "replicaLagP99", "replicaLagMax"] },

  topology: {
    zones: [
      { name: "a", machines: 1, clients: 4 },
      { name: "b", machines: 1, clients: 4 },
      { name: "c", machines: 1, clients: 4 },
    ],
    ...region,
  },
  workload: openLoop({
    arrivals: poisson({ perSecond: 100 }),
    writes: 0.5,
    reads: "eventual",
    keys: zipf({ keys: 200, exponent: 0.99 }),
  }),
  faults: [],
  duration: seconds(15),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "an ordinary day",
      system: dynamodb({ firstLeader: "a" }),
      expect: [
        holds(ordinary),
        holds(
          within(
            "replicaLagMax",
            { atMost: 20 },
            "No write takes longer than 20 ms to the last replica.",
            "links have no tail beyond 2 ms on an ordinary day",
          ),
        ),
        holds(replicasConverge),
        reached("write-acknowledged", 500),
      ],
    },
    {
      name: "a slow link to one zone",
      system: dynamodb({ firstLeader: "a" }),
      // News and records for zone c travel 30 to 60 ms longer.
      faults: [
        slowLink({
          delay: ms(30),
          jitter: ms(30),
          between: [["storage-a"], ["storage-c"]],
          from: seconds(1),
          until: seconds(15),
        }),
      ],
      expect: [
        breaks(ordinary, "the last replica is behind the slow link"),
        holds(
          within(
            "commitLatencyP50",
            { atMost: 1.2 },
            "Writes do not wait for it: the other two are a quorum.",
            "0.95 ms: the larger of the leader's disk and the near follower's answer",
          ),
        ),
        holds(replicasConverge),
      ],
    },
  ],
});
