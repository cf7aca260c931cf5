import test from "ava";
import { networkPartition } from "./cut.ts";
import { faultWindow, lostByPhase, runPingCluster, sent } from "./ping.test-helper.ts";

const none = [0, 0, 0];
const all = [0, 150, 0];

test("a partition drops messages that cross it in either direction, and no others", (t) => {
  const run = runPingCluster([networkPartition({ groups: [["a"], ["b", "c"]], ...faultWindow })]);
  t.deepEqual(lostByPhase(sent(run, "storage-a", "storage-b")), all);
  t.deepEqual(lostByPhase(sent(run, "storage-b", "storage-a")), all);
  t.deepEqual(lostByPhase(sent(run, "storage-c", "storage-a-2")), all);
  t.deepEqual(lostByPhase(sent(run, "storage-b", "storage-c")), none);
  t.deepEqual(lostByPhase(sent(run, "storage-a", "storage-a-2")), none);
});

test("three groups cannot reach each other", (t) => {
  const run = runPingCluster([networkPartition({ groups: [["a"], ["b"], ["c"]], ...faultWindow })]);
  t.deepEqual(lostByPhase(sent(run, "storage-a", "storage-b")), all);
  t.deepEqual(lostByPhase(sent(run, "storage-b", "storage-c")), all);
  t.deepEqual(lostByPhase(sent(run, "storage-c", "storage-a")), all);
});

test("a zone in no group can reach all groups", (t) => {
  const run = runPingCluster([networkPartition({ groups: [["a"], ["b"]], ...faultWindow })]);
  t.deepEqual(lostByPhase(sent(run, "storage-a", "storage-c")), none);
  t.deepEqual(lostByPhase(sent(run, "storage-c", "storage-b")), none);
});

test("a machine listed by name overrides the group of its zone", (t) => {
  const run = runPingCluster([
    networkPartition({ groups: [["storage-a"], ["a", "b", "c"]], ...faultWindow }),
  ]);
  t.deepEqual(lostByPhase(sent(run, "storage-a", "storage-a-2")), all);
  t.deepEqual(lostByPhase(sent(run, "storage-a-2", "storage-b")), none);
});

test("a place in two groups is rejected", (t) => {
  t.throws(() => networkPartition({ groups: [["a"], ["a", "b"]], ...faultWindow }), {
    instanceOf: RangeError,
    message:
      'networkPartition: "groups" lists "a" twice; expected each machine or zone in only one group.',
  });
});

test("a partition with an unknown place fails when it starts", (t) => {
  const error = t.throws(() =>
    runPingCluster([networkPartition({ groups: [["a"], ["d"]], ...faultWindow })]),
  );
  t.regex(error?.message ?? "", /unknown machine "d"/);
});
