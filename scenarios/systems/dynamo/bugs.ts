/** Bugs of Dynamo. */

import { dynamoReplicasConverge } from "../../../properties/dynamo/finals/dynamo-replicas-converge.ts";
import { dynamoRingIsKnown } from "../../../properties/dynamo/finals/dynamo-ring-is-known.ts";
import { dynamoKeepsAcknowledged } from "../../../properties/dynamo/invariants/dynamo-keeps-acknowledged.ts";
import { dynamoNamesVersionsOnce } from "../../../properties/dynamo/invariants/dynamo-names-versions-once.ts";
import { dynamoSiblingsAreConcurrent } from "../../../properties/dynamo/invariants/dynamo-siblings-are-concurrent.ts";
import { dynamoWritesDescendFromWhatWasRead } from "../../../properties/dynamo/invariants/dynamo-writes-descend-from-what-was-read.ts";
import { dynamoWritesReachWDisks } from "../../../properties/dynamo/invariants/dynamo-writes-reach-w-disks.ts";
import { writtenWorkload } from "../../../properties/generators/workloads.ts";
import { acknowledgedWritesSurvive } from "../../../properties/histories/acknowledged-writes-survive.ts";
import { noStaleReads } from "../../../properties/histories/no-stale-reads.ts";
import type { WrittenRequest } from "../../../sim/client/request-log/written-log.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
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
import type { BugCatalogue } from "../../engine/bug-search/injected-bug.ts";
import { type Scenario, scenario } from "../../engine/scenario.ts";
import { dynamo } from "../dynamo.ts";

const shopping = (
  faults: readonly FaultSpec[],
  config: Partial<Config> = {},
  workload: Workload = openLoop({
    arrivals: poisson({ perSecond: 100 }),
    mix: { get: 0.5, put: 0.5 },
    keys: uniformKeys({ keys: 40 }),
  }),
): Scenario =>
  scenario({
    name: "shows-a-bug-of-dynamo",
    question: "Does Dynamo keep what it acknowledged, and only versions written side by side?",
    source: "bugs.ts",
    claims: [],
    topology: {
      zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 2 })),
      withinZone: constant(ms(0.2)),
      acrossZones: constant(ms(1)),
    },
    workload,
    faults,
    duration: seconds(5),
    settle: seconds(3),
    seeds: { first: 1, count: 20 },
    cases: [{ system: dynamo(config), expect: [] }],
  });

const machine = "storage-a-1";

const putThenDelete = writtenWorkload(
  Array.from({ length: 20 }, (_, index): readonly WrittenRequest[] => {
    const item = { key: `key-${index + 1}`, condition: undefined, bytes: 100 };
    return [
      { at: seconds(1) + ms(10) * index, client: 0, call: { kind: "put", ...item } },
      { at: seconds(3) + ms(10) * index, client: 0, call: { kind: "delete", ...item } },
    ];
  }).flat(),
);

/** With one copy of each key, the one that was kept for another machine is the only one. */
const oneCopy: Partial<Config> = { copies: 1, reads: 1, writes: 1 };

/** What machines do now and then they do often: a second after the last fault all is at rest. */
const busy: Partial<Config> = {
  compareEvery: ms(20),
  handOffEvery: ms(20),
  gossipEvery: ms(20),
  probeEvery: ms(20),
};

export default [
  {
    name: "answer-before-the-copies",
    statement: bugs["answer-before-the-copies"].mistake,
    caughtBy: dynamoWritesReachWDisks,
    reproduction: () => shopping([]),
  },
  {
    name: "ancestors-kept",
    statement: bugs["ancestors-kept"].mistake,
    caughtBy: dynamoSiblingsAreConcurrent,
    reproduction: () => shopping([]),
  },
  {
    name: "hint-forgotten-when-sent",
    statement: bugs["hint-forgotten-when-sent"].mistake,
    caughtBy: dynamoKeepsAcknowledged,
    reproduction: () =>
      shopping(
        [
          crash({ machine, from: seconds(1), until: seconds(3) }),
          packetLoss({ share: 0.3, from: seconds(1), until: seconds(5) }),
        ],
        oneCopy,
      ),
  },
  {
    name: "old-name-after-a-wipe",
    statement: bugs["old-name-after-a-wipe"].mistake,
    caughtBy: acknowledgedWritesSurvive,
    reproduction: () => shopping([wipe({ machine, from: seconds(3), until: seconds(3.5) })]),
  },
  {
    name: "stored-before-the-disk",
    statement: bugs["stored-before-the-disk"].mistake,
    caughtBy: dynamoWritesReachWDisks,
    reproduction: () =>
      shopping([slowDisk({ machine, factor: 50, from: seconds(1), until: seconds(3) })], {
        writes: 3,
      }),
  },
  {
    name: "count-starts-again",
    statement: bugs["count-starts-again"].mistake,
    caughtBy: dynamoNamesVersionsOnce,
    reproduction: () => shopping([crash({ machine, from: seconds(2), until: seconds(2.5) })]),
  },
  {
    name: "context-ignored",
    statement: bugs["context-ignored"].mistake,
    caughtBy: dynamoWritesDescendFromWhatWasRead,
    reproduction: () => shopping([]),
  },
  {
    name: "context-widened",
    statement: bugs["context-widened"].mistake,
    caughtBy: dynamoWritesDescendFromWhatWasRead,
    reproduction: () => shopping([]),
  },
  {
    name: "latest-sibling-kept",
    statement: bugs["latest-sibling-kept"].mistake,
    caughtBy: dynamoKeepsAcknowledged,
    reproduction: () => shopping([]),
  },
  {
    name: "deletes-leave-nothing",
    statement: bugs["deletes-leave-nothing"].mistake,
    caughtBy: acknowledgedWritesSurvive,
    // Who deletes has seen what it deletes; one machine is away then.
    reproduction: () =>
      shopping([crash({ machine, from: seconds(2), until: seconds(4) })], {}, putThenDelete),
  },
  {
    name: "hints-forgotten-in-a-crash",
    statement: bugs["hints-forgotten-in-a-crash"].mistake,
    caughtBy: dynamoKeepsAcknowledged,
    reproduction: () =>
      shopping(
        [
          crash({ machine, from: seconds(1), until: seconds(4) }),
          crash({ machine: "storage-b-1", from: seconds(3), until: seconds(3.5) }),
        ],
        oneCopy,
      ),
  },
  {
    name: "one-answer-is-enough",
    statement: bugs["one-answer-is-enough"].mistake,
    caughtBy: noStaleReads,
    reproduction: () =>
      shopping([packetLoss({ share: 0.3, from: seconds(1), until: seconds(5) })], {
        sloppyQuorum: false,
      }),
  },
  {
    name: "half-of-the-tree",
    statement: bugs["half-of-the-tree"].mistake,
    caughtBy: dynamoReplicasConverge,
    reproduction: () =>
      shopping([wipe({ machine, from: seconds(3), until: seconds(3.5) })], {
        ...busy,
        readRepair: false,
      }),
  },
  {
    name: "gossip-taken-as-told",
    statement: bugs["gossip-taken-as-told"].mistake,
    caughtBy: dynamoRingIsKnown,
    reproduction: () => shopping([], { ...busy, copies: 2, joining: 1, joinAfter: seconds(2) }),
  },
] satisfies BugCatalogue;
