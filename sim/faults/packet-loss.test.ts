import test from "ava";
import { packetLoss } from "./packet-loss.ts";
import { faultWindow, lostByPhase, runPingCluster, sent } from "./ping.test-helper.ts";
import { describeFault } from "./schedule.ts";

test("about the given fraction is lost during the fault, and nothing before or after", (t) => {
  const [before, during, after] = lostByPhase(runPingCluster([packetLoss(faultWindow)]).messages);
  t.deepEqual([before, after], [0, 0]);
  // 12 links with 150 messages: 360 on average, with a standard deviation of 17.
  t.true(during > 360 - 5 * 17 && during < 360 + 5 * 17, `${during} of 1800 lost`);
});

test("a fraction of 1 drops every message on the chosen links, in both directions", (t) => {
  const run = runPingCluster([packetLoss({ share: 1, between: [["a"], ["b"]], ...faultWindow })]);
  t.deepEqual(lostByPhase(sent(run, "storage-a", "storage-b")), [0, 150, 0]);
  t.deepEqual(lostByPhase(sent(run, "storage-b", "storage-a")), [0, 150, 0]);
  t.deepEqual(lostByPhase(sent(run, "storage-a", "storage-c")), [0, 0, 0]);
});

test("an invalid fraction is rejected", (t) => {
  t.throws(() => packetLoss({ share: 20, ...faultWindow }), {
    instanceOf: RangeError,
    message: 'packet-loss: "share" is 20; expected a fraction from 0 to 1, such as 0.2.',
  });
});

test("with a kind of message, only that kind is lost", (t) => {
  const countLost = (message: string) =>
    lostByPhase(runPingCluster([packetLoss({ share: 1, message, ...faultWindow })]).messages);
  t.deepEqual(countLost("count"), [0, 1800, 0]);
  t.deepEqual(countLost("append"), [0, 0, 0]);
  t.is(
    describeFault(
      packetLoss({ share: 1, message: "count", between: [["a"], ["b"]], ...faultWindow }),
    ),
    '100 % of "count" messages between a and b lost from 301.5 ms to 601.5 ms',
  );
});
