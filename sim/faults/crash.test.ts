import test from "ava";
import { us } from "../kernel/time.ts";
import { crash } from "./crash.ts";
import {
  byPhase,
  faultWindow,
  lostByPhase,
  noted,
  runPingCluster,
  sent,
} from "./ping.test-helper.ts";

test("a crashed machine sends and receives nothing until it restarts", (t) => {
  const run = runPingCluster([crash({ machine: "storage-a", ...faultWindow })]);
  const { before, during, after } = byPhase(noted(run, "storage-a", "ticked"), ({ at }) => at);
  t.is(before.length, 150);
  t.is(during.length, 0);
  t.is(after[0]?.at, faultWindow.until + 2_000);
  t.deepEqual(lostByPhase(sent(run, "storage-b", "storage-a")), [0, 150, 0]);
});

test("a crashed machine restarts with its flushed records and possibly some unflushed ones", (t) => {
  const run = runPingCluster([crash({ machine: "storage-a", ...faultWindow })]);
  const [first, second, ...more] = noted(run, "storage-a", "started");
  t.deepEqual(first?.records, []);
  t.is(second?.at, faultWindow.until);
  t.is(more.length, 0);

  // A flush takes 5 ms and a record is written every 2 ms, so two were unflushed at the crash.
  const flushed = byPhase(noted(run, "storage-a", "flushed"), ({ at }) => at).before.length;
  t.is(flushed, 148);
  t.true([148, 149, 150].includes(second!.records.length));
});

test("with overlapping crashes, the machine restarts when the last one ends", (t) => {
  const longer = crash({ machine: "storage-a", from: us(400_500), until: us(700_500) });
  const run = runPingCluster([crash({ machine: "storage-a", ...faultWindow }), longer]);
  const starts = noted(run, "storage-a", "started").map(({ at }) => at);
  t.deepEqual(starts, [0, 700_500]);
});

test("a crash that ends before it starts is rejected", (t) => {
  const machine = "storage-a";
  t.throws(() => crash({ machine, from: us(20), until: us(10) }), {
    instanceOf: RangeError,
    message: 'crash: "until" is 10; expected at least "from", which is 20.',
  });
});
