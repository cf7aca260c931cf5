/**
 * Draws an animation's requests in event order rather than to scale, so that their order is visible
 * whether they are a millisecond or a minute apart.
 */

import {
  formatOperation,
  formatOutcome,
  formatRequest,
} from "../../properties/outcome/operation-text.ts";
import type { Operation } from "../../sim/client/history.ts";
import { countOf, lengthText } from "../../sim/parts/text/number-text.ts";
import { fitText } from "../drawing/text-fit.ts";
import { type Markup, markup } from "../text/escape.ts";

const left = 150;
const width = 1120;
const rowHeight = 40;
/** The maximum distance between consecutive event times. */
const maxStep = 230;

export function drawOperationOrder(
  operations: readonly Operation[],
  violating: ReadonlySet<number>,
): Markup | undefined {
  if (operations.length < 2) return undefined;
  const instants = operations.flatMap(({ invoked, completed }) =>
    completed === undefined ? [invoked] : [invoked, completed],
  );
  const eventTimes: readonly number[] = [...new Set(instants)].sort((one, other) => one - other);
  const step = Math.min(maxStep, (width - left - 10) / Math.max(eventTimes.length - 1, 1));
  const x = (at: number | undefined): number =>
    at === undefined ? width - 10 : left + eventTimes.indexOf(at) * step;
  const boxes = operations.map((operation, index) => {
    const { request, invoked, completed, process, outcome } = operation;
    const [from, until] = [x(invoked), x(completed)];
    const styleName = violating.has(request) ? "wrong" : outcome;
    const text =
      outcome === "ok"
        ? formatRequest(operation)
        : `${formatRequest(operation)}: ${formatOutcome(operation)}`;
    const y = index * rowHeight + 8;
    return markup`<text class="film-status" x="0" y="${y + 19}" text-anchor="start">${process}</text><g class="film-asked is-${styleName}"><title>${formatOperation(operation)}</title><rect x="${from}" y="${y}" width="${until - from}" height="28" rx="4"/><text x="${from + 9}" y="${y + 19}">${fitText(text, until - from - 14, { size: 13, style: "monospace" })}</text></g>${drawGap(operations[index - 1], operation, { x, y })}`;
  });
  const height = operations.length * rowHeight + 8;
  return markup`<figure class="film-order"><figcaption>The same requests in event order (not to scale).</figcaption><svg viewBox="0 0 ${width} ${height}" role="group" aria-label="${countOf(operations.length, "request")} in event order">${boxes}</svg></figure>`;
}

/** Draws the gap between the end of one request and the start of the next. */
function drawGap(
  before: Operation | undefined,
  { invoked }: Operation,
  { x, y }: { x(at: number | undefined): number; readonly y: number },
): Markup | undefined {
  const end = before?.completed;
  if (end === undefined || end >= invoked) return undefined;
  const [from, until] = [x(end), x(invoked)];
  return markup`<path class="film-between-two" d="M${from} ${y - 18}H${until}M${from} ${y - 24}v12M${until} ${y - 24}v12"/><text class="film-gap" x="${(from + until) / 2}" y="${y - 24}">${lengthText(invoked - end)}</text>`;
}
