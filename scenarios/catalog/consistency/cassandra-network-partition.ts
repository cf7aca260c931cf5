import { cassandraReplicasConverge } from "../../../properties/cassandra/finals/cassandra-replicas-converge.ts";
import { within } from "../../../properties/figures/figures.ts";
import { acknowledgedWritesSurvive } from "../../../properties/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../../properties/histories/linearizable.ts";
import { noStaleReads } from "../../../properties/histories/no-stale-reads.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { zipf } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { cut } from "../../../sim/faults/cut.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/systems/dynamodb/hardware.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { cassandraAt, judgedAsLinearizable } from "../../systems/cassandra.ts";
import { dynamodb } from "../../systems/dynamodb.ts";

/** Of the clients a third is in zone a, for six of ten seconds: a fifth of all writes. */
const refusing = within(
  "writesServed",
  { atMost: 0.9 },
  "Whoever is cut off from two of a key's three copies cannot write it.",
  "quorums that overlap: one side of a cut has none",
);

/** Zone a is cut off with one of a key's three copies. */
export default scenario({
  name: "cassandra-network-partition",
  topic: "consistency",
  question:
    "The network is cut: does Cassandra serve both sides at ONE and at QUORUM, and do they agree?",
  answer: ({ figure }) => [
    `At ONE it serves both sides, and ${figure("staleReads", "ONE")} of reads are stale; at QUORUM it serves ${figure("requestsServed", "QUORUM")} of requests, in place of ${figure("requestsServed", "ONE")}.`,
    "One replica can answer by itself, and a quorum is on one side only.",
  ],
  source:
    "Cassandra's manual, Dynamo page; Gilbert and Lynch 2002 (CAP); DynamoDB's paper (ATC '22), §3",
  claims: ["F4"],
  figures: { F4: ["requestsServed", "writesServed", "staleReads", "divergentKeys"] },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 2, clients: 4 })),
    ...region,
  },
  workload: openLoop({
    arrivals: poisson({ perSecond: 300 }),
    writes: 0.5,
    reads: "strong",
    keys: zipf({ keys: 50, exponent: 0.99 }),
    retries: false,
  }),
  faults: [cut({ groups: [["a"], ["b", "c"]], from: seconds(2), until: seconds(8) })],
  duration: seconds(10),
  // Writes kept for others are handed over every 10 s.
  settle: seconds(25),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "ONE",
      system: cassandraAt("ONE"),
      expect: [
        holds(
          within(
            "writesServed",
            { atLeast: 0.95 },
            "Both sides write on, but for what is on its way when the network is cut.",
            "each side has a copy of every key",
          ),
        ),
        breaks(noStaleReads, "neither side hears of what the other one writes"),
        holds(cassandraReplicasConverge),
        reached("hint-delivered", 100),
      ],
    },
    {
      name: "QUORUM",
      system: judgedAsLinearizable(cassandraAt("QUORUM")),
      expect: [
        holds(refusing),
        breaks(linearizable, "a write stamped by a clock that is behind is lost to an earlier one"),
        holds(cassandraReplicasConverge),
      ],
    },
    {
      system: dynamodb({ firstLeader: "b" }),
      expect: [
        holds(refusing),
        holds(acknowledgedWritesSurvive),
        holds(linearizable),
        holds(noStaleReads),
      ],
    },
  ],
});
