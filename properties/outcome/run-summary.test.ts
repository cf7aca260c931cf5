import { testRule } from "../metrics/rule-table.test-helper.ts";
import type { RunResult } from "../results/run-result.ts";
import {
  capacity,
  createCase,
  createRun,
  evidence,
  fromRun,
  losing,
  stale,
  subject,
} from "./cases.test-helper.ts";
import {
  describeLesson,
  describeSimulatedSystems,
  listAnswerNotes,
  summarizeAnswer,
  summarizeRuns,
} from "./run-summary.ts";

const lesson = { ...subject(), explanation: "The explanation.", cause: "The cause." };
const lossy = losing({ missing: 2 });
const changes = [{ name: "rate", text: "doubled" }];

testRule("a lesson adds a serious problem that its answer omits", fromRun(describeLesson), [
  [[{}], subject(), undefined],
  [[{}], { explanation: "Why." }, undefined],
  [[{}], lesson, ["The sentence.", "The cause."]],
  [[lossy], lesson, ["The sentence.", "The cause.", "Also: 2 writes lost."]],
  [[lossy, {}], lesson, ["The sentence.", "The cause.", 'In the case "A": 2 writes lost.']],
]);

testRule(
  "the notes of an answer have its changes and a lack of capacity",
  fromRun((run) => [summarizeAnswer(run), ...listAnswerNotes(run)].join(" | ")),
  [
    [[{}], lesson, "The sentence. The cause."],
    [[{ ...lossy, ...stale(0.1) }], {}, "2 writes lost."],
    [[lossy], { cause: "The cause.", explanation: "Why." }, "Why. 2 writes lost."],
    [[lossy], subject(), "Sync was slower; 2 writes lost."],
    [[lossy], { changes }, /\| Rate: doubled. \| Your options apply to every case/],
    [[lossy], { changes, controls: [] }, "2 writes lost. | Rate: doubled."],
    [[lossy], capacity(true, { caseName: "A" }), "2 writes lost."],
    [[lossy], capacity(false, { caseName: "A", sentence: "No. Why." }), "2 writes lost. | Why."],
    [[{}], capacity(false, { sentence: "No. Why." }), "No. Why."],
  ],
);

testRule(
  "a system that every run has is the subject of the title",
  (runs: string[][]) =>
    describeSimulatedSystems(
      runs.map((systems) => createRun(systems.map((system) => ({ result: { system } })))),
    ),
  [
    [[["x", "y"]], "A simulation of x and y"],
    [[["x"], ["y"]], "A simulation of x and y"],
    [[["x", "y"], ["y"]], "A simulation of y, compared with x"],
  ],
);
const skipping = {
  cases: [
    createCase({
      result: {
        evidence: evidence({ unchecked: [{ name: "x", label: "X", reason: "it is idle" }] }),
      },
    }),
  ],
};

testRule(
  "several runs have the worst of their verdicts",
  (runs: Partial<RunResult>[]) =>
    Object.values(summarizeRuns(runs.map((each) => createRun([{}], each)))).join(": "),
  [
    [[lesson, lesson], "holds: Every case behaved as its scenario expects."],
    [[lesson, {}], "holds: No check failed unexpectedly in 2 scenarios."],
    [[{}, { verdict: "unknown", ...skipping }], "unknown: demo: The sentence."],
    [
      [{ verdict: "unknown" }, { verdict: "broken", scenario: "next" }],
      "broken: demo: The sentence. next: The sentence.",
    ],
    [[skipping], /scenario. demo: The expectation "X" was not checked, because it is idle.$/],
  ],
);
