import test from "ava";
import { bridge } from "./bridge.ts";
import { faultWindow, lostByPhase, runPingCluster, sent } from "./ping.test-helper.ts";

test("the two sides cannot reach each other, and both can reach the bridge", (t) => {
  const run = runPingCluster([bridge({ sides: [["a"], ["b"]], bridge: "c", ...faultWindow })]);
  t.deepEqual(lostByPhase(sent(run, "storage-a", "storage-b")), [0, 150, 0]);
  t.deepEqual(lostByPhase(sent(run, "storage-b", "storage-a-2")), [0, 150, 0]);
  t.deepEqual(lostByPhase(sent(run, "storage-a", "storage-c")), [0, 0, 0]);
  t.deepEqual(lostByPhase(sent(run, "storage-c", "storage-b")), [0, 0, 0]);
});

test("one machine can be the bridge while the rest of its zone is partitioned", (t) => {
  const run = runPingCluster([
    bridge({ sides: [["a"], ["b", "c"]], bridge: "storage-a-2", ...faultWindow }),
  ]);
  t.deepEqual(lostByPhase(sent(run, "storage-a", "storage-b")), [0, 150, 0]);
  t.deepEqual(lostByPhase(sent(run, "storage-a", "storage-a-2")), [0, 0, 0]);
  t.deepEqual(lostByPhase(sent(run, "storage-a-2", "storage-c")), [0, 0, 0]);
});

test("a bridge that is also on a side is rejected", (t) => {
  t.throws(() => bridge({ sides: [["a"], ["b"]], bridge: "b", ...faultWindow }), {
    instanceOf: RangeError,
    message:
      'bridge: "b" is listed twice; expected each machine or zone on only one side, or as the bridge.',
  });
});
