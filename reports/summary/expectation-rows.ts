/** The table that opens a result, with one row for each expectation. */

import { describeMeasuredValue } from "../../properties/outcome/expectations.ts";
import { explainWaitingInLimit } from "../../properties/outcome/unserved-text.ts";
import type { MeasuredCase, PropertyResult } from "../../properties/results/run-result.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import type { ExpectationRow } from "./layout.ts";

export const resultWords = { holds: "met", broken: "failed", unknown: "unknown" };

export const listExpectationColumns = (rows: readonly ExpectationRow[]) =>
  (["expectation", "limit", "measured", "result"] as const).filter((column) =>
    rows.some((row) => row[column]),
  );

/** For example, "2 of 3 expectations failed". Returns undefined if the user wrote none. */
export function countExpectations(all: readonly ExpectationRow[]): string | undefined {
  const rows = all.filter(({ isGuarantee }) => !isGuarantee);
  if (rows.length === 0) return undefined;
  const worst = (["broken", "unknown"] as const).find((it) =>
    rows.some((row) => row.verdict === it),
  );
  const { length } = worst ? rows.filter(({ verdict }) => verdict === worst) : rows;
  const verb = length === 1 ? "was" : "were";
  const result = worst === "broken" ? "failed" : `${verb} ${worst ? "unknown" : "met"}`;
  const subject =
    rows.length === 1 ? "The expectation" : `${length} of ${countOf(rows.length, "expectation")}`;
  const hasViolation = all.some((row) => row.isGuarantee && row.verdict === "broken");
  if (!hasViolation) return `${subject} ${result}.`;
  return worst === "broken"
    ? `${subject} ${result}, and a guarantee was violated.`
    : `A guarantee was violated. ${subject} ${result}.`;
}

/** Cases with the same results share their rows. */
export function mergeEqualGroups(rows: readonly ExpectationRow[]): readonly ExpectationRow[] {
  const groups = [...groupBy(rows, ({ group = "" }) => group).values()];
  const getResults = (own: readonly ExpectationRow[]) =>
    JSON.stringify(own.map(({ group: _, ...row }) => row));
  return [...groupBy(groups, getResults).values()].flatMap((equal) => {
    const group = equal.map(([first]) => first!.group).join("; ") || undefined;
    return equal[0]!.map((row) => ({ ...row, group }));
  });
}

export function createExpectationRow(
  check: PropertyResult,
  result: MeasuredCase,
  label: string,
  group?: string,
): ExpectationRow {
  const { limit, expectation: verdict = check.verdict } = check;
  return {
    group,
    expectation: limit?.subject ?? label,
    limit: limit?.range,
    measured: describeMeasuredValue(check, result),
    result: describeResult(check),
    verdict,
  };
}

function describeResult({ verdict, expected, notGuaranteed, limit }: PropertyResult): string {
  if (verdict === "unknown") return "unknown";
  if (expected === "broken")
    return verdict === "broken" ? "failed as predicted" : "passed unexpectedly";
  if (verdict === "broken") return "failed";
  return notGuaranteed && !limit ? "met, not guaranteed" : "met";
}

/** @param prefix names the case in a note that applies only to it */
export function explainMeasuredValue(
  check: PropertyResult,
  result: MeasuredCase,
  prefix = "",
): readonly string[] {
  const { metric = "", verdict } = check;
  const { facts } = result;
  const isSlow = verdict === "broken" && /write\w*Latency/i.test(metric);
  const cause = explainWaitingInLimit(check, verdict, facts) ?? (isSlow && facts.writeLatencyCause);
  if (cause) return [`${prefix}${check.limit?.subject ?? metric}: ${cause}`];
  // The latency rows cover only served requests, so they can be far below such a measured value.
  return metric.includes("Latency") && result.measures[metric]?.lower !== undefined
    ? ["a limit on latency also counts the waits of requests that were not served"]
    : [];
}
