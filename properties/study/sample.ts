/** Reduces the result of a run to what a study keeps. */

import { isControlRun } from "../facts/violated-checks.ts";
import { listScenarioMetrics, selectMetrics } from "../metrics/metric-labels.ts";
import { examineCase, findEarlyStop } from "../outcome/case-outcome.ts";
import { createRunScorecard } from "../outcome/run-scorecard.ts";
import { summarizeFaults } from "../outcome/setup-line.ts";
import type { ComparedSystem } from "../results/comparison.ts";
import { getCaseLabel, getCheckLabel } from "../results/lead.ts";
import type { SimulatedCase } from "../results/run-inputs.ts";
import type { CaseResult, PropertyResult, RunResult } from "../results/run-result.ts";
import type { CaseSample, SampleCell, SampleMeasure } from "../results/study-result.ts";
import { isOwnExpectation } from "../results/verdict.ts";
import { listFindings, toSampleMeasure } from "./findings.ts";
import { sampleCells } from "./study-cells.ts";

export function sampleCases(result: RunResult): CaseSample[] {
  const chosen = result.lead?.metrics?.length ? createRunScorecard(result).columns : undefined;
  const controlNotes = (result.controls ?? []).flatMap(
    (each) => (each.value !== each.default && each.note) || [],
  );
  return result.cases.map((each, index) => {
    const label = getCaseLabel(result, each);
    // All files have the same key metrics, and every system in a file is a subject.
    const isFile = each.properties.some(({ expectation }) => expectation);
    const isControl = !isFile && index !== result.lead?.cases?.[0] && isControlRun(result, each);
    const sample = sampleCase(each, result.setup?.simulated?.[index]);
    const bug = isFile && each.settings.find(({ name }) => name === "bug")?.value;
    const cost = each.capacity?.monthlyCost;
    const shown = !isFile || result.lead?.metrics ? listScenarioMetrics(result) : [];
    const keyMetrics = [...new Set([...shown, ...((isFile && sample.keyMetrics) || [])])];
    return {
      ...sample,
      ...(chosen && sample.cells && { cells: keepColumns(sample.cells, chosen) }),
      ...(cost !== undefined && {
        metrics: { ...sample.metrics, firstMonthCost: { value: cost, unit: "$" } },
      }),
      ...(label !== each.name && { label }),
      ...(each.changedKeys && { changedKeys: each.changedKeys }),
      ...(each.note && { note: each.note }),
      ...(controlNotes.length > 0 && { controlNotes }),
      ...(isControl && { isControl }),
      ...(bug && { bug }),
      ...(keyMetrics.length > 0 && { keyMetrics }),
    };
  });
}

/** A comparison shows the same key metrics for every database. */
export const sampleColumns = (systems: readonly ComparedSystem[]): CaseSample[] =>
  systems.flatMap(({ result, setup, figures, notComparable }) => {
    if (notComparable) return [];
    const { keyMetrics = [], metrics, ...sample } = sampleCase(result!, setup?.simulated);
    const derived = Object.entries(figures).map(([name, it]) => [name, toSampleMeasure(it)]);
    const own = Object.entries(metrics).filter(([it]) => it in figures || keyMetrics.includes(it));
    return {
      ...sample,
      keyMetrics: [...new Set([...keyMetrics, "longestOutage", "availability"])],
      metrics: Object.fromEntries([
        ...derived,
        ...own.filter(([it, { isLowerBound }]) => isLowerBound || !(it in figures)),
      ]),
    };
  });

/** A scenario that names its metrics has the columns of its run instead of the standard ones. */
const keepColumns = (cells: readonly SampleCell[], headings: readonly string[]) =>
  cells.map(
    ({ isStandard: _, ...cell }): SampleCell =>
      headings.includes(cell.heading) ? { ...cell, isStandard: true } : cell,
  );

export function sampleCase(result: CaseResult, setup?: SimulatedCase): CaseSample {
  const { name, mergedCases, system, verdict, properties, deadline, fingerprint } = result;
  const measured = result.measures;
  const { facts } = result;
  const faults = setup && summarizeFaults(result.faults);
  const examined = examineCase(result);
  const findings = listFindings(result, facts, examined);
  const expected = properties.filter(isOwnExpectation);
  const expectation = (["broken", "unknown", "holds"] as const).find((worst) =>
    expected.some((each) => each.expectation === worst),
  );
  const keyMetrics = expected
    .flatMap(({ metric }) => metric ?? [])
    .sort((one, other) => (one < other ? -1 : 1));
  // A stopped run counts its pending requests as timeouts, and has no final reads.
  const metrics: Record<string, SampleMeasure> = findEarlyStop(result)
    ? {}
    : { ...selectMetrics(measured, keyMetrics), ...measured };
  for (const [metric, each] of Object.entries(metrics))
    if (each.lower !== undefined) metrics[metric] = toSampleMeasure(each);
  // Lost and repeated increments hide each other, so only their findings are marked.
  for (const { topic, metric = "", amount } of findings)
    if (topic === "loss" && amount?.isLowerBound && metrics[metric])
      metrics[metric] = { isLowerBound: true, ...metrics[metric] };
  return {
    case: name,
    ...(mergedCases && { mergedCases }),
    system,
    ...(setup && { setup: { ...setup, ...(faults && { faults }) } }),
    verdict,
    ...(expectation && { expectation, expectations: expected.map(sampleExpectation), keyMetrics }),
    ...(deadline !== undefined && { deadline }),
    tone: examined.outcome.tone,
    fingerprint,
    facts,
    ...(!findEarlyStop(result) && { cells: sampleCells(result) }),
    ...(result.identicalTo && { identicalTo: result.identicalTo }),
    findings,
    metrics,
  };
}

function sampleExpectation(check: PropertyResult) {
  const { limit, compared, expected, expectation } = check;
  const { metric, atLeast = [], atMost = [] } = compared ?? {};
  const name =
    limit && expected === "holds"
      ? {
          subject: limit.subject,
          limit: limit.range,
          ...(metric && {
            bounds: { metric, values: [atLeast, atMost].flat() },
          }),
        }
      : { subject: getCheckLabel(check) + (expected === "broken" ? " is violated" : "") };
  return { ...name, verdict: expectation! };
}
