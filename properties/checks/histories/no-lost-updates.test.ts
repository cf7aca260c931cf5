import test from "ava";
import { countLostIncrements, countLostUpdates } from "../../history-analysis/lost-updates.ts";
import { readSample } from "../samples/read-sample.test-helper.ts";
import { noLostUpdates } from "./no-lost-updates.ts";

const historyOf = (...lines: string[]) => readSample(["# by hand", ...lines].join("\n")).history;
const evaluate = (...lines: string[]) => noLostUpdates.check(historyOf(...lines));

test("a counter that includes every acknowledged increment has lost none", (t) => {
  const finding = evaluate(
    "client-1 put counter-0=1 0..5 ok",
    "client-2 put counter-0=2 if equals 1 6..9 ok",
    "client-1 put counter-0=2 if equals 1 6..9 fail",
    "client-1 add 1 to counter-0 -> 3 12..14 ok",
    "audit get counter-0 -> 3 90..91 ok",
  );
  t.is(finding.verdict, "holds");
  t.is(finding.checked, 3);
});

test("two puts of the same number lose one increment", (t) => {
  const lines = [
    "client-1 put counter-0=1 0..5 ok",
    "client-2 put counter-0=2 6..9 ok",
    "client-1 put counter-0=2 6..9 ok",
    "audit get counter-0 -> 2 90..91 ok",
  ];
  const finding = evaluate(...lines);
  t.is(finding.verdict, "broken");
  t.is(finding.reason, "lost 1 of 3 acknowledged increments across 1 counter");
  t.is(countLostIncrements(historyOf(...lines)), 1);
});

test("an increment with an unknown outcome may or may not count", (t) => {
  const lines = ["client-1 put counter-0=1 0..5 ok", "client-2 put counter-0=2 6.. info"];
  t.is(evaluate(...lines, "audit get counter-0 -> 1 90..91 ok").verdict, "holds");
  t.is(evaluate(...lines, "audit get counter-0 -> 2 90..91 ok").verdict, "holds");
  const more = evaluate(...lines, "audit get counter-0 -> 3 90..91 ok");
  t.is(more.verdict, "broken");
  t.is(
    more.reason,
    "counter-0 is 3, which exceeds its increments (1 acknowledged and 1 with unknown outcome)",
  );
});

test("unknown outcomes on one counter do not offset a loss on another", (t) => {
  const finding = evaluate(
    "client-1 put counter-0=1 0..5 ok",
    "client-2 put counter-0=1 0..5 ok",
    "client-1 put counter-1=1 6.. info",
    "audit get counter-0 -> 1 90..91 ok",
    "audit get counter-1 -> 1 92..93 ok",
  );
  t.is(finding.verdict, "broken");
});

test("the verdict is unknown without final reads or without counters", (t) => {
  t.is(evaluate("client-1 put counter-0=1 0..5 ok").verdict, "unknown");
  t.is(evaluate("client-1 put k=1 0..5 ok", "audit get k -> 1 90..91 ok").verdict, "unknown");
  t.is(countLostIncrements(historyOf("client-1 put k=1 0..5 ok")), undefined);
});

test("increments can be lost before and after a delete, but not by it", (t) => {
  const count = (second: number, final: number) =>
    countLostIncrements(
      historyOf(
        "client-1 put counter-0=1 0..5 ok",
        `client-2 put counter-0=${second} 6..9 ok`,
        "client-1 delete counter-0 10..12 ok",
        "client-1 put counter-0=1 13..14 ok",
        "client-1 add 1 to counter-0 -> 2 15..16 ok",
        `audit get counter-0 -> ${final} 90..91 ok`,
      ),
    );
  t.deepEqual([count(2, 2), count(1, 2), count(1, 1)], [0, 1, 2]);
});

test("without the log, versions order the increments that overlap a delete", (t) => {
  const count = (deleteVersion: number, secondVersion: number) => {
    const history = historyOf(
      "client-1 put counter-0=1 0..9 ok at 1",
      `client-2 put counter-0=1 0..9 ok at ${secondVersion}`,
      `client-3 delete counter-0 0..9 ok at ${deleteVersion}`,
    );
    const operations = history.operations.map(({ position: _, ...operation }) => operation);
    return countLostUpdates({ ...history, operations });
  };
  t.deepEqual([count(3, 2), count(2, 3)], [1, 0]);
});

test("two puts of the same number lose an increment even if that counter has no final read", (t) => {
  const read = ["client-1 put counter-0=1 0..5 ok", "audit get counter-0 -> 1 90..91 ok"];
  const check = (second: number) =>
    evaluate(
      ...read,
      "client-1 put counter-1=1 6..9 ok",
      `client-2 put counter-1=${second} 10..12 ok`,
    );
  t.like(check(2), { verdict: "holds", checked: 1 });
  t.like(check(1), {
    verdict: "broken",
    reason: "clients overwrote 1 update that they had not read",
  });
});
