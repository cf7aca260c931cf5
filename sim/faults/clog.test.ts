import test from "ava";
import { us } from "../kernel/time.ts";
import { clog } from "./clog.ts";
import { byPhase, faultWindow, runPingCluster, sent } from "./ping.test-helper.ts";
import { reordering } from "./reordering.ts";

/** True if a message sent at `left` arrives at `now`, given the link's 1 ms delay. */
const isAt = (now: number, left: number): boolean => now === left + 1_000;

test("a clogged link holds all messages until the end, loses none, and preserves their order", (t) => {
  const run = runPingCluster([clog({ between: [["a"], ["b"]], ...faultWindow })]);
  const messages = sent(run, "storage-a", "storage-b");
  const { before, during, after } = byPhase(messages, ({ sentAt }) => sentAt);
  t.true(before.every(({ sentAt, now }) => isAt(now, sentAt)));
  t.true(during.every(({ now }) => isAt(now, faultWindow.until)));
  t.true(after.every(({ sentAt, now }) => isAt(now, sentAt)));

  const counts = messages.map(({ message }) => (message as unknown as { count: number }).count);
  t.is(during.length, 150);
  t.deepEqual(
    counts,
    counts.map((_, index) => index + 1),
  );
  t.is(run.simulation.world.traffic().dropped, 0);
});

test("other links are not clogged", (t) => {
  const run = runPingCluster([clog({ between: [["a"], ["b"]], ...faultWindow })]);
  const messages = sent(run, "storage-a", "storage-c");
  t.true(messages.every(({ sentAt, now }) => isAt(now, sentAt)));
});

test("a message sent during two overlapping clogs waits for the later end", (t) => {
  const second = clog({ from: us(501_500), until: us(701_500) });
  const run = runPingCluster([clog(faultWindow), second]);
  const { during } = byPhase(sent(run, "storage-a", "storage-b"), ({ sentAt }) => sentAt);
  const first = during.filter(({ sentAt }) => sentAt < second.from);
  const both = during.filter(({ sentAt }) => sentAt >= second.from);
  t.true(first.every(({ now }) => isAt(now, faultWindow.until)));
  t.true(both.every(({ now }) => isAt(now, second.until)));
  t.is(first.length + both.length, 150);
});

test("a clog and a reordering together lose nothing", (t) => {
  const run = runPingCluster([clog(faultWindow), reordering(faultWindow)]);
  const { sent: count, delivered, dropped, inFlight } = run.simulation.world.traffic();
  t.is(dropped, 0);
  t.is(count, delivered + inFlight);
});
