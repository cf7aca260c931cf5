/** Says what broke each limit: in the row of its incident or, without one, above the picture. */

import { type LimitCause, listLimitCauses } from "../../properties/facts/limit-causes.ts";
import { getRequestId, overlapsRequest } from "../../properties/facts/limit-rules.ts";
import { listFailuresToExplain } from "../../properties/facts/violated-checks.ts";
import { findHeadlineIncident, listCheckIncidents } from "../../properties/outcome/incidents.ts";
import { describeOverload } from "../../properties/outcome/load-text.ts";
import { formatRequest } from "../../properties/outcome/operation-text.ts";
import type { Incident } from "../../properties/results/incident.ts";
import { getCaseLabel, getCheckLabel } from "../../properties/results/lead.ts";
import { listCaseChecks } from "../../properties/results/limit-results.ts";
import type { RunResult } from "../../properties/results/run-result.ts";
import { isServed } from "../../sim/client/request-classes.ts";
import type { SentRequest } from "../../sim/client/request-latency.ts";
import { classifyUnserved, unservedWords } from "../../sim/client/unserved.ts";
import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import { countOf, countText, instantText, lengthText } from "../../sim/parts/text/number-text.ts";
import { splitLatency } from "../inspector/path-text.ts";
import { buildRequestDetails } from "../inspector/request-data.ts";
import { findRequest } from "../inspector/request-details.ts";
import { type Markup, type MarkupPart, markup } from "../text/escape.ts";
import { operationId } from "../text/links.ts";
import { type CaseView, createCaseView } from "../viewer/case-view.ts";

export interface CaseLimit extends LimitCause {
  readonly view: CaseView;
}

export const listBrokenLimits = (
  run: RunResult,
  cases: readonly CaseView[],
): readonly CaseLimit[] =>
  cases.flatMap((view) =>
    listLimitCauses(view.recording, listCaseChecks(run, view.recording.result)).map((cause) => ({
      ...cause,
      view,
    })),
  );

/** A failed check matters more than a broken limit, and that more than the rest of the outcome. */
export function findOpeningIncident(
  run: RunResult,
  cases: readonly CaseView[],
  limits: readonly CaseLimit[],
) {
  const [failure] = listFailuresToExplain(run.cases);
  const [incident] = failure
    ? listCheckIncidents(cases[failure.index]!.recording, failure.check)
    : [];
  if (incident) return { caseIndex: failure!.index, incident };
  const limit = limits.find((each) => each.incident);
  return limit && !failure
    ? { caseIndex: limit.view.number - 1, incident: limit.incident! }
    : findHeadlineIncident(run);
}

/** The example of an incident that broke a limit is its worst request. */
export function findExample(incident: Incident, limits: readonly CaseLimit[]): number | undefined {
  const { worst } = limits.find((each) => each.incident === incident && each.worst) ?? {};
  return worst ? getRequestId(worst.last) : incident.examples[0];
}

/** Chooses the request for the page's `trace` command. */
export function findTraceExample(
  opening: ReturnType<typeof findOpeningIncident>,
  limits: readonly CaseLimit[],
) {
  const request = opening && findExample(opening.incident, limits);
  if (request !== undefined) return { caseIndex: opening!.caseIndex, request };
  const limit = limits.find(({ worst }) => worst);
  return limit && { caseIndex: limit.view.number - 1, request: getRequestId(limit.worst!.last) };
}

function nameLimit({ check }: LimitCause, { lead }: RunResult): string {
  const { limit } = check;
  return `"${limit ? `${limit.subject} ${limit.range}` : getCheckLabel(check, lead)}"`;
}

/** For example, "failed after 1.58 s". */
function describeEnd({ last, latency }: SentRequest): string {
  const word = isServed(last) ? "served" : unservedWords[classifyUnserved(last)!];
  return `${word === "failed" ? word : `was ${word}`} after ${lengthText(latency)}`;
}

function describeSlowShare({ tally, incident, view }: CaseLimit): string | undefined {
  if (tally?.maxLatency === undefined || tally.harmed.length === 0) return undefined;
  const [slow, all] = [countText(tally.harmed.length), countOf(tally.requests.length, "request")];
  const limit = lengthText(tally.maxLatency);
  if (incident)
    return `In it, ${slow} of the ${all} that the limit covers took longer than ${limit}.`;
  const scope = view.recording.result.facts.incidents ? "Outside the incidents, " : "";
  return `${scope}${slow} of the ${all} that it covers took longer than ${limit}.`;
}

