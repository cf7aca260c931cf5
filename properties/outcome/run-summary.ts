/** The sentences of an overview, which covers several runs. */

import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import { getExplanation, isNo } from "../results/capacity-result.ts";
import type { RunResult } from "../results/run-result.ts";
import { isLesson } from "./expectations.ts";
import { capitalize, hasFigure } from "./findings.ts";
import { describeOutcome, formatDetail, formatHeadline, opensWithCapacity } from "./outcome.ts";
import { describeUncheckedInRun } from "./unchecked-expectations.ts";

/** Returns the scenario's own answer, its reason, and any serious problem that they omit. */
export function describeLesson(run: RunResult): readonly string[] | undefined {
  if (!isLesson(run) || run.explanation === undefined) return undefined;
  const outcome = describeOutcome(run);
  const detail =
    outcome.detail && `${outcome.detailCaseLabel ? "" : "Also: "}${formatDetail(outcome)}.`;
  return [run.sentence, run.cause, detail].filter((text): text is string => Boolean(text));
}

/** Returns the outcome as a sentence, if the scenario's own answer lacks its first figure. */
export function describeOmittedOutcome(run: RunResult): string | undefined {
  if (run.explanation === undefined || opensWithCapacity(run)) return undefined;
  const { label } = describeOutcome(run);
  const [figure] = /(?<![\w.,=:-])\d+([.,]\d+)*/.exec(label) ?? [];
  return figure === undefined || hasFigure(run.explanation, figure) ? undefined : `${label}.`;
}

/** Returns the scenario's own answer, in which an omitted outcome precedes the cause. */
export function describeOwnAnswer(run: RunResult): string | undefined {
  const { explanation, cause = "" } = run;
  const result = explanation?.slice(0, explanation.length - cause.length).trim();
  return result && [result, describeOmittedOutcome(run), cause].filter(Boolean).join(" ");
}

/** Returns the answer that the terminal prints above a brief scorecard. */
export function summarizeAnswer(run: RunResult): string {
  const { subject, explanation } = run;
  if (opensWithCapacity(run)) return run.capacity!.sentence;
  const outcome = describeOutcome(run);
  // The rows show the details of an outcome, but a file's own answer and another case's loss stay.
  const { detail: _, ...brief } = outcome;
  const headline = `${formatHeadline(subject || outcome.detailCaseLabel ? outcome : brief)}.`;
  const sentences =
    describeLesson(run) ??
    (explanation && !subject ? [explanation, headline] : [headline, explanation]);
  return sentences.filter(Boolean).join(" ");
}

/** Lists the user's changes and the lack of capacity, which qualify that answer. */
export function listAnswerNotes(run: RunResult): readonly string[] {
  const { capacity, controls, changes = [] } = run;
  return [
    ...changes.map(({ name, text }) => `${capitalize(name)}: ${text}.`),
    // The labels of a file with controls follow the values that ran.
    changes.length > 0 &&
      !controls &&
      "Your options apply to every case, so a case may not match its name.",
    capacity && !opensWithCapacity(run) && isNo(capacity) && getExplanation(capacity),
  ].filter((text) => typeof text === "string");
}

/** Returns a title. A system that every run has is the subject, and the others are compared with it. */
export function describeSimulatedSystems(runs: readonly RunResult[]): string {
  const byRun = runs.map(({ setup, cases }) => setup?.systems ?? cases.map(({ system }) => system));
  const systems = [...new Set(byRun.flat())];
  const shared = systems.filter((name) => byRun.every((each) => each.includes(name)));
  const others = systems.filter((name) => !shared.includes(name));
  const subject =
    shared.length > 0 && others.length > 0
      ? `${joinWithAnd(shared)}, compared with ${joinWithAnd(others)}`
      : joinWithAnd(systems);
  return `A simulation of ${subject}`;
}

/** Returns the worst verdict of the runs, and a sentence that explains it. */
export function summarizeRuns(runs: readonly RunResult[]) {
  const verdict = (["broken", "unknown"] as const).find((it) =>
    runs.some((run) => run.verdict === it),
  );
  const failures = runs
    .filter((run) => run.verdict !== "holds")
    .map((run) => `${run.scenario}: ${run.sentence}`);
  const success = runs.every(isLesson)
    ? "Every case behaved as its scenario expects."
    : `No check failed unexpectedly in ${countOf(runs.length, "scenario")}.`;
  // The sentence of a failure already names them.
  const unchecked = runs.map(({ scenario, verdict, cases }) => {
    const text = verdict === "holds" ? describeUncheckedInRun(cases) : "";
    return text && ` ${scenario}:${text}`;
  });
  return {
    verdict: verdict ?? "holds",
    sentence: (failures.join(" ") || success) + unchecked.join(""),
  } as const;
}
