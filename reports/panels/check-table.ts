import { type CheckStatus, describeCheckStatus } from "../../properties/outcome/expectations.ts";
import { describeStanding } from "../../properties/outcome/standing-text.ts";
import { isAllowedFailure } from "../../properties/results/lead.ts";
import type { PropertyResult } from "../../properties/results/run-result.ts";
import { countText, instantText } from "../../sim/parts/text/number-text.ts";
import { linkRequest } from "../inspector/path-text.ts";
import { getVerdictGlyph } from "../layout/verdict-badge.ts";
import { type Markup, markup } from "../text/escape.ts";
import { timeId } from "../text/links.ts";

const kindLabels: Readonly<Record<PropertyResult["kind"], string>> = {
  invariant: "checked after every event",
  history: "checked on the client history",
  final: "checked at the end",
  figure: "checked on the metrics",
  sometimes: "must be reached",
};

export interface CheckTableContext {
  readonly caseNumber: number;

  /** False if the case lost data or was throttled. Defaults to true. */
  readonly canMark?: boolean;
}

/** Renders one row per check, with its statement, its result and the amount of evidence. */
export function renderCheckTable(
  properties: readonly PropertyResult[],
  context: CheckTableContext,
): Markup {
  const rows = properties
    .map((property) => ({
      property,
      status: describeCheckStatus(property, context.canMark ?? true),
    }))
    .sort((one, other) => one.status.rank - other.status.rank);
  return markup`<div class="wide" tabindex="0"><table class="checks"><thead><tr><th scope="col">Result</th><th scope="col">Check</th><th scope="col">Expected</th><th scope="col">Found</th><th scope="col" class="number">Checked</th><th scope="col" class="number">First violation</th><th scope="col">Reason</th></tr></thead><tbody>
${rows.map(({ property, status }) => renderCheckRow(property, status, context))}</tbody></table></div>
`;
}

function renderCheckRow(
  property: PropertyResult,
  { symbol, text, color, rank }: CheckStatus,
  context: CheckTableContext,
): Markup {
  const { name, label, kind, statement, expected, verdict, checked } = property;
  // Ranks 0 and 1 are the unexpected and the unknown results.
  const attentionClass = rank < 2 ? ` off ${color}` : "";
  return markup`<tr class="check${attentionClass}"><td><span class="${color === undefined ? "soft" : `badge ${color}`}">${symbol && markup`<span aria-hidden="true">${getVerdictGlyph(symbol)}</span>`}${text}</span></td>
<td>${label !== undefined && markup`<b>${label}</b><br>`}${statement}<span class="under"><code>${name}</code> · ${kindLabels[kind]}</span></td>
<td>${expected === "broken" ? markup`<span class="meant">${isAllowedFailure(property) ? "allowed" : "expected"} to fail</span>` : expected}</td><td>${verdict}</td>
<td class="number">${countText(checked)}</td>
<td class="number">${renderFirstViolation(property, context)}</td>
<td class="reason">${property.reason}${renderExpectedReason(property)}${renderWitnessLinks(property, context)}</td></tr>
`;
}

/** Some checks apply to the whole run, so their violation has no specific time. */
function renderFirstViolation(
  { verdict, at }: PropertyResult,
  { caseNumber }: CheckTableContext,
): Markup {
  if (at !== undefined) {
    return markup`<a href="#${timeId(caseNumber, at)}">${instantText(at)}</a>`;
  }
  return markup`<span class="soft">${verdict === "broken" ? "whole run" : "never"}</span>`;
}

function renderExpectedReason(check: PropertyResult): Markup | undefined {
  const isPredicted = check.because !== undefined && !isAllowedFailure(check);
  const text = isPredicted ? `expected because ${check.because}` : describeStanding(check);
  return text === undefined ? undefined : markup`<span class="under">${text}</span>`;
}

const maxLinkedOperations = 6;

function renderWitnessLinks(
  { operations }: PropertyResult,
  { caseNumber }: CheckTableContext,
): Markup | undefined {
  if (operations.length === 0) return undefined;
  const links = operations
    .slice(0, maxLinkedOperations)
    .map((request) => markup` ${linkRequest(caseNumber, request)}`);
  return markup`<span class="under">shown by${links}${operations.length > links.length && " and others"}</span>`;
}
