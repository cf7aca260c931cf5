/** Makes the verdict unknown if a run cannot evaluate a required expectation. */

import { defineMetricCheck, type MetricCheck } from "../../../../properties/contracts/property.ts";
import { isImplicit } from "../../../../properties/results/verdict.ts";
import { lengthText } from "../../../../sim/parts/text/number-text.ts";
import { type Case, type Expectation, holds } from "../../scenario.ts";
import type { Assembled } from "../prepare/assemble.ts";

export const createUndecided = (
  check: Pick<MetricCheck, "name" | "label" | "statement">,
  reason: string,
): Expectation => ({
  ...holds(
    defineMetricCheck({
      ...check,
      source: "guard against an expectation that was not tested",
      check: () => ({ verdict: "unknown", checked: 0, reason }),
    }),
  ),
  isRequired: true,
});

/** Counts the entries of the timeline that were cut off, or that would begin after the workload. */
export const countMissedEntries = (
  { modified }: Case,
  { schedule, steps = [], phases: { loadEnds } }: Assembled,
): number =>
  (modified?.missedFaults ?? 0) +
  schedule.filter(({ from }) => from >= loadEnds).length +
  steps.filter(({ at, isDisabled }) => !isDisabled && at >= loadEnds).length;

/** A run that ends before its timeline does can refute an expectation, but cannot confirm it. */
export function guardTimeline(scenarioCase: Case, assembled: Assembled): readonly Expectation[] {
  const { expect, modified } = scenarioCase;
  const hasOwnExpectation = expect.some(
    ({ isRequired, property }) => isRequired && !isImplicit(property),
  );
  if (modified === undefined || !hasOwnExpectation) return [];
  if (!modified.hasShortenedFault && countMissedEntries(scenarioCase, assembled) === 0) return [];
  const check = {
    name: "timeline-completes",
    label: "expectations hold for the whole timeline",
    statement: "Every planned fault and table change fits into the workload.",
  };
  const reason = `the workload ends at ${lengthText(assembled.phases.loadEnds)}, before the last fault or table change does`;
  return [createUndecided(check, reason)];
}
