import { testRule } from "../metrics/rule-table.test-helper.ts";
import { lowerFirst, type Problem, summarizeProblems } from "./findings.ts";

const slow: Problem = { tone: "degraded", text: "slow", aspect: "other" };
const lost: Problem = { tone: "bad", text: "lost", aspect: "loss", cause: "a crash" };

testRule(
  "a summary has the first problem's text and the worst tone",
  (problems: Problem[]) => summarizeProblems(problems),
  [
    [[], undefined],
    [[slow, slow], { tone: "degraded", text: "Slow" }],
    [[slow, lost], { tone: "bad", text: "Slow", detail: "lost" }],
    [[lost, slow], { tone: "bad", text: "Lost", detail: "a crash; also slow" }],
  ],
);

testRule("an acronym keeps its capital letter", lowerFirst, [
  ["No reads", "no reads"],
  ["GSI lag", "GSI lag"],
  ["G2 cycle", "G2 cycle"],
]);
