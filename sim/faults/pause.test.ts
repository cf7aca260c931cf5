import test from "ava";
import { us } from "../kernel/time.ts";
import { pause } from "./pause.ts";
import { byPhase, faultWindow, noted, runPingCluster, sent } from "./ping.test-helper.ts";

test("a paused machine does nothing and then resumes with its old state", (t) => {
  const run = runPingCluster([pause({ machine: "storage-a", ...faultWindow })]);
  const { during, after } = byPhase(noted(run, "storage-a", "ticked"), ({ at }) => at);
  t.is(during.length, 0);
  t.is(after[0]?.at, faultWindow.until);
  t.is(noted(run, "storage-a", "started").length, 1);

  const counts = sent(run, "storage-a", "storage-b").map(({ message }) => message);
  t.like(counts[149], { count: 150 });
  t.like(counts[150], { count: 151 });
});

test("the clock of a paused machine keeps running", (t) => {
  const run = runPingCluster([pause({ machine: "storage-a", ...faultWindow })]);
  const { after } = byPhase(noted(run, "storage-a", "ticked"), ({ at }) => at);
  t.is(after[0]?.clock, faultWindow.until);
});

test("messages to a paused machine are queued, not lost", (t) => {
  const run = runPingCluster([pause({ machine: "storage-a", ...faultWindow })]);
  const { during } = byPhase(sent(run, "storage-b", "storage-a"), ({ sentAt }) => sentAt);
  const waiting = during.filter(({ sentAt }) => sentAt + 1_000 < faultWindow.until);
  t.is(during.length, 150);
  t.deepEqual([...new Set(waiting.map(({ fate }) => fate))], ["delivered"]);
  t.deepEqual([...new Set(waiting.map(({ now }): number => now))], [faultWindow.until]);
});

test("with overlapping pauses, the machine resumes when the last one ends", (t) => {
  const longer = pause({ machine: "storage-a", from: us(400_500), until: us(700_500) });
  const run = runPingCluster([pause({ machine: "storage-a", ...faultWindow }), longer]);
  const { after } = byPhase(noted(run, "storage-a", "ticked"), ({ at }) => at);
  t.is(after[0]?.at, 700_500);
});
