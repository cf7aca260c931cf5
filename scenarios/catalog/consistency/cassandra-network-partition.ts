import { within } from "../../../properties/checks/figures/figures.ts";
import { acknowledgedWritesSurvive } from "../../../properties/checks/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { noStaleReads } from "../../../properties/checks/histories/no-stale-reads.ts";
import { cassandraReplicasConverge } from "../../../properties/systems/cassandra/finals/cassandra-replicas-converge.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { zipf } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { cassandraAt, judgedAsLinearizable } from "../../systems/cassandra.ts";
import { dynamodb } from "../../systems/dynamodb.ts";
import { threeZones } from "../three-zones.ts";

/**
 * A third of the clients are in zone a, which is isolated for six of ten seconds. That affects a
 * fifth of all writes.
 */
const minorityRejectsWrites = within(
  "writesServed",
  { atMost: 0.9 },
  "A client that cannot reach two of a key's three replicas cannot write that key.",
  "quorums overlap, so one side of a network partition has no quorum",
);

/**
 * A network partition isolates zone a, which holds one of each key's three replicas. The scenario
 * demonstrates claim F4 of `claims.ts`.
 */
export default scenario({
  name: "cassandra-network-partition",
  topic: "consistency",
  question:
    "Does Cassandra serve both sides of a network partition at ONE and at QUORUM, and are reads consistent?",
  comparedQuestion: "Are both sides of a network partition served, and are reads consistent?",
  answer: {
    outcome: ["ONE", "QUORUM"].map((level) =>
      about(
        `Cassandra, ${level}`,
        ({ figure }) =>
          `at ${level}, the minority served ${figure("minorityWritesServed")} of its writes and ${figure("staleReads")} of all reads were stale`,
      ),
    ),
    result: [
      about(
        "Cassandra, ONE",
        "At ONE, both sides accepted writes, but reads missed the other side's writes.",
      ),
      about(
        "Cassandra, QUORUM",
        "At QUORUM, the minority side could not write, and the history was not linearizable.",
      ),
    ],
    cause: [
      about(
        ["Cassandra, ONE", "Cassandra, QUORUM"],
        "At either level, clock skew can give a later write an earlier timestamp, and Cassandra then discards it.",
      ),
    ],
  },
  lead: {
    picture: "partition",
    cases: ["Cassandra, ONE", "Cassandra, QUORUM"],
    metrics: ["requestsServed", "staleReads", "linearizable"],
    labels: {
      dynamodb: "DynamoDB, strong reads",
    },
  },
  source:
    "Cassandra's manual, Dynamo page; Gilbert and Lynch 2002 (CAP); DynamoDB's paper (ATC '22), §3",
  claims: ["F4"],
  figures: { F4: ["requestsServed", "writesServed", "staleReads", "divergentKeysPeak"] },

  topology: threeZones({ machines: 2, clients: 4 }),
  workload: openLoop({
    arrivals: poisson({ perSecond: 300 }),
    writes: 0.5,
    reads: "strong",
    keys: zipf({ keys: 50, exponent: 0.99 }),
    retries: false,
  }),
  faults: [networkPartition({ groups: [["a"], ["b", "c"]], from: seconds(2), until: seconds(8) })],
  duration: seconds(10),
  // The run continues this long after the workload ends, because hinted handoff delivers missed
  // writes only every 10 s.
  settle: seconds(25),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "Cassandra, ONE",
      system: cassandraAt("ONE"),
      expect: [
        holds(
          within(
            "writesServed",
            { atLeast: 0.92 },
            "Both sides keep accepting writes, except those that drivers send to unreachable coordinators before they avoid them.",
            "each side has a replica of every key",
          ),
        ),
        breaks(noStaleReads, "neither side receives the other side's writes"),
        holds(cassandraReplicasConverge),
        reached("hint-delivered", 100),
      ],
    },
    {
      name: "Cassandra, QUORUM",
      system: judgedAsLinearizable(cassandraAt("QUORUM", { clockError: ms(10) })),
      expect: [
        holds(minorityRejectsWrites),
        breaks(linearizable, "a write timestamped by a lagging clock loses to an earlier write"),
        holds(cassandraReplicasConverge),
      ],
    },
    {
      system: dynamodb({ firstLeader: "b" }),
      expect: [
        holds(minorityRejectsWrites),
        holds(acknowledgedWritesSurvive),
        holds(linearizable),
        holds(noStaleReads),
      ],
    },
  ],
});
