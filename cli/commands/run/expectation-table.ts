/** Selects the expectations that open a run that does not hold or has limits for CI, and their notes. */

import { describeAssumption } from "../../../properties/outcome/standing-text.ts";
import { getCaseLabel, getCheckLabel } from "../../../properties/results/lead.ts";
import { listCaseChecks } from "../../../properties/results/limit-results.ts";
import type {
  CaseResult,
  PropertyResult,
  RunResult,
} from "../../../properties/results/run-result.ts";
import {
  createExpectationRow,
  type ExpectationRow,
  explainMeasuredValue,
  renderExpectationRows,
} from "../../terminal/expectation-rows.ts";
import type { LabeledLine } from "../../terminal/layout.ts";
import type { Paint } from "../../terminal/terminal.ts";

/** Every file has the check "serves-requests", which its author did not write. */
const isOwn = ({ expectation, name }: PropertyResult): boolean =>
  expectation !== undefined && name !== "serves-requests";

/** A failed guarantee gets a row too, so that the table of a failed run never shows only passes. */
const listChecks = (run: RunResult, each: CaseResult): readonly PropertyResult[] =>
  listCaseChecks(run, each).filter(
    (it) => isOwn(it) || (it.expected === "holds" && it.verdict === "broken"),
  );

/** True if the table and its notes have all that the check found. */
export const isExplainedByRow = (check: PropertyResult): boolean =>
  isOwn(check) && (check.limit !== undefined || check.verdict === "unknown");

const hasTable = ({ verdict, cases, limits }: RunResult): boolean =>
  limits !== undefined ||
  (verdict !== "holds" && cases.some((it) => it.properties.some(isOwn) || it.evidence?.unchecked));

const formatPrefix = (run: RunResult, each: CaseResult): string =>
  run.cases.length > 1 ? `${getCaseLabel(run, each)}: ` : "";

export const renderExpectations = (run: RunResult, paint: Paint, width: number): string =>
  renderExpectationRows(
    hasTable(run) ? run.cases.flatMap((each) => listRows(run, each)) : [],
    paint,
    width,
  );

function listRows(run: RunResult, each: CaseResult): readonly ExpectationRow[] {
  const group = run.cases.length > 1 ? getCaseLabel(run, each) : undefined;
  const unchecked = each.evidence?.unchecked ?? [];
  const checked = listChecks(run, each).map((check): ExpectationRow => {
    const { steadyState } = unchecked.find((it) => it.name === check.name) ?? {};
    const outlook = steadyState ? `, but ${steadyState.duration ? "cannot" : "may not"} last` : "";
    const row = createExpectationRow(check, each, getCheckLabel(check, run.lead), group);
    return { ...row, result: row.result + outlook };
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

/** The `verdict:` line already says why an expectation was not checked or cannot last. */
export function listExpectationNotes(run: RunResult): readonly LabeledLine[] {
  if (!hasTable(run)) return [];
  const notes = run.cases.flatMap((each) =>
    listCaseChecks(run, each)
      .filter(isExplainedByRow)
      .flatMap((check) => {
        const subject = `${formatPrefix(run, each)}${check.limit?.subject ?? getCheckLabel(check, run.lead)}`;
        if (check.verdict === "unknown") return `${subject} is undecided: ${check.reason}`;
        const assumption = describeAssumption(check, each);
        if (assumption) return `${subject}: ${assumption}`;
        return explainMeasuredValue(check, each, formatPrefix(run, each));
      }),
  );
  return notes.map((text) => ["note", text]);
}
