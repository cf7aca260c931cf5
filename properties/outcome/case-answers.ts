/** The short answers with which a result opens, unless its scenario has its own. */

import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { lengthText, plainText } from "../../sim/parts/text/number-text.ts";
import { formatMetric } from "../metrics/metric-labels.ts";
import { getCaseLabel } from "../results/lead.ts";
import { listCaseChecks } from "../results/limit-results.ts";
import type { OutcomeTone } from "../results/outcome-result.ts";
import type { CaseResult, RunResult } from "../results/run-result.ts";
import { isOwnExpectation } from "../results/verdict.ts";
import type { ZoneLatencies } from "../results/zone-facts.ts";
import { describeDifference } from "./case-differences.ts";
import { describeEarlyStop, describeSmallSample, examineCase } from "./case-outcome.ts";
import { describeMeasuredValue } from "./expectations.ts";
import { capitalize, lowerFirst } from "./findings.ts";
import { describeCapacityFailure, unknownCapacity } from "./load-text.ts";
import { listMetricColumns } from "./metric-columns.ts";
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
    : same.map(({ name }) => name).join(", ");
}

/** An answer that states the outcome needs no others. */
export function listCaseAnswers(run: RunResult): readonly CaseAnswer[] {
  if (opensWithCapacity(run) || (run.subject && run.explanation)) return [];
  const drafts = run.cases.map((result) => ({ result, ...answerCase(run, result) }));
  return mergeAnswers(
    drafts.map((each) => {
      const clauses = [each.text, describeDifference(each, drafts), each.expectations];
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
  // A failed guarantee is itself the finding.
  const isStated = unmet && !isOwnExpectation(unmet) && tone === "bad";
  const failure =
    unmet && !isStated
      ? describeUnmet(unmet, facts, !finding.includes(unmet.limit?.measured ?? ""))
      : undefined;
  const isHealthy = stated.length === 0 && unmet && finding === describeUnmet(unmet, facts);
  const more = others.filter(isOwnExpectation).length;
  const leading = [harm, failure && failure + (more > 0 ? ` (and ${more} more)` : "")];
  const trailing = [
    !isHealthy && finding !== harm && !(failure && finding === "result unknown") && finding,
    tone === "good" && describeSmallSample(facts),
    describeCapacity(result, finding, tone),
  ];
  const known = [...leading, ...trailing].filter(Boolean).join("; ");
  const figures = earlyStop ? [] : listNamedFigures(run, result, known);
  const isMissed = checks.some((each) => each.expectation === "broken") || verdict === "broken";
  return {
    tone: isMissed || tone === "bad" ? "bad" : unmet || verdict === "unknown" ? "unknown" : tone,
    text: [...leading, ...figures, ...trailing].filter(Boolean).join("; "),
    kind: stated[0]?.aspect ?? tone,
    expectations: !unmet && checks.some(isOwnExpectation) && "meets the expectations",
  } as const;
}

/** The table has the others. */
const maxNamedFigures = 3;

/** @param known the other clauses, whose figures are not repeated */
function listNamedFigures(run: RunResult, result: CaseResult, known: string): readonly string[] {
  const { properties, measures, facts } = result;
  const limited = properties.flatMap((check) =>
    isOwnExpectation(check) && check.expectation === "holds" && check.limit
      ? { label: check.limit.subject, texts: [describeMeasuredValue(check, result)!] }
      : [],
  );
  const named = listMetricColumns(run, run.lead?.metrics ?? []).flatMap((column) => {
    const { heading, metric = "", describe } = column;
    const cell = describe(result);
    if (cell === undefined) return [];
    const zones = facts.zoneLatencies?.find((each) => each.metric === metric);
    if (zones) return { label: lowerFirst(heading), texts: [describeZoneRange(zones)] };
    const value = Object.hasOwn(measures, metric) ? [formatMetric(metric, measures[metric]!)] : [];
    return { label: lowerFirst(heading), texts: [cell.brief ?? lowerFirst(cell.text), ...value] };
  });
  const figures = [...groupBy([...limited, ...named], ({ label }) => label).values()]
    .map(([first]) => first!)
    .filter(
      ({ texts }) => !texts.some((text) => known.includes(` ${text}`) || known.startsWith(text)),
    )
    .slice(0, maxNamedFigures)
    .map(({ label, texts }) => `${label}: ${texts[0]}`);
  const { throughput } = facts;
  return throughput === undefined
    ? figures
    : [...figures, `served ${plainText(throughput)} requests/s`];
}

/** The median of all clients would describe none of them. */
function describeZoneRange({ kind, medians }: ZoneLatencies): string {
  const [min, max] = [Math.min, Math.max].map((pick) => lengthText(pick(...Object.values(medians))));
  return `${min} to ${max}, by ${kind === "zone" ? kind : "Region"}`;
}

/** Adds what the finding does not say about the table's capacity. */
function describeCapacity({ capacity, facts }: CaseResult, finding: string, tone: OutcomeTone) {
  if (facts.overloads?.length || facts.failsCapacity === "later" || facts.hasUnknownCapacity) {
    const isUnknown = facts.hasUnknownCapacity && !facts.overloads?.length;
    const text = isUnknown ? unknownCapacity : describeCapacityFailure(facts);
    return text === finding ? undefined : text;
  }
  // Throttled attempts raise the question, and a healthy case has no other answer.
  if (!capacity?.isYes || (tone !== "good" && !facts.requests?.throttledAttempts)) return undefined;
  return facts.consumers?.length
    ? "the table and its consumers sustain this load"
    : "the table sustains this load";
}
