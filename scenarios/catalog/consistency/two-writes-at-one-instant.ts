import { cassandraReplicasConverge } from "../../../properties/systems/cassandra/finals/cassandra-replicas-converge.ts";
import { cassandraRowsComeFromOneWrite } from "../../../properties/systems/cassandra/finals/cassandra-rows-come-from-one-write.ts";
import type { ScriptedRequest } from "../../../sim/client/request-log/written-log.ts";
import { scriptedWorkload } from "../../../sim/client/workload/scripted-workload.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import type { Condition } from "../../../sim/parts/requests/condition.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { cassandra } from "../../systems/cassandra.ts";

/** For each row, one client writes (1, Zoe) and another writes (2, Ann). */
const createRequests = (condition: Condition | undefined) =>
  Array.from({ length: 20 }, (_, index): readonly ScriptedRequest[] => {
    const at = seconds(1) + ms(50) * index;
    const write = { kind: "put", key: `row-${index + 1}`, bytes: 100, condition } as const;
    return [
      { at, client: 0, call: { ...write, value: 1, attributes: { customer: "Zoe" } } },
      { at, client: 1, call: { ...write, value: 2, attributes: { customer: "Ann" } } },
    ];
  }).flat();

/** The larger value wins separately in each column, so the result is (2, Zoe). */
export default scenario({
  name: "two-writes-at-one-instant",
  topic: "consistency",
  question: "What happens when two clients write the same Cassandra row with the same timestamp?",
  answer: {
    outcome: [
      about(
        "plain writes",
        ({ finding }) =>
          `with plain writes, ${finding("cassandra-rows-come-from-one-write", "each row comes from one write")}`,
      ),
      about(
        "lightweight transactions",
        ({ finding }) =>
          `with lightweight transactions, ${finding("cassandra-rows-come-from-one-write", "each row comes from one write")}`,
      ),
    ],
    result: [
      about("plain writes", "Plain writes left a row that neither client wrote."),
      about("lightweight transactions", "With lightweight transactions, one client won each row."),
    ],
    cause: [
      about(
        "plain writes",
        "Cassandra breaks a timestamp tie separately for each column by keeping the larger value.",
      ),
    ],
  },
  source: "Cassandra's source, Cells.java: of two equal timestamps the larger value wins",
  claims: [],
  lead: {
    picture: "versions",
    cases: ["plain writes", "lightweight transactions"],
    metrics: ["cassandra-rows-come-from-one-write", "acknowledged", "writeLatencyP50"],
  },

  topology: {
    timerPhases: "random",
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: name === "c" ? 0 : 1 })),
    // Both clients have the same latency to their drivers, which assign the timestamps.
    withinZone: constant(ms(0.2)),
    acrossZones: constant(ms(0.5)),
  },
  workload: scriptedWorkload(createRequests(undefined)),
  faults: [],
  duration: seconds(4),
  seeds: { first: 1, count: 50 },

  cases: [
    {
      name: "plain writes",
      system: cassandra({ writeConsistency: "QUORUM", clockError: ms(0) }),
      expect: [
        breaks(cassandraRowsComeFromOneWrite, "the tie is broken separately for each column"),
        holds(cassandraReplicasConverge),
      ],
    },
    {
      name: "lightweight transactions",
      system: cassandra({ writeConsistency: "QUORUM", clockError: ms(0) }),
      workload: scriptedWorkload(createRequests({ kind: "absent" })),
      expect: [holds(cassandraRowsComeFromOneWrite), reached("paxos-agreed", 18)],
    },
  ],
});
