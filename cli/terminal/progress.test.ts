import { execFileSync } from "node:child_process";
import test from "ava";
import { trackCalls, trackItems } from "../../sim/kernel/activity.ts";
import { createTestCli } from "../commands.test-helper.ts";
import { memoryIo } from "../memory-io.test-helper.ts";
import { withProgress } from "./progress.ts";
import { ProgressText } from "./progress-text.ts";

function start(step: number, terminal = true) {
  let time = 0;
  const given = memoryIo({ directory: "/", terminal, now: () => new Date((time += step)) });
  const progress = withProgress(given);
  progress.start();
  return { ...progress, read: () => given.written.err.replaceAll("\r\u001b[K", "|") };
}

test("a progress line overwrites itself and is erased at the end", (t) => {
  const { io, stop, read } = start(150);
  io.showProgress!("one");
  io.showProgress!("two\u001b[2J");
  stop();
  io.showProgress!("late");
  t.is(read(), "|0:00 one|0:00 two[2J|");
});

test("output erases the progress line, which never erases output", (t) => {
  const { io, stop, read } = start(100);
  for (const text of ["half", " a line\n", ""]) {
    io.showProgress!("one");
    io.showProgress!("two");
    io.err.write(text);
  }
  stop();
  t.is(read(), "|0:00 one|0:00 two|half a line\n|0:00 two|");
});

test("a progress line is redrawn at most ten times per second", (t) => {
  const { io, stop, read } = start(30);
  for (let call = 1; call <= 10; call += 1) io.showProgress!(`${call}`);
  stop();
  t.is(read(), "|0:00 4|0:00 8|");
});

test("no progress is written to a pipe", (t) => {
  const { io, stop, read } = start(500, false);
  io.showProgress?.("half");
  stop();
  t.is(read(), "");
});

function startHour() {
  const text = new ProgressText(0);
  text.add({ thread: 1, activity: { caseName: "dynamodb", phase: "workload", until: 3_600e6 } }, 0);
  const reach = (seconds: number, at: number) =>
    text.add({ thread: 1, position: { virtualTime: seconds * 1e6, events: at / 100, at } }, at);
  return { text, reach };
}

test("the remaining time follows the recent speed", (t) => {
  const { text, reach } = startHour();
  reach(0.001, 1_000);
  t.is(text.format(1_000, 79), "0:01 dynamodb: workload, 0.0 s of 3600.0 s, 10 events");
  reach(0.5, 2_000);
  t.is(text.format(2_000, 79), "0:02 dynamodb: workload, 0.5 s of 3600.0 s, 20 events, 2.0 h left");
  for (let step = 1; step <= 600; step += 1) reach(step, 2_000 + 100 * step);
  t.is(text.format(62_000, 40), "1:02 dynamodb: workload, 5 min left");
  t.is(text.format(62_000, 8), "1:02 wor");
});

test("the remaining time ignores the boot, and ends at the event limit", (t) => {
  const { text, reach } = startHour();
  reach(0, 0);
  reach(1, 9_000);
  t.notRegex(text.format(9_000, 79), /left/);
  text.add(
    { thread: 1, position: { virtualTime: 2e6, events: 100, maxEvents: 130, at: 10_000 } },
    10_000,
  );
  t.regex(text.format(10_000, 79), / 3 s left/);
});

test("a loop shows its remaining time until it ends, and is unchanged without a listener", (t) => {
  const items = [1, 2, 3, 4];
  t.is(trackItems("reading", items), items);
  t.is(trackCalls("mapping", items, Math.abs), Math.abs);
  const { stop, read } = start(500);
  for (const item of trackItems("reading", items)) if (item === 2) break;
  t.deepEqual(items.map(trackCalls("mapping", items, Math.abs)), items);
  stop();
  t.regex(read(), /reading, 25%, 3 s left.{6}working.+mapping, 75%, 1 s left.{6}working/);
});

test("the line follows the thread that has been busy longest, even if it reports nothing", (t) => {
  const { text } = startHour();
  text.add({ thread: 0, title: "0 of 2 runs" }, 0);
  text.add({ thread: 2, activity: { phase: "settling" } }, 1);
  text.add({ thread: 1, activity: { phase: "recording" } }, 2);
  t.is(text.format(100, 79), "0:00 0 of 2 runs");
  t.is(text.format(9_000, 79), "0:09 0 of 2 runs, recording");
  text.add({ thread: 1, activity: undefined }, 9_000);
  t.is(text.format(10_000, 79), "0:10 0 of 2 runs, settling");
});

test("the built program draws the line while its main thread is busy [slow]", (t) => {
  const program = `
    import { openSync, readFileSync } from "node:fs";
    import { withProgress } from "${new URL("../../dist/cli/terminal/progress.js", import.meta.url)}";
    const err = { isTerminal: true, descriptor: openSync("screen", "w"), write() {} };
    const { io, start, stop } = withProgress({ out: err, err, now: () => new Date() });
    start();
    io.showProgress("busy");
    while (!/busy.+busy/s.test(readFileSync("screen", "utf8")));
    stop();`;
  const options = { cwd: createTestCli(t).directory, timeout: 60_000 };
  t.notThrows(() =>
    execFileSync(process.execPath, ["--input-type=module", "-e", program], options),
  );
});
