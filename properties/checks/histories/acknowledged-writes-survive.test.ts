import test from "ava";
import { summarizeLostWrites } from "../../history-analysis/durability.ts";
import { readSample } from "../samples/read-sample.test-helper.ts";
import { acknowledgedWritesSurvive } from "./acknowledged-writes-survive.ts";

const historyOf = (...lines: string[]) => readSample(["# by hand", ...lines].join("\n")).history;
const lostIn = (...lines: string[]) =>
  summarizeLostWrites(historyOf(...lines)).map(({ request }) => Number(request));

test("nothing is lost if the final read returns the last acknowledged write", (t) => {
  const history = historyOf(
    "client-1 put k=1 0..5 ok",
    "client-2 put k=2 6..9 ok",
    "audit get k -> 2 90..91 ok",
  );
  const { verdict, checked } = acknowledgedWritesSurvive.check(history);
  t.is(verdict, "holds");
  t.is(checked, 2);
});

test("a write acknowledged after every possible source of the final value is lost", (t) => {
  const finding = acknowledgedWritesSurvive.check(
    historyOf(
      "client-1 put k=1 0..5 ok",
      "client-2 put k=2 6..9 ok",
      "client-2 put k=3 10..12 ok",
      "audit get k -> 1 90..91 ok",
    ),
  );
  t.is(finding.verdict, "broken");
  t.is(finding.at, 9_000 as typeof finding.at);
  t.deepEqual(finding.operations, [2, 3]);
  t.regex(finding.reason, /^lost 2 of 3 acknowledged writes; the first was r2 to k/);
});

test("a write that follows a response within one microsecond can be lost", (t) => {
  const { operations } = historyOf(
    "client-1 put k=1 0..5 ok",
    "client-1 put k=2 5..9 ok",
    "audit get k -> 1 9..10 ok",
  );
  t.is(summarizeLostWrites({ operations }).length, 0);
  const ordered = operations.map((each) => ({ ...each, invokedTick: 1 }));
  t.like(summarizeLostWrites({ operations: ordered }), [{ request: 2 }]);
});

test("either of two concurrent writes may be the final value", (t) => {
  const writes = ["client-1 put k=1 0..9 ok", "client-2 put k=2 1..8 ok"];
  t.deepEqual(lostIn(...writes, "audit get k -> 1 90..91 ok"), []);
  t.deepEqual(lostIn(...writes, "audit get k -> 2 90..91 ok"), []);
  t.deepEqual(lostIn(...writes, "audit get k -> nothing 90..91 ok"), [1, 2]);
});

test("a timed-out write may overwrite later writes", (t) => {
  const later = ["client-2 put k=2 10..12 ok", "audit get k -> 1 90..91 ok"];
  t.deepEqual(lostIn("client-1 put k=1 0..5 info", ...later), []);
  t.deepEqual(lostIn("client-1 put k=1 0..5 ok", ...later), [2]);
});

test("a rejected write cannot explain the final value and is not counted as lost", (t) => {
  const refused = "client-2 put k=2 6..7 fail";
  t.deepEqual(lostIn("client-1 put k=1 0..5 ok", refused, "audit get k -> 2 90..91 ok"), [1]);
  t.deepEqual(lostIn("client-1 put k=1 0..5 ok", refused, "audit get k -> 1 90..91 ok"), []);
});

test("a delete explains an absent item, and is lost if the item reappears", (t) => {
  const writes = ["client-1 put k=1 0..5 ok", "client-2 delete k 6..9 ok"];
  t.deepEqual(lostIn(...writes, "audit get k -> nothing 90..91 ok"), []);
  t.deepEqual(lostIn(...writes, "audit get k -> 1 90..91 ok"), [2]);
});

test("a counter includes all acknowledged increments and may include timed-out ones", (t) => {
  const adds = [
    "client-1 add 5 to k -> 5 0..1 ok",
    "client-1 add 2 to k 2..3 info",
    "client-1 add 1 to k -> 8 4..5 ok",
  ];
  t.deepEqual(lostIn(...adds, "audit get k -> 8 90..91 ok"), []);
  t.deepEqual(lostIn(...adds, "audit get k -> 6 90..91 ok"), []);
  t.deepEqual(lostIn(...adds, "audit get k -> 5 90..91 ok"), [3]);
  t.deepEqual(lostIn(...adds, "audit get k -> nothing 90..91 ok"), [1, 3]);
});

test("one large missing increment counts as one lost write", (t) => {
  const adds = ["client-1 add 1 to k -> 1 0..1 ok", "client-1 add 5 to k -> 6 2..3 ok"];
  t.deepEqual(lostIn(...adds, "audit get k -> 1 90..91 ok"), [2]);
});

test("an addition after a put must be in the final value, unless the two overlap", (t) => {
  const add = "client-2 add 5 to k -> 5 2..3 ok";
  t.deepEqual(lostIn("client-1 put k=0 0..1 ok", add, "audit get k -> 0 90..91 ok"), [2]);
  t.deepEqual(lostIn("client-1 put k=0 0..1 ok", add, "audit get k -> 5 90..91 ok"), []);
  t.deepEqual(lostIn("client-1 put k=0 0..4 ok", add, "audit get k -> 0 90..91 ok"), []);
  t.deepEqual(lostIn("client-1 put k=0 0.. info", add, "audit get k -> 0 90..91 ok"), []);
});

test("a lost subtraction is found", (t) => {
  const writes = ["client-1 put k=9 0..1 ok", "client-1 add -2 to k -> 7 2..3 ok"];
  t.deepEqual(lostIn(...writes, "audit get k -> 9 90..91 ok"), [2]);
  t.deepEqual(lostIn(...writes, "audit get k -> 7 90..91 ok"), []);
});

test("the final read need not reflect a write that was unacknowledged when it began", (t) => {
  const before = "client-1 put k=1 0..5 ok";
  const audit = "audit get k -> 1 90..91 ok";
  t.deepEqual(lostIn(before, "client-2 put k=2 89..95 ok", audit), []);
  t.deepEqual(lostIn(before, audit, "client-2 put k=2 92..95 ok"), []);
  t.deepEqual(lostIn("client-1 put k=2 6..9 ok", audit, "client-2 put k=1 92..95 ok"), [1]);
});

test("keys without a successful final read are not checked", (t) => {
  const { verdict, checked } = acknowledgedWritesSurvive.check(
    historyOf(
      "client-1 put a=1 0..5 ok",
      "client-1 get a -> nothing 6..7 ok",
      "client-1 put b=1 8..9 ok",
      "audit get b 90..91 info",
    ),
  );
  t.is(verdict, "unknown");
  t.is(checked, 0);
});

test("the reason names no particular increment, because a sum does not show which is lost", (t) => {
  const adds = ["client-1 add 1 to k -> 1 0..1 ok", "client-1 add 1 to k -> 1 2..3 ok"];
  t.is(
    acknowledgedWritesSurvive.check(historyOf(...adds, "audit get k -> 1 90..91 ok")).reason,
    "lost 1 of 2 acknowledged writes; the final value of k lacks updates, but does not show which ones",
  );
});
