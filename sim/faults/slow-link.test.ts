import test from "ava";
import { ms } from "../kernel/time.ts";
import { byPhase, faultWindow, runPingCluster, sent } from "./ping.test-helper.ts";
import { slowLink } from "./slow-link.ts";

test("during the fault, messages take longer by the delay plus or minus the jitter", (t) => {
  const run = runPingCluster([slowLink(faultWindow)]);
  const messages = sent(run, "storage-a", "storage-b");
  const { before, during, after } = byPhase(messages, ({ sentAt }) => sentAt);
  t.true(before.every(({ sentAt, now }) => now === sentAt + 1_000));
  const added = during.map(({ sentAt, now }) => now - sentAt - 1_000);
  t.true(Math.min(...added) >= 40_000 && Math.max(...added) <= 60_000);
  t.true(Math.max(...added) - Math.min(...added) > 10_000);
  const last = after.at(-1)!;
  t.is(last.now - last.sentAt, 1_000);
});

test("a slow link preserves message order", (t) => {
  const run = runPingCluster([slowLink({ delay: ms(30), jitter: ms(30), ...faultWindow })]);
  const times = sent(run, "storage-a", "storage-b").map(({ sentAt }) => sentAt as number);
  t.deepEqual(
    times,
    times.slice().sort((one, other) => one - other),
  );
});

test("a delay without jitter is exact and affects only the chosen links", (t) => {
  const options = { delay: ms(7), jitter: ms(0), between: [["a"], ["storage-b"]] } as const;
  const run = runPingCluster([slowLink({ ...options, ...faultWindow })]);
  const slow = byPhase(sent(run, "storage-b", "storage-a"), ({ sentAt }) => sentAt).during;
  t.true(slow.every(({ sentAt, now }) => now === sentAt + 8_000));
  t.true(sent(run, "storage-b", "storage-c").every(({ sentAt, now }) => now === sentAt + 1_000));
});

test("two delays on the same link add up", (t) => {
  const one = slowLink({ delay: ms(7), jitter: ms(0), ...faultWindow });
  const { during } = byPhase(
    sent(runPingCluster([one, one]), "storage-a", "storage-b"),
    ({ sentAt }) => sentAt,
  );
  t.true(during.every(({ sentAt, now }) => now === sentAt + 15_000));
});

test("a jitter that exceeds the delay is rejected", (t) => {
  t.throws(() => slowLink({ delay: ms(5), jitter: ms(6), ...faultWindow }), {
    instanceOf: RangeError,
    message: 'slow-link: "jitter" is 6 ms; expected at most "delay", which is 5 ms.',
  });
});
