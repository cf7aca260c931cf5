/**
 * Describes the outcome of a run: the answer to the scenario's question, and what went wrong (its
 * problems). The headline is the capacity answer for a user's table, or else the scenario's own
 * answer (its subject), or else the label of the main case.
 */

import { countOf, dollarText } from "../../sim/parts/text/number-text.ts";
import { isControlRun } from "../facts/violated-checks.ts";
import type { CaseFacts } from "../results/case-facts.ts";
import { expectsFailure, getCaseLabel, selectLeadCases } from "../results/lead.ts";
import { getVerdictWithoutLimits } from "../results/limit-results.ts";
import type { Outcome, OutcomeTone } from "../results/outcome-result.ts";
import type { RunCapacity, RunResult, RunSubject } from "../results/run-result.ts";
import type { Verdict } from "../results/verdict.ts";
import { type CaseFindings, examineCase } from "./case-outcome.ts";
import { capitalize, formatProblem } from "./findings.ts";
import { describeCapacityFailure, unknownCapacity } from "./load-text.ts";

export type { CaseOutcome, Outcome, OutcomeEntry, OutcomeTone } from "../results/outcome-result.ts";
export { allowsCheckMark, describeCaseOutcome, findEarlyStop } from "./case-outcome.ts";

type Headline = Pick<Outcome, "label" | "tone" | "cause" | "detail" | "detailCaseLabel">;

/** Returns the capacity answer if it answers the scenario's question, as it does in `my-table`. */
export const findHeadlineAnswer = ({ capacity }: RunResult): RunCapacity | undefined =>
  capacity?.caseName === undefined ? capacity : undefined;

/** True if the outcome is that answer, because no check overrules it. */
export const opensWithCapacity = (result: RunResult): boolean =>
  findHeadlineAnswer(result) !== undefined && getVerdictWithoutLimits(result) === "holds";

/** Returns the outcome of each case, and a headline for the run. */
export function describeOutcome(result: RunResult): Outcome {
  return describeCases({ ...result, verdict: getVerdictWithoutLimits(result) });
}

function describeCases(result: RunResult): Outcome {
  const findings = result.cases.map(examineCase);
  const cases = findings.map(({ outcome }) => outcome);
  const { subject, verdict } = result;
  const capacity = findHeadlineAnswer(result);
  const isAboutTable = capacity !== undefined && verdict === "holds";
  const [index = 0] = isAboutTable ? [0] : selectLeadCases(result);
  const main = findings[index];
  if (main === undefined) return { label: "Result unknown", tone: "unknown", cases };
  // Only the determinism check can fail a run without failing any of its cases.
  if (verdict === "broken" && result.cases.every((each) => each.verdict !== "broken")) {
    return { label: "Not deterministic", tone: "bad", cases };
  }
  const isAboutSubject = subject !== undefined && !isAboutTable;
  const mainCase = result.cases[index]!;
  const mainLabel = cases.length > 1 ? getCaseLabel(result, mainCase) : undefined;
  let chosen: Headline = main.outcome;
  if (isAboutTable) chosen = labelCapacity(capacity, main, mainCase.facts);
  else if (isAboutSubject) chosen = labelSubject(subject, main, verdict, mainLabel, findings);
  const { label, tone, cause, detail, detailCaseLabel } = chosen;
  const headline = {
    label,
    tone,
    ...(cause && { cause }),
    ...(detail && { detail }),
    ...(detail && detailCaseLabel && { detailCaseLabel }),
  };
  if (cases.length === 1) return { ...headline, cases };
  let affectedIndex = -1;
  if (isAboutSubject) {
    if (verdict === "holds" && tone !== "bad") affectedIndex = findOmittedCase(result, findings);
  } else if (!isAboutTable) affectedIndex = findAffectedCase(result, findings, main);
  if (affectedIndex >= 0) {
    return {
      label: isAboutSubject ? label : `${label} in the case "${mainLabel}"`,
      tone: verdict === "broken" ? tone : "bad",
      detail: findings[affectedIndex]!.problems[0]!.text,
      detailCaseLabel: getCaseLabel(result, result.cases[affectedIndex]!),
      caseName: mainCase.name,
      cases,
    };
  }
  // The scenario's own answer already names the cases, and a result that all share needs none.
  const isShared = cases.every((each) => each.label === label && each.detail === detail);
  const caseLabel = isAboutSubject || (isShared && tone === "good") ? undefined : mainLabel;
  return { ...headline, caseName: mainCase.name, ...(caseLabel && { caseLabel }), cases };
}

/**
 * Returns another case whose problem the main case would hide, or -1. In a run that holds, that is
 * a loss or a wrong result. If the main case only missed a prediction, an outage or failed requests
 * come first, because the scenario expects its losses and anomalies.
 */
function findAffectedCase(
  result: RunResult,
  findings: readonly CaseFindings[],
  main: CaseFindings,
) {
  if (result.verdict === "holds" && main.outcome.tone !== "bad")
    return findings.findIndex(
      ({ problems }, at) => problems[0]?.tone === "bad" && !isControlRun(result, result.cases[at]!),
    );
  if (result.verdict !== "broken" || main.problems.length > 0) return -1;
  const unavailable = findings.findIndex(
    ({ problems: [first] }) => first?.aspect === "outage" || first?.aspect === "availability",
  );
  return unavailable >= 0 ? unavailable : findings.findIndex(({ problems }) => problems.length > 0);
}