export function renderIncidentLimits(
  run: RunResult,
  incident: Incident,
  all: readonly CaseLimit[],
): MarkupPart {
  const limits = all.filter((each) => each.incident === incident);
  if (limits.length === 0) return undefined;
  const sentences = [false, true].map((isShared) => {
    const names = limits
      .filter((it) => Boolean(it.isShared) === isShared)
      .map((it) => nameLimit(it, run));
    const subject = isShared ? "Together with smaller incidents, this" : "This";
    return (
      names.length > 0 &&
      `${subject} broke the ${names.length > 1 ? "limits" : "limit"} ${joinWithAnd(names)}. `
    );
  });
  const { worst } = limits.find((each) => each.worst) ?? {};
  const hasWaited = worst && incident.unserved !== undefined;
  return markup`<span class="broken-limit"><b>✖ ${sentences}</b>${limits.length === 1 && describeSlowShare(limits[0]!)}${hasWaited && ` The worst request, r${getRequestId(worst.last)}, ${describeEnd(worst)}.`}</span>`;
}

/** A file can have many cases that break the same limit. */
const maxListed = 4;

/** Explains the limits that no incident broke. */
export function renderOtherLimits(run: RunResult, all: readonly CaseLimit[]): Markup | undefined {
  const limits = all.filter(({ incident, worst, overload }) => !incident && (worst ?? overload));
  if (limits.length === 0) return undefined;
  const paragraphs = limits.slice(0, maxListed).map((limit) => {
    const { view, overload, worst } = limit;
    const { result } = view.recording;
    const scope = run.cases.length > 1 && ` in the case "${getCaseLabel(run, result)}"`;
    const name = markup`the limit ${nameLimit(limit, run)}${scope}`;
    // An overload that has not yet throttled cannot have slowed a request.
    if (overload && !limit.tally?.harmed.length)
      return markup`<p><b>✖ An overload broke ${name}:</b> ${describeOverload(overload)}.</p>`;
    const subject = limit.tally?.maxLatency === undefined ? "No incident" : "Slow requests";
    return markup`<p><b>✖ ${subject} broke ${name}.</b> ${describeSlowShare(limit)} ${renderWorst(limit, worst!)}</p>`;
  });
  const omitted = limits.length - maxListed;
  return markup`<div id="broken-limits" class="broken-limit">${paragraphs}${omitted > 0 && markup`<p>The summary has ${countOf(omitted, "more broken limit")}.</p>`}</div>`;
}

function renderWorst({ view, tally, check }: CaseLimit, worst: SentRequest): Markup {
  const id = getRequestId(worst.last);
  const request = markup`<a href="#${operationId(view.number, id)}">r${id}</a>, <code>${formatRequest(worst.last)}</code>, sent at ${instantText(worst.invoked)}`;
  if (tally === undefined)
    return markup`${check.operations.length > 0 ? "The check cites" : "The write with the longest lag was"} ${request}.`;
  const faults = view.recording.result.faults.filter((fault) => overlapsRequest(fault, worst));
  const active =
    faults.length === 0
      ? "No fault was active."
      : `At that time, ${joinWithAnd(faults.map(({ summary }) => summary))}.`;
  return markup`The worst was ${request}, which ${describeEnd(worst)}${describeTimeShares(view, id)}. ${active}`;
}

/** Lists the largest parts of a request's latency, as its card does. */
function describeTimeShares({ recording, number }: CaseView, id: number): string {
  const operations = recording.operations.filter((each) => getRequestId(each) === id);
  const view = createCaseView({ ...recording, operations }, number);
  const details = buildRequestDetails(view, 1, "");
  const request = findRequest({ number, table: view.requests, details }, id);
  if (!request?.attempts.some(({ steps }) => steps.length > 0)) return "";
  const shares = splitLatency(request).slice(0, 3);
  return ` (${shares.map(({ label, length }) => `${label}: ${lengthText(length)}`).join(", ")})`;
}
