import test from "ava";
import { testRule } from "../metrics/rule-table.test-helper.ts";
import type { UncheckedExpectation } from "../results/verdict.ts";
import { check, evidence, fromCases } from "./cases.test-helper.ts";
import {
  describeUnchecked,
  describeUncheckedInRun,
  UncheckedTotals,
} from "./unchecked-expectations.ts";

const skip = (fields: Partial<UncheckedExpectation> = {}) => ({
  name: "x",
  label: "X",
  reason: "it is idle",
  ...fields,
});

type Run = [values: string, checks: string[], ...unchecked: UncheckedExpectation[]];

function summarize(...runs: Run[]) {
  const totals = new UncheckedTotals();
  for (const [values, checks, ...unchecked] of runs) totals.add("s", values, { checks, unchecked });
  return totals.summarize();
}

const describe = (...runs: Run[]) =>
  describeUnchecked(summarize(...runs).map(({ expectation }) => expectation));

test("expectations with one reason share a sentence", (t) => {
  t.is(
    describeUnchecked([
      skip(),
      skip(),
      skip({ label: "Y" }),
      skip({ label: "Z", reason: "it is late" }),
    ]),
    ' The expectations "X" and "Y" were not checked, because it is idle. The expectation "Z" was not checked, because it is late.',
  );
});

test("another seed can decide an expectation, but another case or value cannot", (t) => {
  t.is(describe(["", [], skip()], ["", ["x"]]), "");
  t.regex(describe(["", ["x"], skip({ scope: "two" })]), /"X" was not checked for two, because/);
  t.regex(describe(["w=1", [], skip()], ["w=2", ["x"]]), /"X" was not checked for w=1, because/);
});

test("an omitted case is named only if no run had it", (t) => {
  const [one, two] = ["one", "two"].map((scope) => skip({ scope, isOmitted: true }));
  t.is(describe(["", [], one!], ["", [], two!]), "");
  t.regex(describe(["", ["x"], one!], ["", ["x"], one!]), /checked for one/);
});

test("empty runs count once per run, in any order, and only if the check never ran", (t) => {
  const empty = (scope: string) => skip({ scope, needsEvidence: true });
  const runs: Run[] = [
    ["w=1", [], skip({ scope: "a", reason: "a disk was wiped" }), empty("b")],
    ["w=1", [], empty("a"), empty("b")],
    ["w=2", [], empty("a"), empty("b")],
  ];
  t.deepEqual(summarize(...runs), [{ expectation: skip({ needsEvidence: true }), emptyRuns: 3 }]);
  t.deepEqual(summarize(...runs.toReversed()), summarize(...runs));
  t.true(summarize(...runs, ["w=3", ["x"]]).every(({ emptyRuns }) => emptyRuns === 0));
});

const skipping = (entry = skip()) => ({ result: { evidence: evidence({ unchecked: [entry] }) } });

testRule("a case is named only if another one ran the check", fromCases(describeUncheckedInRun), [
  [[skipping(), { checks: [check("y")] }], /not checked, because/],
  [[skipping(), { checks: [check("x"), check("y")] }], /not checked for "A", because/],
  [[{ ...skipping(), checks: [check("x")] }], /not checked, because/],
  [[skipping(skip({ isOmitted: true, scope: "MySQL" })), {}], /not checked for MySQL, because/],
]);

testRule("many seeds keep the first reason in order", (runs: Run[]) => describe(...runs), [
  [
    [
      ["", [], skip({ reason: "b" })],
      ["", [], skip({ reason: "a" })],
      ["", [], skip({ reason: "c" })],
    ],
    /because a.$/,
  ],
  [[["", [], skip({ scope: "A" })]], /not checked, because/],
  [
    [
      ["w=2", ["x"], skip({ scope: "A" })],
      ["w=1", ["x"], skip({ scope: "A" })],
    ],
    /for A with w=1 and A with w=2,/,
  ],
]);

test("another scenario does not decide an expectation", (t) => {
  const totals = new UncheckedTotals();
  totals.add("one", "w=1", { checks: [], unchecked: [skip()] });
  totals.add("two", "w=1", { checks: ["x"] });
  t.deepEqual(totals.summarize(), [{ expectation: skip({ scope: "one" }), emptyRuns: 0 }]);
});

testRule(
  "a lack of evidence takes precedence over other reasons",
  (runs: Run[]) => describe(...runs),
  [
    [
      [
        ["", [], skip({ reason: "a" })],
        ["", [], skip({ reason: "b", needsEvidence: true })],
      ],
      /because b.$/,
    ],
  ],
);
