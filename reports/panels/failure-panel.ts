import { getCaseLabel, getCheckLabel, quoteCheckLabel } from "../../properties/results/lead.ts";
import type { MinimalRun } from "../../properties/results/minimal-run.ts";
import type { RunResult } from "../../properties/results/run-result.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import { drawOperationOrder } from "../animation/animation-operations.ts";
import { renderCollapsedPanel } from "../layout/collapsed-panel.ts";
import { renderHtmlTable } from "../layout/table.ts";
import { type Markup, markup } from "../text/escape.ts";

/** Explains a failure with the minimal failing run, its operations and its cause. */
export function renderFailureExplanation(run: MinimalRun, result: RunResult): Markup {
  const failedCase = result.cases.find(({ name }) => name === run.case);
  const failedCheck = failedCase?.properties.find(({ name }) => name === run.property);
  const check = quoteCheckLabel(
    run.property,
    failedCheck && getCheckLabel(failedCheck, result.lead),
  );
  const caseLabel = failedCase === undefined ? run.case : getCaseLabel(result, failedCase);
  return renderCollapsedPanel(
    "why",
    "Why it failed",
    `${run.isLeast ? "A minimal" : "A"} run with ${formatRunSize(run.requests.length, run.faults.length)} still violates ${check}. What makes it fail?`,
    [renderMinimalRun(run, check, caseLabel), renderViolation(run), renderCause(run)],
  );
}

/** Longer lists are unlikely to be read. */
const maxRows = 12;

/** Lists the settings, faults and requests of the minimal run. */
function renderMinimalRun(run: MinimalRun, check: string, caseLabel: string): Markup {
  const { requests, faults, settings, isLeast: isMinimal, before: original, runs } = run;
  const necessary = isMinimal ? "yes" : "unknown";
  const rows: readonly (readonly [necessary: string, kind: string, what: string])[] = [
    ...settings.map(
      ({ text, isNecessary }) => [isNecessary ? "yes" : "no", "setting", text] as const,
    ),
    ...faults.map((text) => [necessary, "fault", text] as const),
    ...requests.map((text) => [necessary, "request", text] as const),
  ];
  // A smaller run may still miss a limit, but then it also misses it without the faults.
  const minimality =
    run.cause === "timeline"
      ? "Without any one of the rows below, no fault causes the failure"
      : "The check passes without any one of the rows below";
  const hidden = rows.length - maxRows;
  return markup`<p class="finding"><b>${formatRunSize(requests.length, faults.length)} reproduce the failure.</b> The search began with ${formatRunSize(original.operations, original.faults)}, with which ${check} failed in ${caseLabel}. ${isMinimal ? minimality : "A smaller run may exist, because the search ended early"}; ${countOf(runs, "smaller run was", "smaller runs were")} tried.</p>
<div class="wide" tabindex="0">${renderHtmlTable({
    columns: [
      { head: "Necessary", cell: ([isNecessary]) => isNecessary },
      { head: "Kind", cell: ([, kind]) => kind },
      { head: "Details", cell: ([, , details]) => markup`<code>${details}</code>` },
    ],
    rows: rows.slice(0, maxRows),
  })}</div>${hidden > 0 && markup`<p class="small soft note">${countOf(hidden, "more entry is", "more entries are")} in the file that <code>quorate shrink</code> writes.</p>`}
`;
}

const formatRunSize = (requests: number, faults: number): string =>
  `${countOf(requests, "request")} and ${faults === 0 ? "no faults" : countOf(faults, "fault")}`;

function renderViolation({ reason, operations, shows: violatingRequests }: MinimalRun): Markup {
  const violating = new Set(violatingRequests);
  const witnesses = operations.filter(({ request }) => violating.has(request));
  const visibleOperations = (witnesses.length < 2 ? operations : witnesses).slice(0, maxRows);
  return markup`<h3 class="sub">The violation</h3><p>${reason}.</p>${drawOperationOrder(visibleOperations, violating)}
`;
}

function renderCause({ cause, faults }: MinimalRun): Markup | undefined {
  if (cause === undefined) return undefined;
  const timeline = faults.length === 1 ? markup`<code>${faults[0]}</code>` : "these faults";
  return markup`<h3 class="sub">The cause</h3><p>In a rerun without ${cause === "bug" ? "the injected bug" : timeline}, the same requests do not fail the check.</p>
`;
}
