/** Renders one request: the reason for its result, where its time went, and its attempts. */

import { unservedKinds, unservedWords } from "../../sim/client/unserved.ts";
import { instantText, lengthText } from "../../sim/parts/text/number-text.ts";
import { type Markup, type MarkupPart, markup } from "../text/escape.ts";
import { fromDeltas, requestFlags } from "../viewer/request-table.ts";
import {
  describeBlocked,
  describeLongWait,
  describeResponse,
  describeStep,
  splitLatency,
  stepTones,
} from "./path-text.ts";
import {
  type CaseRequests,
  findRequest,
  type InspectedRequest,
  type PathStep,
  type RequestDetails,
  readMessage,
} from "./request-details.ts";

const otherProblems = ["stale", "lost", "slow"] as const;

export const problemNames = [...Object.values(unservedWords), ...otherProblems];

/** An unserved request has one word, which is that of its last flag. */
export function listProblems(flags: number): readonly string[] {
  const kind = unservedKinds.findLast((each) => flags & requestFlags[each]);
  const others = otherProblems.filter((name) => flags & requestFlags[name]);
  return kind ? [unservedWords[kind], ...others] : others;
}

export const renderStatus = (flags: number): Markup =>
  markup`<span${flags > requestFlags.write && markup` class="${flags & requestFlags.lost ? "lost" : "problem"}"`}>${listProblems(flags).join(", ") || "served"}</span>`;

const renderParagraph = (sentences: readonly MarkupPart[]) =>
  sentences.some(Boolean) && markup`<p>${sentences.map((each) => each && [each, " "])}</p>`;

function renderReasons(data: CaseRequests, request: InspectedRequest): MarkupPart {
  const { details, table } = data;
  const { row, start, end, flags, attempts } = request;
  const reasons = details.reasons[row]!.map((index) => details.texts[index]!);
  const [longest] = splitLatency(request);
  if (flags & requestFlags.slow)
    reasons.push(
      `This request was slow (over ${lengthText(table.slowLatency)}). The largest part was ${longest!.label}, ${lengthText(longest!.length)}.`,
    );
  const incidents = details.incidents.filter(({ rowDeltas }) =>
    fromDeltas(rowDeltas).includes(row),
  );
  const faults = details.faults.filter(({ from, until }) => from <= end && start < until);
  // A message that took under a tenth of an attempt's time does not explain its result.
  const obstacles = attempts.flatMap((attempt) =>
    attempt.steps
      .filter((step) => step.start <= attempt.end)
      .filter(
        ({ kind, start: sent, end: arrived }) =>
          kind === "dropped" || 10 * (arrived - sent) >= attempt.end - attempt.start,
      ),
  );
  const paragraphs = [
    reasons.length === 0 ? ["This request was served on its first attempt."] : reasons,
    [flags & (requestFlags.slow | requestFlags.failed) ? describeLongWait(details, request) : ""],
    describeResponse(data, request),
    flags > requestFlags.write || attempts.length > 1 ? describeBlocked(details, obstacles) : [],
    ...incidents.map(({ text }) => [markup`<b>Incident:</b>`, text]),
    ...faults.map(({ text, from, until }) => [
      markup`<b>Active fault:</b>`,
      `${text} (${instantText(from)} to ${instantText(until)}).`,
    ]),
  ];
  return markup`<div class="request-why">${paragraphs.map(renderParagraph)}</div>`;
}

/** In a longer path, such as a router's search for the leader, repeated steps share a row. */
const maxSeparateSteps = 40;

/** Most marks exist only to measure test coverage. */
const informativeMark =
  /throttled|conflict|deadlock|time-out|stepped-down|read-repair|waits-|retried/;

