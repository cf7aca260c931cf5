/** The table that opens a failed or inconclusive run, with one row for each expectation. */

import { describeAssumption } from "../../../properties/outcome/standing-text.ts";
import { getCaseLabel, getCheckLabel } from "../../../properties/results/lead.ts";
import { getMetrics } from "../../../properties/results/metric-aliases.ts";
import type {
  CaseResult,
  PropertyResult,
  RunResult,
} from "../../../properties/results/run-result.ts";
import type { Verdict } from "../../../properties/results/verdict.ts";
import type { LabeledLine } from "../../terminal/layout.ts";
import {
  type Cell,
  fitColumns,
  indented,
  type Paint,
  renderColumns,
  renderParagraph,
  verdictSymbols,
} from "../../terminal/terminal.ts";

interface ExpectationRow {
  /** The case, if the run has several. */
  readonly group: string | undefined;
  readonly expectation: string;
  readonly limit?: string | undefined;
  readonly measured?: string | undefined;
  readonly result: string;
  readonly verdict: Verdict;
}

/** Every file has the check "serves-requests", which its author did not write. */
const isOwn = ({ expectation, name }: PropertyResult): boolean =>
  expectation !== undefined && name !== "serves-requests";

/** A failed guarantee gets a row too, so that the table of a failed run never shows only passes. */
const listChecks = ({ properties }: CaseResult): readonly PropertyResult[] =>
  properties.filter((it) => isOwn(it) || (it.expected === "holds" && it.verdict === "broken"));

/** True if the table and its notes have all that the check found. */
export const isExplainedByRow = (check: PropertyResult): boolean =>
  isOwn(check) && (check.limit !== undefined || check.verdict === "unknown");

const hasTable = ({ verdict, cases }: RunResult): boolean =>
  verdict !== "holds" && cases.some((it) => it.properties.some(isOwn) || it.evidence?.unchecked);

const formatPrefix = (run: RunResult, each: CaseResult): string =>
  run.cases.length > 1 ? `${getCaseLabel(run, each)}: ` : "";

/** Unlike a scorecard, this table omits no column in a narrow terminal. */
export function renderExpectations(run: RunResult, paint: Paint, width: number): string {
  if (!hasTable(run)) return "";
  const rows = run.cases.flatMap((each) => listRows(run, each));
  const columns = (["expectation", "limit", "measured", "result"] as const).filter((column) =>
    rows.some((row) => row[column]),
  );
  const cells: readonly (readonly Cell[])[] = [
    columns.map((text) => ({ text, paint: paint.dim })),
    ...rows.map((row) =>
      columns.map((column) => ({
        text: row[column] ?? "–",
        ...(column === "result" &&
          row.verdict !== "holds" && { paint: paint.verdict[row.verdict] }),
      })),
    ),
  ];
  const widths = fitColumns(cells, width);
  const symbols = [
    " ",
    ...rows.map(({ verdict }) => (verdict === "holds" ? " " : verdictSymbols[verdict])),
  ];
  const headings = [
    "",
    ...rows.map(({ group }, index) =>
      group === undefined || group === rows[index - 1]?.group
        ? ""
        : renderParagraph(group, width, paint.bold),
    ),
  ];
  return cells
    .map(
      (row, index) =>
        headings[index]! + symbols[index] + indented(renderColumns([row], widths)).slice(1),
    )
    .join("");
}

function listRows(run: RunResult, each: CaseResult): readonly ExpectationRow[] {
  const group = run.cases.length > 1 ? getCaseLabel(run, each) : undefined;
  const unchecked = each.evidence?.unchecked ?? [];
  const checked = listChecks(each).map((check): ExpectationRow => {
    const { name, limit, expectation: verdict = check.verdict } = check;
    const { steadyState } = unchecked.find((it) => it.name === name) ?? {};
    const outlook = steadyState ? `, but ${steadyState.duration ? "cannot" : "may not"} last` : "";
    return {
      group,
      expectation: limit?.subject ?? getCheckLabel(check, run.lead),
      limit: limit?.range,
      measured: limit?.measured,
      result: describeResult(check) + outlook,
      verdict,
    };
  });
  const skipped = unchecked
    .filter(({ steadyState }) => !steadyState)
    .map(
      ({ label, scope, isOmitted }): ExpectationRow => ({
        group,
        expectation: (isOmitted && scope ? `${scope}: ` : "") + label,
        result: "not checked",
        verdict: "unknown",
      }),
    );
  return [...checked, ...skipped];
}

function describeResult({ verdict, expected, notGuaranteed, limit }: PropertyResult): string {
  if (verdict === "unknown") return "undecided";
  if (expected === "broken")
    return verdict === "broken" ? "failed as predicted" : "passed unexpectedly";
  if (verdict === "broken") return "failed";
  return notGuaranteed && !limit ? "met, not guaranteed" : "met";
}

/** The `verdict:` line already says why an expectation was not checked or cannot last. */
export function listExpectationNotes(run: RunResult): readonly LabeledLine[] {
  if (!hasTable(run)) return [];
  const notes = run.cases.flatMap((each) =>
    each.properties.filter(isExplainedByRow).flatMap((check) => {
      const subject = `${formatPrefix(run, each)}${check.limit?.subject ?? getCheckLabel(check, run.lead)}`;
      if (check.verdict === "unknown") return `${subject} is undecided: ${check.reason}`;
      const assumption = describeAssumption(check, each);
      if (assumption) return `${subject}: ${assumption}`;
      return countsFailedRequests(check, each)
        ? "a limit on latency also counts the waits of failed requests"
        : [];
    }),
  );
  return notes.map((text) => ["note", text]);
}

/** The latency rows cover only served requests, so they can be far below such a measured value. */
function countsFailedRequests({ metric = "" }: PropertyResult, result: CaseResult): boolean {
  return metric.includes("Latency") && getMetrics(result)[metric]?.lower !== undefined;
}
