/** The short answers with which a result opens, unless its scenario has its own. */

import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import { getCaseLabel } from "../results/lead.ts";
import { listCaseChecks } from "../results/limit-results.ts";
import type { OutcomeTone } from "../results/outcome-result.ts";
import type { CaseResult, RunResult } from "../results/run-result.ts";
import { isOwnExpectation } from "../results/verdict.ts";
import { describeDifference } from "./case-differences.ts";
import {
  describeEarlyStop,
  describeSmallSample,
  examineCase,
  unknownResult,
} from "./case-outcome.ts";
import { describeLag } from "./consistency.ts";
import { capitalize, hasFigure, lowerFirst } from "./findings.ts";
import { describeCapacityFailure, unknownCapacity } from "./load-text.ts";
import { isStatedIn, listNamedFigures } from "./named-figures.ts";
import { opensWithCapacity } from "./outcome.ts";
import { describeUnmet, listUnmet } from "./standing-text.ts";

export interface CaseAnswer {
  /** The label of the case, or of all cases that have this answer. */
  readonly name: string;
  readonly tone: OutcomeTone;
  /** A sentence. */
  readonly text: string;
}

/** Cases with the same answer share a row. */
export const mergeAnswers = (answers: readonly CaseAnswer[]): readonly CaseAnswer[] =>
  Array.from(groupBy(answers, ({ tone, text }) => tone + text).values(), (same) => ({
    ...same[0]!,
    name: nameCases(same, answers),
  }));

/** More neighbors than this are named by the first, since the table lists them all. */
const maxListedNeighbors = 3;

function nameCases(same: readonly CaseAnswer[], all: readonly CaseAnswer[]): string {
  if (all.length > 1 && same.length === all.length) return "every case";
  const [first, last] = [same[0]!, same.at(-1)!];
  const areNeighbors = all.indexOf(last) - all.indexOf(first) === same.length - 1;
  return areNeighbors && same.length > maxListedNeighbors
    ? `${first.name} and the next ${same.length - 1}`
    : [...new Set(same.map(({ name }) => name))].join(", ");
}

/** An answer that states the outcome needs no others. */
export function listCaseAnswers(run: RunResult): readonly CaseAnswer[] {
  const isHarmless = (each: CaseResult) => examineCase(each).outcome.tone !== "bad";
  if (opensWithCapacity(run) ? run.cases.every(isHarmless) : run.subject && run.explanation)
    return [];
  const drafts = run.cases.map((result) => ({ result, ...answerCase(run, result) }));
  // The author's answer about a single case is enough, unless it could hide harm.
  if (run.explanation && drafts.length === 1 && drafts[0]!.tone !== "bad") return [];
  return mergeAnswers(
    drafts.map((each) => {
      const clauses = [
        each.text,
        describeDifference(each, drafts, run.lead?.metrics),
        each.expectations,
      ];
      const text = `${capitalize(clauses.filter(Boolean).join("; "))}.`;
      return { name: getCaseLabel(run, each.result), tone: each.tone, text };
    }),
  );
}

/** States lost data, a failed check or limit, the figures that the file names, and the worst finding. */
function answerCase(run: RunResult, result: CaseResult) {
  const { facts, verdict } = result;
  const { outcome, stated, problems } = examineCase(result);
  const { tone } = outcome;
  const earlyStop = describeEarlyStop(result);
  // The table has the lesser problems.
  const finding = earlyStop ?? (stated.length > 1 ? stated[0]!.text : lowerFirst(outcome.label));
  const loss = problems.find(
    (each) => each.aspect === "stream" || (each.aspect === "loss" && each.tone === "bad"),
  );
  const checks = earlyStop ? [] : listCaseChecks(run, result);
  const [unmet, ...others] = listUnmet(checks);
  const harm = tone === "bad" ? finding : loss?.text;
  // A failed guarantee is itself the harm, and a healthy case has no finding besides its check.
  const hasFailure = unmet !== undefined && (isOwnExpectation(unmet) || tone !== "bad");
  const isFailure =
    hasFailure &&
    [describeUnmet(unmet, facts), unknownResult].map(capitalize).includes(outcome.label);
  const showsFigure = isFailure || !hasFigure(`${harm} ${finding}`, unmet?.limit?.measured ?? "");
  const more = others.filter(isOwnExpectation).length;
  const leading = [
    harm,
    hasFailure && describeUnmet(unmet, facts, showsFigure),
    more > 0 && `${countOf(more, hasFailure ? "more expectation" : "expectation")} not met`,
  ];
  const worst =
    !isFailure &&
    finding !== harm &&
    (facts.tenants && stated[0]?.failure ? `overall, ${finding}` : finding);
  const figures = earlyStop ? [] : listNamedFigures(run, result);
  const trailing = [
    tone === "good" && figures.length === 0 && describeFreshIndexReads(result),
    tone === "good" && describeSmallSample(facts),
    describeCapacity(result, finding, tone),
  ];
  const clauses = leading.filter((text) => typeof text === "string");
  for (const figure of figures) {
    // A finding that states the figure takes its place, so that all cases have the same order.
    const text = worst && isStatedIn(worst, figure) ? worst : figure.clause;
    if (!clauses.some((each) => isStatedIn(each, figure))) clauses.push(text);
  }
  const isMissed = checks.some((each) => each.expectation === "broken") || verdict === "broken";
  return {
    tone: isMissed || tone === "bad" ? "bad" : unmet || verdict === "unknown" ? "unknown" : tone,
    text: [...new Set([...clauses, worst, ...trailing])].filter(Boolean).join("; "),
    kind: stated[0]?.aspect ?? tone,
    expectations: !unmet && checks.some(isOwnExpectation) && "meets the expectations",
  } as const;
}

/** The label of a healthy case with a GSI has only its lag. */
function describeFreshIndexReads(result: CaseResult): string | undefined {
  const index = result.facts.queries?.find(({ source }) => source === "index");
  const isFresh = describeLag(result) && index?.stale === 0 && !index.lacksEvidence;
  return isFresh ? "no stale index reads seen" : undefined;
}

/** Adds what the finding does not say about the table's capacity. */
function describeCapacity({ capacity, facts }: CaseResult, finding: string, tone: OutcomeTone) {
  if (facts.overloads?.length || facts.failsCapacity === "later" || facts.hasUnknownCapacity) {
    const isUnknown = facts.hasUnknownCapacity && !facts.overloads?.length;
    const text = isUnknown ? unknownCapacity : describeCapacityFailure(facts);
    return text === finding ? undefined : text;
  }
  if (!capacity?.isYes || tone !== "good") return undefined;
  return facts.consumers?.length
    ? "the table and its consumers sustain this load"
    : "the table sustains this load";
}
