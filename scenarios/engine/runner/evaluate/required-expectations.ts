/** Makes the verdict unknown if a run cannot evaluate a required expectation. */

import { lengthText } from "../../../../properties/outcome/number-text.ts";
import { defineMetricCheck, type MetricProperty } from "../../../../properties/property.ts";
import { type Case, type Expectation, holds } from "../../scenario.ts";
import type { Assembled } from "../prepare/assemble.ts";

export const createUndecided = (
  check: Pick<MetricProperty, "name" | "label" | "statement">,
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

/** A run that ends before its faults do can refute an expectation, but cannot confirm it. */
export function guardTimeline(
  { expect, modified, table }: Case,
  { schedule, operations = [], phases: { loadEnds } }: Assembled,
): readonly Expectation[] {
  const hasOwnExpectation = expect.some(
    ({ isRequired, property }) => isRequired && property.name !== "serves-requests",
  );
  if (modified === undefined || !hasOwnExpectation) return [];
  const starts = [
    ...schedule.map(({ from }) => from),
    ...[...operations, ...(table?.updates ?? [])].map(({ at }) => at),
    ...(table?.indexes ?? []).flatMap(({ addedAt }) => addedAt ?? []),
  ];
  const isCut =
    modified.missedFaults || modified.hasShortenedFault || starts.some((at) => at >= loadEnds);
  if (!isCut) return [];
  const check = {
    name: "timeline-completes",
    label: "expectations hold for the whole timeline",
    statement: "Every planned fault and table change fits into the workload.",
  };
  const reason = `the workload ends at ${lengthText(loadEnds)}, before the last fault or table change does`;
  return [createUndecided(check, reason)];
}