function renderAttempt(
  details: RequestDetails,
  { attempts, flags }: InspectedRequest,
  index: number,
  selectedId: number,
): Markup {
  const { id, start, end, backoff, result, steps, criticalPath } = attempts[index]!;
  const isLast = index === attempts.length - 1;
  const hasFailed = !isLast || (flags & requestFlags.failed) !== 0;
  const toPercent = (time: number) => Math.min(100, (100 * (time - start)) / (end - start || 1));
  const renderStep = (repeats: readonly PathStep[]): Markup => {
    const step = repeats[0]!;
    const length = repeats.reduce((sum, each) => sum + each.end - each.start, 0);
    const tone = step.fault === undefined ? stepTones[step.kind] : "unknown";
    // The trace records a drop when the connection gives up, which says nothing about the request.
    const isDropped = step.kind === "dropped";
    const isBold = isDropped ? hasFailed && step.start <= end : criticalPath.includes(step);
    const overrun =
      !isDropped && step.end > end && `ends ${lengthText(step.end - end)} after the attempt`;
    const bar =
      step.start > end
        ? "after the attempt"
        : markup`<div>${repeats.map((each) => markup`<i style="margin-left:${toPercent(each.start)}%;width:${isDropped ? 0 : toPercent(each.end) - toPercent(each.start)}%;background:var(--${tone})"></i>`)}</div>${overrun}`;
    const marks = steps.filter(
      ({ kind, parent, label }) =>
        kind === "mark" && parent === step && informativeMark.test(label),
    );
    return markup`<tr class="${tone === "unknown" ? "problem" : !isBold && "soft"}${isBold && " critical"}"><td>${describeStep(details, step)}${repeats.length > 1 && ` (${repeats.length} times)`}${marks.map((mark) => markup`<span class="under">${describeStep(details, mark)}</span>`)}</td><td class="number">+${lengthText(step.start - start)}</td><td class="number">${isDropped ? "–" : lengthText(length)}</td><td>${bar}</td></tr>`;
  };
  const heading = `Attempt ${index + 1} (r${id}) at ${instantText(start, 6)}${backoff > 0 ? `, after a backoff of ${lengthText(backoff)}` : ""}: ${result}, ${lengthText(end - start)}`;
  if (steps.length === 0) return markup`<p class="small">${heading}</p>`;
  const rows = steps
    .filter(({ kind }) => kind !== "mark")
    .sort((one, other) => one.start - other.start);
  const groups = new Map<string | PathStep, PathStep[]>();
  for (const step of rows) {
    const key = rows.length > maxSeparateSteps ? describeStep(details, step) : step;
    groups.set(key, [...(groups.get(key) ?? []), step]);
  }
  return markup`<details id="attempt-${id}"${(id === selectedId || (isLast && selectedId === attempts[0]!.id)) && markup` open`}><summary>${heading}</summary><table class="waterfall"><thead><tr><th>Step${criticalPath.length > 0 && " (bold: the path to the response, and the dropped messages of a failed attempt)"}</th><th class="number">Start</th><th class="number">Duration</th><th>Timeline</th></tr></thead><tbody>${[...groups.values()].map(renderStep)}</tbody></table></details>`;
}

export function renderRequestCard(data: CaseRequests, id: number): Markup {
  const { details } = data;
  const request = findRequest(data, id);
  const command = markup`<code>${details.traceCommand} --request r${id}</code> prints its events.`;
  if (request === undefined)
    return markup`<p>This page has no request r${id}. If the run has one, ${command}</p>`;
  const { summary, client, start, end, flags, attempts, row } = request;
  const shares = splitLatency(request);
  const hasPath = details.pathHops[row]!.length > 0;
  return markup`<h3>r${id} <code>${summary}</code> ${row < data.table.id.length && renderStatus(flags)}</h3>
<p class="small soft">${id !== request.id && markup`<b>r${id} is attempt ${attempts.findIndex((each) => each.id === id) + 1} of the request r${request.id}.</b> `}Sent by ${client} at ${instantText(start, 6)}. Latency: ${lengthText(end - start)}.</p>${renderReasons(data, request)}
<div class="time-shares">${shares.map(({ tone, length }) => markup`<i style="flex:${length};background:var(--${tone})"></i>`)}</div>
<ul class="key-list" aria-label="Where the time went">${shares.map(({ label, tone, length }) => markup`<li><i style="background:var(--${tone})"></i>${label} ${lengthText(length)}</li>`)}</ul>
${attempts.map((_, index) => renderAttempt(details, request, index, id))}
<p class="small soft">${!hasPath && "This page does not contain the path of this request. "}${command}</p><p><button type="button" data-zoom="${start} ${end}">Zoom the charts to this request</button></p>`;
}

export function renderEventCard({ details }: CaseRequests, event: number): Markup {
  const message = details.messages.find((each) => each[3] === event);
  if (message === undefined)
    return markup`<p>This page has no event ${event}. <code>${details.traceCommand}</code> prints all events.</p>`;
  const step = readMessage(details, message);
  return markup`<h3>Event ${event}</h3><p>${describeStep(details, step)}. Sent at ${instantText(step.start, 6)} and handled ${lengthText(step.end - step.start)} later.</p><p><button type="button" data-zoom="${step.start} ${step.end}">Zoom the charts to this message</button></p>`;
}
