import test from "ava";
import { ms } from "../kernel/time.ts";
import { byPhase, faultWindow, runPingCluster, sent } from "./ping.test-helper.ts";
import { priorities } from "./priorities.ts";

const order = ["storage-c", "b", "storage-a"];

test("during the fault, each receiver waits longer than the previous one, and the last waits the full delay", (t) => {
  const run = runPingCluster([priorities({ order, delay: ms(8), ...faultWindow })]);
  const delays = (from: string, to: string) => {
    const { before, during, after } = byPhase(sent(run, from, to), ({ sentAt }) => sentAt);
    return [before, during, after].map((phase) => [
      ...new Set(phase.map(({ sentAt, now }) => now - sentAt)),
    ]);
  };
  t.deepEqual(delays("storage-a", "storage-c"), [[1_000], [1_000], [1_000]]);
  t.deepEqual(delays("storage-a", "storage-b")[1], [5_000]);
  t.deepEqual(delays("storage-b", "storage-a")[1], [9_000]);
  t.deepEqual(delays("storage-b", "storage-a-2"), [[1_000], [1_000], [1_000]]);
});

test("a place cannot appear twice in the order", (t) => {
  t.throws(() => priorities({ order: ["a", "b", "a"], ...faultWindow }), {
    instanceOf: RangeError,
    message: 'priorities: "order" lists a twice; expected each machine or zone only once.',
  });
});
