import test from "ava";
import { runScript } from "../../../engine/step-scripts/run-script.test-helper.ts";
import { formatScript, parseScript } from "../../../engine/step-scripts/script.test-helper.ts";
import { replicas } from "./replicas.test-helper.ts";

const run = (...blocks: string[]): string =>
  formatScript(runScript(parseScript(["group a b c leader=a", ...blocks].join("\n\n")), replicas));

const refuses = (message: RegExp) => ({ instanceOf: Error, message });

test("a block without output prints ok", (t) => {
  t.is(run("silent tick 1s"), "group a b c leader=a\n----\nok\n\nsilent tick 1s\n----\nok\n");
});

test("an error in a script is reported with its line and what was expected", (t) => {
  t.throws(() => run("dleiver a"), refuses(/^line 3, "dleiver a": unknown command "dleiver"/));
  t.throws(() => run("disk x"), refuses(/unknown replica "x": expected one of a, b, c$/));
  t.throws(
    () => run("deliver a b c"),
    refuses(/expected one replica name \(receiver\) or two \(sender and receiver\), got "a b c"$/),
  );
  t.throws(() => run("tick soon"), refuses(/invalid duration "soon"/));
  t.throws(() => run("put a r1 k"), refuses(/"k": expected an item such as k=v1$/));
  t.throws(() => run("put a r1 k=v maybe"), refuses(/expected a condition such as if absent$/));
  t.throws(() => run("get a 1 k strong"), refuses(/"1": expected an ID such as r1$/));
  t.throws(() => run("get a r1 k now"), refuses(/"now": expected strong or eventual$/));
  t.throws(() => run("again r1"), refuses(/cannot resend r1: it has not been sent/));
  t.throws(
    () => run("restart a b"),
    refuses(/too many arguments: expected a line such as "restart a"$/),
  );
  t.throws(
    () => run("timer b detect 2s"),
    refuses(/"2s": expected "at" and a time, such as "at 1200ms"$/),
  );
  t.throws(
    () => run("crash a torn"),
    refuses(/cannot tear a write: no disk write is in progress$/),
  );
  t.throws(() => run("group a b"), refuses(/a script can set up only one group$/));
});

test("a timer cannot fire early or in the past", (t) => {
  t.regex(run("timer b detect at 1200ms"), /b {2}timer detect fires at 1200 ms/);
  t.throws(
    () => run("timer b detect at 999ms"),
    refuses(/cannot fire at 999 ms: expected 1000 ms/),
  );
});

test("a machine that is down does nothing and loses the messages in flight to it", (t) => {
  const text = run("silent put a r1 k=v1", "crash b", "silent restart b", "deliver b");
  t.regex(text, /a -> b {2}append record 2 r1 k=v1 .*: lost/);
  t.regex(text, /deliver b\n----\nno message to b\n/);
  t.throws(() => run("crash b", "disk b"), refuses(/b is down: restart it first$/));
  t.throws(() => run("restart b"), refuses(/b is up: crash it first$/));
});

test("a crash keeps the given number of unflushed records and may tear the next", (t) => {
  const written = ["silent put a r1 k=v1", "silent put a r2 k=v2"];
  t.regex(run(...written, "crash a keep=1"), /a {2}keeps record 2 .*\na {2}loses record 3/);
  t.regex(run(...written, "crash a torn"), /a {2}tears record 2 .*\na {2}loses record 3/);
  t.throws(() => run(...written, "crash a keep=3"), refuses(/keep 3 records: expected at most 2$/));
  t.throws(() => run(...written, "crash a keep=2 torn"), refuses(/expected at most 1$/));
});

test("settling some replicas does not affect the others", (t) => {
  const text = run("silent put a r1 k=v1", "silent settle a b", "deliver c", "state a");
  t.regex(text, /a -> c {2}append record 2 r1 k=v1/);
  t.regex(text, /a {2}log: .*; committed 2, on disk 2/);
});

test("a group without a leader has not served any request", (t) => {
  const text = formatScript(runScript(parseScript("group a b c\nstate a"), replicas));
  t.regex(text, /a {2}follower, promised none; items: none/);
});
