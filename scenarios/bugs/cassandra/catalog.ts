/**
 * The catalog of injectable Cassandra bugs, each with the check that catches it and a scenario that
 * reproduces it.
 */

import { acknowledgedWritesSurvive } from "../../../properties/checks/histories/acknowledged-writes-survive.ts";
import { noStaleRowsInQueries } from "../../../properties/checks/histories/no-stale-rows-in-queries.ts";
import { cassandraReplicasConverge } from "../../../properties/systems/cassandra/finals/cassandra-replicas-converge.ts";
import { cassandraLatestWriteWins } from "../../../properties/systems/cassandra/invariants/cassandra-latest-write-wins.ts";
import { cassandraReadsSeeAcknowledged } from "../../../properties/systems/cassandra/invariants/cassandra-reads-see-acknowledged.ts";
import { cassandraWritesMeetConsistencyLevel } from "../../../properties/systems/cassandra/invariants/cassandra-writes-meet-consistency-level.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { prefixed, uniformKeys } from "../../../sim/client/workload/keys.ts";
import { scriptedWorkload } from "../../../sim/client/workload/scripted-workload.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import { packetLoss } from "../../../sim/faults/packet-loss.ts";
import { slowDisk } from "../../../sim/faults/slow-disk.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import type { BugCatalog } from "../../engine/bug-search/injected-bug.ts";
import { lightweightTransactionBugs } from "./lightweight-transactions.ts";
import { createWorkload, defineBug, lossyNetwork } from "./reproduction.ts";

const machine = "storage-a-1";
const outage = { machine, from: seconds(1), until: seconds(4) };
const partition = { groups: [["a"], ["b", "c"]], from: seconds(1), until: seconds(3.5) };

/** Two clients in different zones write the same key in the same microsecond. */
const simultaneousWrites = scriptedWorkload(
  Array.from({ length: 20 }, (_, index) => ({
    at: ms(100) * (1 + Math.floor(index / 2)),
    client: 2 * (index % 2),
    call: { kind: "put", key: "k", bytes: 100, condition: undefined },
  })),
);

export default [
  defineBug("answer-one-short", cassandraWritesMeetConsistencyLevel, {}),
  defineBug("hints-count-as-copies", cassandraWritesMeetConsistencyLevel, {
    faults: [crash(outage)],
  }),
  defineBug("acknowledged-before-the-disk", cassandraWritesMeetConsistencyLevel, {
    faults: [slowDisk({ machine, factor: 100, from: seconds(1), until: seconds(5) })],
  }),
  // Responses to requests that the node sent before its crash arrive after it restarts.
  defineBug("calls-counted-anew", cassandraWritesMeetConsistencyLevel, {
    faults: [
      slowDisk({ machine: "storage-b-1", factor: 2_000, from: ms(0), until: seconds(1) }),
      slowDisk({ machine: "storage-c-1", factor: 2_000, from: ms(0), until: seconds(1) }),
      crash({ machine, from: ms(200), until: ms(210) }),
    ],
  }),
  defineBug("each-quorum-is-any", cassandraWritesMeetConsistencyLevel, {
    machines: 3,
    config: { zoneMapping: "data-centers", writeConsistency: "EACH_QUORUM" },
    faults: [
      networkPartition({ groups: [["a", "b"], ["c"]], from: seconds(1), until: seconds(2) }),
    ],
  }),
  defineBug("last-come-wins", cassandraLatestWriteWins, {
    workload: createWorkload({ get: 0.2, put: 0.8 }, 2),
    config: { clockError: ms(10) },
  }),
  defineBug("first-of-two-wins", cassandraLatestWriteWins, { workload: simultaneousWrites }),
  defineBug("deletes-leave-nothing", cassandraLatestWriteWins, {
    workload: createWorkload({ get: 0.4, put: 0.5, delete: 0.1 }),
  }),
  defineBug("digests-not-compared", cassandraReadsSeeAcknowledged, {
    faults: [networkPartition(partition)],
  }),
  defineBug("repair-not-awaited", cassandraReadsSeeAcknowledged, {
    workload: createWorkload({ get: 0.8, put: 0.2 }, 4, 800),
    faults: [packetLoss({ share: 0.3, from: seconds(1), until: seconds(4) })],
  }),
  defineBug("newcomer-misses-writes", cassandraReadsSeeAcknowledged, {
    machines: 2,
    // With one replica, the joining node becomes the only owner of its ranges.
    config: {
      replicationFactor: 1,
      joiningNodes: 2,
      joinAfter: seconds(0.5),
      ringDelay: seconds(0.5),
    },
  }),
  defineBug("hint-forgotten-when-sent", cassandraReplicasConverge, {
    // No read or later write repairs the row of a lost hint.
    workload: createWorkload({ put: 1 }, 10_000, 40),
    // A crash would lose hints without the bug, too. The loss ends early, so that correct nodes
    // have resent every hint when the check runs.
    faults: [
      networkPartition({ ...partition, until: seconds(2) }),
      packetLoss({ share: 0.3, from: seconds(2), until: seconds(3.5) }),
    ],
  }),
  defineBug("hint-stamped-anew", acknowledgedWritesSurvive, {
    workload: createWorkload({ put: 1 }, 40),
    faults: [crash({ ...outage, until: seconds(5) })],
  }),
  defineBug("dead-for-good", cassandraReplicasConverge, { faults: [crash(outage)] }),
  defineBug("trees-without-deletes", cassandraReplicasConverge, {
    workload: createWorkload({ put: 0.7, delete: 0.3 }),
    config: { hintedHandoff: false, repairInterval: seconds(1) },
    faults: [crash(outage)],
  }),
  ...lightweightTransactionBugs,
  defineBug("increments-read-the-disk", acknowledgedWritesSurvive, {
    workload: createWorkload({ update: 1 }, 1, 1_000),
  }),
  defineBug("index-rows-not-compared", noStaleRowsInQueries, {
    faults: [lossyNetwork],
    workload: openLoop({
      arrivals: poisson({ perSecond: 200 }),
      mix: { put: 0.5, query: 0.5 },
      reads: "strong",
      keys: uniformKeys({ keys: 20 }),
      attributes: [
        { name: "customer", values: prefixed({ prefix: "", keys: uniformKeys({ keys: 5 }) }) },
      ],
      queries: {
        wants: { kind: "all" },
        index: { name: "customer", by: "customer", reads: "QUORUM" },
      },
    }),
  }),
] satisfies BugCatalog;