/** Returns a case whose loss or wrong result the scenario neither answers nor expects, or -1. */
const findOmittedCase = ({ cases }: RunResult, findings: readonly CaseFindings[]): number =>
  findings.findIndex(
    ({ outcome, problems }, at) =>
      outcome.tone === "bad" && problems.length > 0 && !expectsFailure(cases[at]!),
  );

export const tonesBySeverity: readonly OutcomeTone[] = ["good", "unknown", "degraded", "bad"];

/** Uses the scenario's answer as the label, and a serious problem that it omits as the detail. */
function labelSubject(
  { clauses, covers, cases = [] }: RunSubject,
  { outcome, problems }: CaseFindings,
  verdict: Verdict,
  caseLabel: string | undefined,
  all: readonly CaseFindings[],
): Headline {
  const label = capitalize(clauses.join("; "));
  const scope = caseLabel === undefined ? {} : { detailCaseLabel: caseLabel };
  if (verdict === "unknown")
    return { label, tone: "unknown", detail: "the run did not fail as predicted", ...scope };
  const others = problems
    .filter(({ aspect, tone }) => aspect === "loss" || (tone === "bad" && outcome.tone === "bad"))
    .filter(({ aspect }) => !covers.includes(aspect))
    .slice(0, 1)
    .map(({ text }) => text);
  if (verdict === "broken") others.push("a metric is outside the range that the scenario predicts");
  const isInAllCases = others.every((text) =>
    all.every((each) => each.problems.some((problem) => problem.text === text)),
  );
  const tones = [outcome.tone, ...cases.map((index) => all[index]?.outcome.tone)];
  const worst = tonesBySeverity.findLast((each) => tones.includes(each))!;
  return {
    label,
    tone: verdict === "broken" && worst === "good" ? "degraded" : worst,
    detail: others.join(", "),
    ...(!isInAllCases && scope),
  };
}

/** Lists the problems that affect a capacity answer, which excludes permitted stale reads. */
export const listTableProblems = ({ problems }: CaseFindings) =>
  problems.filter(({ tone, aspect }) => tone === "bad" || aspect !== "staleness");

/** The answer can be "No" although this run served everything: the load may not last. */
function labelCapacity(answer: RunCapacity, findings: CaseFindings, facts: CaseFacts): Headline {
  const problems = listTableProblems(findings);
  const { isYes, isUnknown, monthlyCost } = answer;
  const { failsCapacity, overloads, laterFailure } = facts;
  const observed = problems.map(({ text }) => text);
  const hasOutlook = failsCapacity === "later" || (failsCapacity && (overloads ?? laterFailure));
  const outlook = hasOutlook
    ? new Set([describeCapacityFailure(facts), laterFailure ?? []].flat())
    : [];
  const texts = [
    ...(isUnknown ? [unknownCapacity] : []),
    ...(failsCapacity === "later" ? [...outlook, ...observed] : [...observed, ...outlook]),
  ];
  return {
    label: capitalize(
      texts.join("; ") || `served all ${countOf(facts.requests?.total ?? 0, "request")}`,
    ),
    tone: isUnknown ? "unknown" : (problems[0]?.tone ?? (isYes ? "good" : "degraded")),
    ...(monthlyCost !== undefined && { detail: `${dollarText(monthlyCost)} per month` }),
  };
}

/** A detail about one of the label's cases is a sentence that starts with that case. */
export const formatDetail = ({
  detail,
  detailCaseLabel,
}: Pick<Outcome, "detail" | "detailCaseLabel">): string | undefined =>
  detailCaseLabel === undefined ? detail : `In the case "${detailCaseLabel}": ${detail}`;

/** Formats the label with the case that it describes: "892 writes lost (case: w:1)". */
export function formatHeadline(outcome: Omit<Outcome, "tone" | "cases">): string {
  const { label, cause, caseLabel, detailCaseLabel } = outcome;
  const text = [
    formatProblem({ text: label, ...(cause && { cause }) }),
    formatDetail(outcome) ?? [],
  ]
    .flat()
    .join(detailCaseLabel === undefined ? "; " : ". ");
  return caseLabel === undefined ? text : `${text} (case: ${caseLabel})`;
}

/** The text of the `outcome:` line. The rows and `cause` lines above it have the causes. */
export const formatFindings = ({ cause: _, ...outcome }: Omit<Outcome, "tone" | "cases">): string =>
  formatHeadline(outcome);

/** A symbol for each tone, so that color is never the only indicator. None is a check mark. */
export const toneSymbols: Readonly<Record<OutcomeTone, string>> = {
  good: "●",
  degraded: "▲",
  bad: "✖",
  unknown: "?",
};

/** The verdict whose color each tone shares. */
export const toneColors = {
  good: "holds",
  degraded: "unknown",
  bad: "broken",
  unknown: "unknown",
} as const;
