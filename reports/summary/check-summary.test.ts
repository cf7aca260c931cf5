import test from "ava";
import { createResult, plainPaint } from "../../cli/commands/run/sample-result.test-helper.ts";
import { collapseSpaces } from "../../cli/commands/run/stored-run.test-helper.ts";
import { renderTable } from "../../cli/terminal/layout.ts";
import { countChecks } from "../../properties/outcome/check-counts.ts";
import type { CaseResult, PropertyResult } from "../../properties/results/run-result.ts";
import { simulate } from "../../scenarios/engine/testing/simulate.ts";
import { parseScenario } from "../../scenarios/scenario-file/scenario-file.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import { createSampleCheck } from "../test/sample/case.ts";
import { describeLateRecovery, formatReason, listFailedChecks } from "./check-summary.ts";

const createCheck = (name: string, rest: Partial<PropertyResult> = {}): PropertyResult =>
  createSampleCheck(name, "history", `The statement of ${name}.`, {
    reason: `the reason for ${name}`,
    ...rest,
  });

const passed = createCheck("passed");
const predicted = createCheck("predicted", { expected: "broken", verdict: "broken" });
const failed = createCheck("failed", { verdict: "broken" });
const undecided = createCheck("undecided", { verdict: "unknown" });
const survived = createCheck("survived", { expected: "broken" });

const render = (...cases: Partial<CaseResult>[]): string =>
  renderTable({ failedChecks: listFailedChecks(createResult(...cases)) }, plainPaint, 100);

test("the summary counts each check of each case once", (t) => {
  t.is(countChecks(createResult({ properties: [passed] })), "1 check passed, none skipped.");
  const cases = [
    { properties: [passed, predicted, undecided] },
    { properties: [passed, failed, survived] },
  ];
  t.regex(
    countChecks(createResult(...cases), true),
    /^2 checks passed, 1 failed as predicted \("predicted"\), 1 failed unexpectedly, 2 unknown,/,
  );
});

test("one line names the latest recovery", (t) => {
  const late = [createCheck("slow", { lateBy: 2e6 }), createCheck("slowest", { lateBy: 45e6 })];
  t.is(describeLateRecovery(createResult({ properties: [passed] })), undefined);
  t.regex(
    describeLateRecovery(createResult({ properties: [passed, ...late] }))!,
    /^Late recovery: "slowest" held 45\S*\ss later than estimated\.$/,
  );
});

test("skipped checks are counted by cause, except a durability check whose loss was measured", (t) => {
  const skipped = [
    { name: "acknowledged-writes-survive", cause: "not-guaranteed", reason: "" },
    { name: "linearizable", cause: "not-guaranteed", reason: "" },
    { name: "queries-are-correct", cause: "nothing-to-check", reason: "" },
  ];
  const summarize = (checked: number): string =>
    countChecks(
      createResult({
        evidence: { skipped } as unknown as NonNullable<CaseResult["evidence"]>,
        facts: { writes: { acknowledged: 10, checked, losses: [] } },
      }),
      true,
    );
  t.regex(summarize(9), /3 skipped \(2 not guaranteed here, 1 had nothing to check\)\./);
  t.regex(summarize(10), /2 skipped \(1 not guaranteed here, 1 had nothing to check\)\./);
});

test("only checks with an unexpected result are shown", (t) => {
  t.is(render({ properties: [passed, predicted] }), "");
  t.is(
    render({ properties: [passed, undecided, failed] }),
    "✖ Failed: failed\n  Expected: The statement of failed.\n  Found: the reason for failed\n",
  );
  t.regex(render({ properties: [survived] }), /Expected to fail, but passed: survived/);
});

test("one unknown check stands for all of its case, and names that case", (t) => {
  const text = render(
    { name: "first", properties: [passed] },
    { name: "second", properties: [undecided, { ...undecided, name: "another" }] },
  );
  t.regex(text, /Unknown: undecided, in the case "second"/);
  t.notRegex(text, /another|first/);
});

test("cases with the same finding share an entry", (t) => {
  const list = (...checks: PropertyResult[]) =>
    listFailedChecks(
      createResult(...checks.map((check, at) => ({ name: "abc"[at]!, properties: [check] }))),
    ).map(({ heading }) => heading);
  t.deepEqual(list(undecided, undecided), ["Unknown: undecided, in every case"]);
  t.deepEqual(list(failed, { ...failed, reason: "another" }, failed), [
    'Failed: failed, in the cases "a", "c"',
    'Failed: failed, in the case "b"',
  ]);
});

test("a reason has its time and its first four requests", (t) => {
  const check = { ...failed, at: 1_500_001 as SimTime, operations: [1, 2, 3, 4, 5, 6] };
  t.is(
    collapseSpaces(formatReason(check)),
    "at 1.500001 s: the reason for failed (r1, r2, r3, r4 and others)",
  );
});

test("a reason omits the ID of an initial value, and the time of a lost write's acknowledgment", (t) => {
  const name = "acknowledged-writes-survive";
  const check = { ...failed, name, at: 1 as SimTime, operations: [-4, 2] };
  t.is(formatReason(check), "the reason for failed (r2)");
});

test("a long recovery is not reported as a long history [slow]", async (t) => {
  const scenario = await parseScenario(`systems: [dynamo]
workload: { rate: 300/s, writes: 100%, keys: 5000 }
settings: { antiEntropyInterval: 60min }
faults: [{ at: 2s, wipe: follower, for: 500ms }]
duration: 3s`);
  const summary = countChecks(simulate(scenario, { seed: 2 }), true);
  t.regex(summary, /with a recovery that may take too long/);
  t.notRegex(summary, /history/);
});
