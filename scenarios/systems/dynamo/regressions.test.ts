import test from "ava";
import { clockOffset } from "../../../sim/faults/clock-offset.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import { duplication } from "../../../sim/faults/duplication.ts";
import { packetLoss } from "../../../sim/faults/packet-loss.ts";
import { pause } from "../../../sim/faults/pause.ts";
import { wipe } from "../../../sim/faults/wipe.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import type { Config } from "../../../sim/systems/dynamo/settings.ts";
import {
  between,
  createTopology,
  createWorkload,
  findCheck,
  listFailures,
  runExplicit,
} from "../../engine/fuzz/explicit-run.test-helper.ts";
import { dynamo } from "../dynamo.ts";
import { runWithHistory } from "../history-run.test-helper.ts";

const quick: Partial<Config> = {
  gossipInterval: ms(30),
  peerProbeInterval: ms(100),
  hintDeliveryInterval: ms(100),
};
const workload = createWorkload({ get: 1, put: 2 });
const topology = createTopology(2, 2, 2);

test("two machines that join at once both stay on the ring", (t) => {
  const result = runExplicit({
    system: dynamo({ ...quick, joiningNodes: 2, joinAfter: ms(500) }),
    topology,
    workload,
    faults: [pause({ machine: "storage-c-2", ...between(490, 800) })],
  });
  t.like(findCheck(result, "dynamo-ring-membership-converges"), { verdict: "holds" });
});

for (const [how, transport, extra] of [
  ["forwarded twice", "connections", []],
  ["duplicated", "datagrams", [duplication({ share: 0.5, ...between(0, 2_000) })]],
] as const) {
  test(`a write that is ${how} is never both rejected and stored [check]`, (t) => {
    const result = runExplicit({
      system: dynamo({ ...quick, sloppyQuorum: false }),
      topology: { ...topology, transport },
      workload: createWorkload({ put: 1 }, {}, 200),
      faults: [packetLoss({ share: 0.35, ...between(0, 2_000) }), ...extra],
    });
    t.like(findCheck(result, "dynamo-rejections-are-justified"), { verdict: "holds" });
  });
}

for (const machine of ["storage-a-1", "load-balancer-a"]) {
  for (const [order, partition] of [
    ["before", between(0, 800)],
    ["after", between(850, 2_000)],
  ] as const) {
    test(`a duplicate that outlasts a restart of ${machine} stores no rejected write, with a partition ${order} it`, (t) => {
      const { result, operations } = runWithHistory({
        system: dynamo({ ...quick, sloppyQuorum: false, coordinatorTimeout: ms(100) }),
        topology: { ...createTopology(1, 1, 1), transport: "datagrams" },
        workload: createWorkload({ put: 1 }),
        faults: [
          duplication({ share: 1, delay: ms(900), ...between(400, 790) }),
          networkPartition({ groups: [["a"], ["b", "c"]], ...partition }),
          crash({ machine, ...between(800, 810) }),
        ],
      });
      t.like(findCheck(result, "dynamo-rejections-are-justified"), { verdict: "holds" });
      const errors = operations.filter(({ error }) => error === "too-few-replicas");
      t.deepEqual([...new Set(errors.map(({ outcome }) => outcome))], ["info"]);
    });
  }
}

test("writes are checked again after W disks were wiped", (t) => {
  const faults = ["a", "b", "c"].map((zone) =>
    wipe({ machine: `storage-${zone}-1`, ...between(100, 110) }),
  );
  t.deepEqual(listFailures(runExplicit({ system: dynamo(), workload, faults })), []);
  const buggy = runExplicit({
    system: dynamo({ bugs: ["latest-sibling-kept"] }),
    workload,
    faults,
  });
  t.like(findCheck(buggy, "dynamo-acknowledged-versions-survive"), { verdict: "broken" });
});

test("a coordinator whose writes lose by timestamp still persists their version counters", (t) => {
  const result = runExplicit({
    system: dynamo({ conflictResolution: "last-writer-wins" }),
    workload: createWorkload({ put: 1 }),
    faults: [clockOffset({ machine: "storage-a-1", by: seconds(5), ...between(0, 2_000) })],
  });
  t.like(findCheck(result, "dynamo-version-ids-are-unique"), {
    verdict: "holds",
    checked: result.measures.acknowledged!.value,
  });
});
