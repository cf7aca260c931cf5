import test from "ava";
import { longestOutage } from "../../../sim/client/outage.ts";
import { at, ms } from "../../../sim/kernel/time.ts";
import { runCheck } from "../../contracts/property.ts";
import { readSample } from "../samples/read-sample.test-helper.ts";
import { writesResume } from "./writes-resume.ts";

const historyOf = (...lines: string[]) => readSample(["# by hand", ...lines].join("\n")).history;

/** Returns [from, until] of the longest outage before `end`, in ms. */
function findOutage(lines: readonly string[], end: number, start = 0): readonly [number, number] {
  const { from, until, length } = longestOutage(historyOf(...lines), at(ms(start)), at(ms(end)));
  if (until - from !== length) throw new Error(`${from} to ${until} is not ${length} µs long`);
  return [from / 1_000, until / 1_000];
}

test("an outage ends with the next acknowledgment if writes wait until then", (t) => {
  const lines = [
    "client-1 put k=1 0..5 ok",
    "client-2 put k=2 5..50 info",
    "client-1 put k=3 45..60 ok",
    "client-1 put k=4 61..63 ok",
  ];
  t.deepEqual(findOutage(lines, 70), [5, 60]);
});

test("time without write attempts is not an outage", (t) => {
  const lines = ["client-1 put k=1 0..5 ok", "client-1 put k=2 1000..1007 ok"];
  t.deepEqual(findOutage(lines, 2_000), [1_000, 1_007]);
});

test("an outage begins with the first attempt if no write was pending", (t) => {
  const lines = [
    "client-1 put k=1 10..15 ok",
    "client-1 put k=2 100..150 info",
    "client-1 put k=3 160..170 ok",
  ];
  t.deepEqual(findOutage(lines, 200), [100, 150]);
});

test("an outage that never ends lasts until the end of the interval", (t) => {
  t.deepEqual(
    findOutage(["client-1 put k=1 10..", "client-2 put k=2 20..30"].map(info), 500),
    [10, 500],
  );
});

test("reads and final reads neither start nor end an outage", (t) => {
  const lines = [
    "client-1 put k=1 0..2 ok",
    "client-1 put k=2 3..90 info",
    "client-2 get k -> 1 30..31 ok",
    "audit put k=4 40..41 ok",
    "client-1 put k=3 91..95 ok",
  ];
  t.deepEqual(findOutage(lines, 100), [3, 90]);
});

test("only the requested interval counts, including writes pending at its start", (t) => {
  const lines = ["client-1 put k=1 0..100 ok", "client-1 put k=2 101..110 ok"];
  t.deepEqual(findOutage(lines, 200), [0, 100]);
  t.deepEqual(findOutage(lines, 200, 80), [80, 100]);
  t.deepEqual(findOutage(lines, 30, 10), [10, 30]);
});

test("without writes there is no outage", (t) => {
  t.deepEqual(findOutage(["client-1 get k -> nothing 0..5 ok"], 100), [0, 0]);
});

const afterFault = [
  "client-1 put k=1 0..5 ok",
  "client-1 put k=2 10..90 info",
  "client-1 put k=3 90..130 ok",
  "client-1 put k=4 131..133 ok",
];

test("the check holds if writes are acknowledged again in time", (t) => {
  const property = writesResume({ after: ms(20), within: ms(110) });
  const { verdict, checked } = runCheck(property, historyOf(...afterFault));
  t.is(verdict, "holds");
  t.is(checked, 2);
});

test("the check fails if writes resume too late, and reports the wait and its start", (t) => {
  const property = writesResume({ after: ms(20), within: ms(109) });
  const finding = runCheck(property, historyOf(...afterFault));
  t.is(finding.verdict, "broken");
  t.is(finding.at, at(ms(20)));
  t.is(finding.reason, "the longest write outage was 110 ms, starting at 0.02 s");
});

test("the verdict is unknown if no client tries to write", (t) => {
  const property = writesResume({ after: ms(500), within: ms(1) });
  const { verdict, checked } = runCheck(property, historyOf(...afterFault));
  t.is(verdict, "unknown");
  t.is(checked, 0);
});

function info(line: string): string {
  return `${line} info`;
}
