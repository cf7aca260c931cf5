/** A history holds only if the checker examined something that could have failed. */

import test from "ava";
import { checkText, type HistoryCheckOptions } from "./check-text.ts";

/** Checks calls that completed one after another, each given as "F VALUE". */
function check(
  calls: readonly string[],
  options: HistoryCheckOptions = {},
  types = ["invoke", "ok"],
) {
  const events = calls.flatMap((call, process) =>
    types.map(
      (type) => `{:process ${process} :type :${type} :f :${call.replace(" ", " :value ")}}`,
    ),
  );
  return checkText(events.join("\n"), options)[0]!.outcome;
}

for (const [name, calls, reason] of [
  ["only reads of nil", ["read nil"], /no operation/],
  ["only writes", ["write 1", "write 2"], /no read result/],
  ["a counter that is never read", ["add 1", "read nil"], /no read result/],
  ["a queue that is never read", ["enqueue 1"], /no read result/],
  ["a read of nil after a write", ["write 1", "read 1", "read nil"], /lost write/],
  ["a read of nil after a keyed write", ["write [5 1]", "read [5 nil]"], /lost write/],
  ["transactions that never read", ["txn [[:w :x 1]]"], /no committed transaction read/],
  ["a read of an unwritten value", ["txn [[:w :x 1]]", "txn [[:r :x 7]]"], /unwritten-read/],
  [
    "a value appended twice",
    ["txn [[:append :x 1]]", "txn [[:append :x 1]]", "txn [[:r :x []]]"],
    /duplicate-writes/,
  ],
] as const) {
  test(`a history with ${name} is unknown`, (t) => {
    const { verdict, sentence } = check(calls);
    t.is(verdict, "unknown");
    t.regex(sentence, reason);
  });
}

test("a read of nil before the first write holds", (t) => {
  t.is(check(["read nil", "write 1", "read 1"]).verdict, "holds");
});

test("strict serializability is unknown without invocation times", (t) => {
  const calls = ["txn [[:w :x 1]]", "txn [[:r :x nil]]"];
  t.is(check(calls, { level: "strict-serializable" }, ["ok"]).verdict, "unknown");
  t.is(check(calls, { level: "serializable" }, ["ok"]).verdict, "holds");
});

test("an empty file in Quorate's own format is unknown", (t) => {
  t.is(check([], { format: "quorate" }).verdict, "unknown");
});

test("many mild anomalies do not hide a severe one of the same name", (t) => {
  const mild = ["txn [[:w :x 1]]", ...Array<string>(12).fill("txn [[:r :x nil] [:r :x 1]]")];
  const level = "read-committed";
  t.is(check(mild, { level }).verdict, "holds");
  t.is(check([...mild, "txn [[:w :y 1] [:r :y nil]]"], { level }).verdict, "broken");
});

test("levels stronger than the requested one get only a short search [slow]", (t) => {
  // A long fork that only the search for an order finds, after enough transactions to make that costly.
  const filler = Array.from({ length: 1_500 }, (_, key) => `txn [[:w ${key} 1]]`);
  const writes = [
    "txn [[:w :x 1] [:w :y 1] [:w :z 1]]",
    "txn [[:r :z 1] [:w :x 2]]",
    "txn [[:r :z 1] [:w :y 2]]",
  ];
  const calls = [
    ...filler,
    ...filler.map((call) => call.replace(":w", ":r")),
    ...writes,
    "txn [[:r :x 2] [:r :y 1]]",
    "txn [[:r :x 1] [:r :y 2]]",
  ];
  t.like(check(calls, { level: "read-committed" }, ["ok"]), {
    verdict: "holds",
    levels: { "snapshot-isolation": "unknown" },
  });
  t.is(check(calls, { level: "snapshot-isolation" }, ["ok"]).verdict, "broken");
});
