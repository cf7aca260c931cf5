import { dynamoReplicasConverge } from "../../../properties/dynamo/finals/dynamo-replicas-converge.ts";
import { within } from "../../../properties/figures/figures.ts";
import { acknowledgedWritesSurvive } from "../../../properties/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../../properties/histories/linearizable.ts";
import { noStaleReads } from "../../../properties/histories/no-stale-reads.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { cut } from "../../../sim/faults/cut.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/systems/dynamodb/hardware.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { dynamo } from "../../systems/dynamo.ts";
import { dynamodb } from "../../systems/dynamodb.ts";

/** Of the clients a third is in zone a, for six of ten seconds: a fifth of all writes. */
const refusing = within(
  "writesServed",
  { atMost: 0.9 },
  "Whoever is cut off from two of a key's three copies cannot write it.",
  "quorums that overlap: one side of a cut has none",
);

/**
 * Zone a is cut off with two of six machines. They are enough for W = 2: whoever is missing, others
 * stand in for them. So both sides go on, and R + W > N says nothing about what a read finds.
 */
export default scenario({
  name: "sloppy-quorum-is-no-quorum",
  topic: "consistency",
  question: "Dynamo with R + W > N in a network cut: who may write, and can reads still be stale?",
  answer: ({ figure }) => [
    `Both sides may, and ${figure("staleReads", "sloppy quorum")} of reads are stale; with a strict quorum none is, and ${figure("writesServed", "strict quorum")} of writes are served.`,
    "Other machines stand in for those behind the cut, so that two quorums may have none in common.",
  ],
  source: "DeCandia et al., SOSP 2007, §4.6; DynamoDB's paper (ATC '22), §3",
  claims: ["D1", "F4"],
  figures: {
    D1: ["writesServed", "hintsKept"],
    F4: ["requestsServed", "staleReads", "divergentKeys", "siblingReads"],
  },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 2, clients: 4 })),
    ...region,
  },
  workload: openLoop({
    arrivals: poisson({ perSecond: 200 }),
    writes: 0.5,
    reads: "strong",
    keys: uniformKeys({ keys: 50 }),
    retries: false,
  }),
  faults: [cut({ groups: [["a"], ["b", "c"]], from: seconds(2), until: seconds(8) })],
  duration: seconds(10),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "sloppy quorum",
      system: dynamo(),
      expect: [
        holds(acknowledgedWritesSurvive),
        holds(dynamoReplicasConverge),
        holds(
          within(
            "writesServed",
            { atLeast: 0.95 },
            "Both sides write on, but for what is on its way when the network is cut.",
            "W = 2 machines are left on each side",
          ),
        ),
        breaks(noStaleReads, "each side reads from machines that stand in for those on the other"),
        reached("hint-kept", 100),
      ],
    },
    {
      name: "strict quorum",
      system: dynamo({ sloppyQuorum: false }),
      expect: [
        holds(acknowledgedWritesSurvive),
        holds(dynamoReplicasConverge),
        holds(
          within(
            "staleReads",
            { atMost: 0 },
            "No read misses a write that was acknowledged before it began.",
            "R + W > N: of the machines that a read hears, one has the write",
          ),
        ),
        holds(refusing),
      ],
    },
    {
      system: dynamodb({ firstLeader: "b" }),
      expect: [holds(acknowledgedWritesSurvive), holds(linearizable), holds(noStaleReads)],
    },
  ],
});
