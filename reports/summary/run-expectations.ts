/** The rows and notes of the expectations that open a run. */

import { describeAssumption, describeStanding } from "../../properties/outcome/standing-text.ts";
import { getCaseLabel, getCheckLabel } from "../../properties/results/lead.ts";
import { listCaseChecks } from "../../properties/results/limit-results.ts";
import type { CaseResult, PropertyResult, RunResult } from "../../properties/results/run-result.ts";
import { isOwnExpectation } from "../../properties/results/verdict.ts";
import { createExpectationRow, explainMeasuredValue } from "./expectation-rows.ts";
import type { ExpectationRow, LabeledLine } from "./layout.ts";

type CheckedRun = Pick<RunResult, "verdict" | "cases" | "limits" | "lead">;

/** A failed guarantee gets a row too, so that the table of a failed run never shows only passes. */
const listChecks = (run: CheckedRun, each: CaseResult): readonly PropertyResult[] =>
  listCaseChecks(run, each).filter(
    (it) => isOwnExpectation(it) || (it.expected === "holds" && it.verdict === "broken"),
  );

/** True if the table and its notes have all that the check found. */
export const isExplainedByRow = (check: PropertyResult): boolean =>
  isOwnExpectation(check) && (check.limit !== undefined || check.verdict === "unknown");

/** The terminal omits the table of a run that holds, unless the run has limits for CI. */
const hasTable = ({ verdict, cases, limits }: CheckedRun, showsMet: boolean): boolean =>
  limits !== undefined ||
  ((showsMet || verdict !== "holds") &&
    cases.some((it) => it.properties.some(isOwnExpectation) || it.evidence?.unchecked));

const formatPrefix = (run: CheckedRun, each: CaseResult): string =>
  run.cases.length > 1 ? `${getCaseLabel(run, each)}: ` : "";

export const listRunExpectations = (
  run: CheckedRun,
  showsMet = false,
): readonly ExpectationRow[] =>
  hasTable(run, showsMet) ? run.cases.flatMap((each) => listRows(run, each)) : [];

function listRows(run: CheckedRun, each: CaseResult): readonly ExpectationRow[] {
  const group = run.cases.length > 1 ? getCaseLabel(run, each) : undefined;
  const unchecked = each.evidence?.unchecked ?? [];
  const checked = listChecks(run, each).map((check): ExpectationRow => {
    const row = createExpectationRow(check, each, getCheckLabel(check, run.lead), group);
    return { ...row, isGuarantee: !isOwnExpectation(check) };
  });
  const skipped = unchecked.map(
    ({ label, scope, isOmitted }): ExpectationRow => ({
      group,
      expectation: (isOmitted && scope ? `${scope}: ` : "") + label,
      result: "not checked",
      verdict: "unknown",
    }),
  );
  return [...checked, ...skipped];
}

/** An unknown verdict explains each case's first unknown check or, without one, the limits for CI. */
function isInVerdict({ verdict, cases }: CheckedRun, each: CaseResult, check: PropertyResult) {
  if (verdict !== "unknown") return false;
  if (cases.every((it) => it.verdict === "holds")) return true;
  return check === each.properties.find((it) => (it.expectation ?? it.verdict) === "unknown");
}

/** The `verdict:` line already says why an expectation was not checked. */
export function listExpectationNotes(run: CheckedRun): readonly LabeledLine[] {
  if (!hasTable(run, false)) return [];
  const notes = run.cases.flatMap((each) =>
    listCaseChecks(run, each)
      .filter(isExplainedByRow)
      .flatMap((check) => {
        const subject = `${formatPrefix(run, each)}${check.limit?.subject ?? getCheckLabel(check, run.lead)}`;
        if (check.verdict === "unknown")
          return isInVerdict(run, each, check) ? [] : `${subject} is unknown: ${check.reason}`;
        const assumption = describeAssumption(check, each);
        if (assumption) return `${subject}: ${assumption}`;
        const causes = explainMeasuredValue(check, each, formatPrefix(run, each));
        // No database guarantees a limit on availability, so that needs no note.
        const isNotable = check.expectation === "broken" && check.aspect !== "availability";
        const standing = isNotable && describeStanding(check);
        return causes.length === 0 && standing ? `${subject}: ${standing}` : causes;
      }),
  );
  return notes.map((text) => ["note", text]);
}
