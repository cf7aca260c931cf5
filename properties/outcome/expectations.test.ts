import { testRule } from "../metrics/rule-table.test-helper.ts";
import type { PropertyResult } from "../results/run-result.ts";
import type { Verdict } from "../results/verdict.ts";
import {
  allowed,
  check,
  fromRun,
  losing,
  predicted,
  stale,
  subject,
  violated,
  withBug,
} from "./cases.test-helper.ts";
import { describeCheckStatus, describeVerdict, explainVerdict, isLesson } from "./expectations.ts";

testRule("a verdict mentions predictions only if the author made some", fromRun(describeVerdict), [
  [[{}], { verdict: "broken" }, "Unexpected failure"],
  [[{}], { verdict: "unknown" }, "Unknown"],
  [
    [{}, { checks: [check("x"), check("p99", { kind: "figure" })] }],
    {},
    "As the scenario predicts",
  ],
  [[{ checks: [check("serves-requests", { kind: "figure" })] }], {}, "No check failed"],
  [[{}, { checks: [check("x"), check("y", allowed)] }], {}, "No guaranteed check failed"],
]);

testRule("a lesson has its own answer and met its expectations", fromRun(isLesson), [
  [[], subject(), true],
  [[], {}, false],
  [[], { ...subject(), verdict: "broken" }, false],
]);
const lossy = losing({ missing: 2 });

testRule("a verdict that holds explains a bad outcome", fromRun(explainVerdict), [
  [[lossy], { verdict: "broken" }, "The sentence."],
  [[{}], { checkSummary: "All passed." }, "All passed."],
  [[lossy], {}, "No check failed. The database allows this outcome under these conditions."],
  [[{ ...lossy, ...stale(0.1) }], {}, /under these conditions/],
  [[{ ...lossy, ...withBug }], {}, "No check failed. The run has a deliberate bug."],
  [[{}, { ...lossy, ...withBug }], {}, /The case "B" has a deliberate bug/],
  [
    [{}, { checks: [violated("loss", predicted)] }],
    subject({ cases: [1] }),
    /as configured in the control case "B"/,
  ],
  [[{ checks: [violated("loss", allowed)] }], {}, /allows this outcome, because w is 1/],
  [[{}, { failsCapacity: "later" }], { lead: { cases: [1] } }, /do not cover capacity/],
]);

const marked = (verdict: Verdict, text: string, rank: number) => ({
  symbol: verdict,
  color: verdict,
  text,
  rank,
});

testRule(
  "results that need attention rank first",
  (rest: Partial<PropertyResult>) => describeCheckStatus(check("x", rest), true),
  [
    [{ verdict: "broken" }, marked("broken", "broken", 0)],
    [{ verdict: "unknown" }, marked("unknown", "unknown", 1)],
    [{ expected: "broken" }, marked("unknown", "did not fail", 1)],
    [allowed, marked("broken", "allowed", 2)],
    [predicted, marked("broken", "as predicted", 2)],
    [
      { ...predicted, kind: "figure" },
      { text: "as predicted", rank: 2 },
    ],
    [{ kind: "figure" }, { text: "as predicted", rank: 3 }],
    [{ kind: "sometimes" }, { text: "reached", rank: 3 }],
    [{ notGuaranteed: "r is 1" }, { text: "none seen", rank: 3 }],
    [
      { notGuaranteed: "r is 1", upperLimit: 2 },
      { text: "met", rank: 3 },
    ],
    [{}, marked("holds", "holds", 3)],
  ],
);
