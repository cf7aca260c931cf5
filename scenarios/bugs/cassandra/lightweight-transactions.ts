/** Injectable bugs in Cassandra's lightweight transactions (Paxos). */

import { acknowledgedWritesSurvive } from "../../../properties/checks/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { serialReadsResolveTimedOutWrites } from "../../../properties/systems/cassandra/histories/serial-reads-resolve-timed-out-writes.ts";
import { cassandraLwtsSeeEarlierCommits } from "../../../properties/systems/cassandra/invariants/cassandra-lwts-see-earlier-commits.ts";
import { cassandraPromisesAreKept } from "../../../properties/systems/cassandra/invariants/cassandra-promises-are-kept.ts";
import type { ScriptedRequest } from "../../../sim/client/request-log/written-log.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import type { Mix } from "../../../sim/client/workload/mix.ts";
import { scriptedWorkload } from "../../../sim/client/workload/scripted-workload.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { duplication } from "../../../sim/faults/duplication.ts";
import { packetLoss } from "../../../sim/faults/packet-loss.ts";
import { reordering } from "../../../sim/faults/reordering.ts";
import { slowLink } from "../../../sim/faults/slow-link.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import type { InjectedBug } from "../../engine/bug-search/injected-bug.ts";
import { defineBug, lossyNetwork, storageNodes } from "./reproduction.ts";

/** Creates a workload of conditional writes and SERIAL reads. */
const createSerialWorkload = (mix: Partial<Mix>, keys = 4) =>
  openLoop({
    arrivals: poisson({ perSecond: 200 }),
    mix,
    reads: "SERIAL",
    keys: uniformKeys({ keys }),
    retries: false,
  });

/** Each key is written conditionally and then deleted unconditionally one second later. */
const writtenAndDeleted = Array.from({ length: 10 }, (_, index): readonly ScriptedRequest[] => {
  const write = { key: `key-${index}`, bytes: 100 } as const;
  return [
    { at: seconds(1), client: 0, call: { kind: "put", ...write, condition: { kind: "absent" } } },
    { at: seconds(2), client: 0, call: { kind: "delete", ...write, condition: undefined } },
  ];
}).flat();

/** Delays the proposals of node a to the other nodes. */
const slowLinkOptions = {
  delay: ms(50),
  jitter: ms(10),
  between: [["storage-a-1"], ["storage-b-1", "storage-c-1"]],
} as const;

const repeatedCrashes = (machine: string) =>
  Array.from({ length: 8 }, (_, index) =>
    crash({ machine, from: ms(500 * (index + 1)), until: ms(500 * (index + 1) + 10) }),
  );

export const lightweightTransactionBugs: readonly InjectedBug[] = [
  defineBug("promise-forgotten-in-a-crash", cassandraPromisesAreKept, {
    workload: createSerialWorkload({ get: 0.5, conditionalIncrement: 0.5 }),
    // In Paxos v2, a read needs only the promise phase.
    config: { paxosVariant: "v2", casContentionTimeout: seconds(1) },
    faults: [
      slowLink({ ...slowLinkOptions, from: seconds(0.5), until: seconds(5) }),
      ...repeatedCrashes("storage-b-1"),
    ],
  }),
  defineBug("accepts-below-its-promise", cassandraPromisesAreKept, {
    workload: createSerialWorkload({ conditionalIncrement: 1 }),
  }),
  defineBug("agreed-by-too-few", cassandraLwtsSeeEarlierCommits, {
    workload: createSerialWorkload({ conditionalIncrement: 1 }),
  }),
  defineBug("half-done-left-alone", cassandraLwtsSeeEarlierCommits, {
    workload: createSerialWorkload({ conditionalIncrement: 1 }),
    faults: [lossyNetwork],
  }),
  defineBug("commit-not-repeated", cassandraLwtsSeeEarlierCommits, {
    workload: createSerialWorkload({ conditionalIncrement: 1 }),
    faults: [lossyNetwork],
  }),
  defineBug("promises-not-handed-over", cassandraLwtsSeeEarlierCommits, {
    workload: createSerialWorkload({ putIfAbsent: 1 }, 300),
    // With one replica, the joining node becomes the only owner of its ranges.
    config: {
      replicationFactor: 1,
      joiningNodes: 1,
      joinAfter: seconds(2),
      ringDelay: seconds(1),
      hintedHandoff: false,
    },
    faults: [
      packetLoss({
        share: 0.4,
        between: [storageNodes, storageNodes],
        from: ms(0),
        until: seconds(2),
      }),
    ],
  }),
  defineBug("old-transactions-remembered", acknowledgedWritesSurvive, {
    workload: scriptedWorkload(writtenAndDeleted),
    config: { paxosVariant: "v2", strongReadLevel: "SERIAL", gcGrace: seconds(1) },
  }),
  defineBug("serial-read-settles-nothing", serialReadsResolveTimedOutWrites, {
    workload: createSerialWorkload({ get: 0.5, conditionalPut: 0.5 }),
    faults: [lossyNetwork],
  }),
  defineBug("agreed-write-stamped-by-the-clock", linearizable, {
    workload: createSerialWorkload({ conditionalIncrement: 1 }),
    config: { clockError: ms(50) },
  }),
  defineBug("no-duplicate-filter", linearizable, {
    workload: createSerialWorkload({ get: 0.2, conditionalPut: 0.8 }, 20),
    faults: [
      duplication({ share: 0.5, from: ms(0), until: seconds(5) }),
      reordering({ share: 0.3, delay: ms(40), from: ms(0), until: seconds(5) }),
    ],
  }),
];
