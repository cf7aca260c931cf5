/**
 * The catalog of injectable Dynamo bugs, each with the check that catches it and a scenario that
 * reproduces it.
 */

import { acknowledgedWritesSurvive } from "../../../properties/checks/histories/acknowledged-writes-survive.ts";
import { noStaleReads } from "../../../properties/checks/histories/no-stale-reads.ts";
import { progressDuringFaults } from "../../../properties/checks/histories/progress-during-faults.ts";
import { dynamoReplicasConverge } from "../../../properties/systems/dynamo/finals/dynamo-replicas-converge.ts";
import { dynamoRingMembershipConverges } from "../../../properties/systems/dynamo/finals/dynamo-ring-membership-converges.ts";
import { dynamoAcknowledgedVersionsSurvive } from "../../../properties/systems/dynamo/invariants/dynamo-acknowledged-versions-survive.ts";
import { dynamoSiblingsAreConcurrent } from "../../../properties/systems/dynamo/invariants/dynamo-siblings-are-concurrent.ts";
import { dynamoVectorClocksMatchContext } from "../../../properties/systems/dynamo/invariants/dynamo-vector-clocks-match-context.ts";
import { dynamoVersionIdsAreUnique } from "../../../properties/systems/dynamo/invariants/dynamo-version-ids-are-unique.ts";
import { dynamoWritesReachWDisks } from "../../../properties/systems/dynamo/invariants/dynamo-writes-reach-w-disks.ts";
import type { ScriptedRequest } from "../../../sim/client/request-log/written-log.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { scriptedWorkload } from "../../../sim/client/workload/scripted-workload.ts";
import { openLoop, type Workload } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { packetLoss } from "../../../sim/faults/packet-loss.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { slowDisk } from "../../../sim/faults/slow-disk.ts";
import { wipe } from "../../../sim/faults/wipe.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { bugs } from "../../../sim/systems/dynamo/bugs.ts";
import type { Config } from "../../../sim/systems/dynamo/settings.ts";
import { type BugCatalog, createBugDefiner } from "../../engine/bug-search/injected-bug.ts";
import { scenario } from "../../engine/scenario.ts";
import { dynamo } from "../../systems/dynamo.ts";

interface Reproduction {
  readonly faults?: readonly FaultSpec[];
  readonly config?: Partial<Config>;
  readonly workload?: Workload;
}

const defaultWorkload = openLoop({
  arrivals: poisson({ perSecond: 100 }),
  mix: { get: 0.5, put: 0.5 },
  reads: "strong",
  keys: uniformKeys({ keys: 40 }),
});

const createReproduction = ({ faults = [], config, workload = defaultWorkload }: Reproduction) =>
  scenario({
    name: "shows-a-bug-of-dynamo",
    question:
      "Does Dynamo keep acknowledged writes, and keep only concurrent versions as siblings?",
    source: "bugs.ts",
    topology: {
      zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 2 })),
      withinZone: constant(ms(0.2)),
      acrossZones: constant(ms(1)),
      // A connection would hide lost messages from the protocol.
      ...(faults.some(({ kind }) => kind === "packet-loss") && { transport: "datagrams" }),
    },
    workload,
    faults,
    duration: seconds(5),
    settle: seconds(3),
    seeds: { first: 1, count: 20 },
    cases: [{ system: dynamo(config), expect: [] }],
  });

const machine = "storage-a-1";

const putThenDelete = scriptedWorkload(
  Array.from({ length: 20 }, (_, index): readonly ScriptedRequest[] => {
    const item = { key: `key-${index + 1}`, condition: undefined, bytes: 100 };
    return [
      { at: seconds(1) + ms(10) * index, client: 0, call: { kind: "put", ...item } },
      { at: seconds(3) + ms(10) * index, client: 0, call: { kind: "delete", ...item } },
    ];
  }).flat(),
);

/** With one replica per key, a hinted copy is the only copy. */
const oneCopy: Partial<Config> = { replicationFactor: 1, readQuorumSize: 1, writeQuorumSize: 1 };

/** Runs background tasks often, so that the system settles within a second of the last fault. */
const fastBackgroundTasks: Partial<Config> = {
  antiEntropyInterval: ms(20),
  hintDeliveryInterval: ms(20),
  gossipInterval: ms(20),
  peerProbeInterval: ms(20),
};

const defineBug = createBugDefiner(bugs, createReproduction);

export default [
  defineBug("answer-before-the-copies", dynamoWritesReachWDisks, {}),
  defineBug("ancestors-kept", dynamoSiblingsAreConcurrent, {}),
  defineBug("hint-forgotten-when-sent", dynamoAcknowledgedVersionsSurvive, {
    faults: [
      crash({ machine, from: seconds(1), until: seconds(3) }),
      packetLoss({ share: 0.3, from: seconds(1), until: seconds(5) }),
    ],
    config: oneCopy,
  }),
  defineBug("old-name-after-a-wipe", acknowledgedWritesSurvive, {
    faults: [wipe({ machine, from: seconds(3), until: seconds(3.5) })],
  }),
  defineBug("stored-before-the-disk", dynamoWritesReachWDisks, {
    faults: [slowDisk({ machine, factor: 50, from: seconds(1), until: seconds(3) })],
    config: {
      writeQuorumSize: 3,
    },
  }),
  defineBug("count-starts-again", dynamoVersionIdsAreUnique, {
    faults: [crash({ machine, from: seconds(2), until: seconds(2.5) })],
  }),
  defineBug("context-ignored", dynamoVectorClocksMatchContext, {}),
  defineBug("context-widened", dynamoVectorClocksMatchContext, {}),
  defineBug("latest-sibling-kept", dynamoAcknowledgedVersionsSurvive, {}),
  // The deleting client has seen the version that it deletes, and one machine is down at that
  // time.
  defineBug("deletes-leave-nothing", acknowledgedWritesSurvive, {
    faults: [crash({ machine, from: seconds(2), until: seconds(4) })],
    workload: putThenDelete,
  }),
  defineBug("hints-forgotten-in-a-crash", dynamoAcknowledgedVersionsSurvive, {
    faults: [
      crash({ machine, from: seconds(1), until: seconds(4) }),
      crash({ machine: "storage-b-1", from: seconds(3), until: seconds(3.5) }),
    ],
    config: oneCopy,
  }),
  defineBug("one-answer-is-enough", noStaleReads, {
    faults: [packetLoss({ share: 0.3, from: seconds(1), until: seconds(5) })],
    config: {
      sloppyQuorum: false,
    },
  }),
  defineBug("half-of-the-tree", dynamoReplicasConverge, {
    faults: [wipe({ machine, from: seconds(3), until: seconds(3.5) })],
    config: {
      ...fastBackgroundTasks,
      readRepair: false,
    },
  }),
  defineBug("gossip-taken-as-told", dynamoRingMembershipConverges, {
    config: {
      ...fastBackgroundTasks,
      replicationFactor: 2,
      joiningNodes: 1,
      joinAfter: seconds(2),
    },
  }),
  defineBug("write-waits-for-all-replicas", progressDuringFaults, {
    faults: [crash({ machine, from: ms(200), until: ms(4_800) })],
    config: { peerProbeInterval: ms(100), hintDeliveryInterval: ms(100) },
  }),
] satisfies BugCatalog;
