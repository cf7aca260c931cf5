import { cassandraReplicasConverge } from "../../../properties/cassandra/finals/cassandra-replicas-converge.ts";
import { cassandraRowsAreAsWritten } from "../../../properties/cassandra/finals/cassandra-rows-are-as-written.ts";
import { writtenWorkload } from "../../../properties/generators/workloads.ts";
import type { WrittenRequest } from "../../../sim/client/request-log/written-log.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import type { Condition } from "../../../sim/parts/condition.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { cassandra } from "../../systems/cassandra.ts";

/** Of each row one client writes 1 for Zoe, and another one 2 for Ann. */
const requests = (condition: Condition | undefined) =>
  Array.from({ length: 20 }, (_, index): readonly WrittenRequest[] => {
    const at = seconds(1) + ms(50) * index;
    const write = { kind: "put", key: `row-${index + 1}`, bytes: 100, condition } as const;
    return [
      { at, client: 0, call: { ...write, value: 1, attributes: { customer: "Zoe" } } },
      { at, client: 1, call: { ...write, value: 2, attributes: { customer: "Ann" } } },
    ];
  }).flat();

/** The larger value wins in each column by itself: what is left is 2 for Zoe. */
export default scenario({
  name: "two-writes-at-one-instant",
  topic: "consistency",
  question:
    "Two clients write the same row of Cassandra in the same microsecond: whose row is it afterwards?",
  answer: ({ figure }) => [
    `It may be nobody's, with a column from each of them; of ${figure("acknowledged", "lightweight transactions")} lightweight transactions each row is one client's.`,
    "At equal stamps Cassandra decides column by column, and the larger value stays.",
  ],
  source: "Cassandra's source, Cells.java: of two equal timestamps the larger value wins",
  claims: [],

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: name === "c" ? 0 : 1 })),
    // Both are as far from their drivers, which stamp what they write.
    withinZone: constant(ms(0.2)),
    acrossZones: constant(ms(0.5)),
  },
  workload: writtenWorkload(requests(undefined)),
  faults: [],
  duration: seconds(4),
  seeds: { first: 1, count: 50 },

  cases: [
    {
      name: "plain writes",
      system: cassandra({ clockError: ms(0) }),
      expect: [
        breaks(cassandraRowsAreAsWritten, "each column is decided by itself"),
        holds(cassandraReplicasConverge),
      ],
    },
    {
      name: "lightweight transactions",
      system: cassandra({ clockError: ms(0) }),
      workload: writtenWorkload(requests({ kind: "absent" })),
      expect: [holds(cassandraRowsAreAsWritten), reached("paxos-agreed", 20)],
    },
  ],
});
