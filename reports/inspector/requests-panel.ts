/** The panel for single requests. `browser/inspector.ts` fills it. */

import { describeIncident } from "../../properties/outcome/incidents.ts";
import { formatRequest } from "../../properties/outcome/operation-text.ts";
import { getCheckLabel } from "../../properties/results/lead.ts";
import type {
  PropertyResult,
  RunRecording,
  RunResult,
} from "../../properties/results/run-result.ts";
import { countOf, countText, instantText } from "../../sim/parts/text/number-text.ts";
import { renderDisclosure } from "../layout/collapsed-panel.ts";
import { formatReportCommand } from "../layout/inputs-panel.ts";
import { renderHtmlTable } from "../layout/table.ts";
import { type Markup, markup } from "../text/escape.ts";
import type { CaseView } from "../viewer/case-view.ts";
import { renderData } from "../viewer/page-data.ts";
import { packRequests } from "../viewer/request-table.ts";
import { linkRequest } from "./path-text.ts";
import { listProblems, problemNames } from "./request-card.ts";
import { buildRequestDetails } from "./request-data.ts";
import { describeResult } from "./request-reasons.ts";

function renderFilters({
  allRequests,
  recording: { result, incidentRequests },
  number,
}: CaseView): Markup {
  const byFlags = new Map<number, number>();
  for (const flags of allRequests.flags) byFlags.set(flags, (byFlags.get(flags) ?? 0) + 1);
  const options = ["all", ...problemNames].map((name) => {
    const matching = [...byFlags].filter(
      ([flags]) => name === "all" || listProblems(flags).includes(name),
    );
    const count = matching.reduce((sum, [, each]) => sum + each, 0);
    return (
      count > 0 &&
      markup`<label><input type="radio" name="requests-${number}" value="${name}"${name === "all" && markup` checked`}> ${name} <b>${countText(count)}</b></label>`
    );
  });
  const incidents = (result.facts.incidents ?? [])
    .filter(({ id }) => incidentRequests?.[id]?.length)
    .map(
      (incident) =>
        markup`<option value="${incident.id}">${describeIncident(incident, result).label}</option>`,
    );
  return markup`<div class="request-filters" hidden><span role="radiogroup" aria-label="Result">${options}</span>${incidents.length > 0 && markup`<select aria-label="Incident"><option value="">Filter by incident</option>${incidents}</select>`}<input type="search" aria-label="Find requests" placeholder="ID, key, client or error"></div>`;
}

function renderWitnesses(
  { number, selectedRequests, requests }: CaseView,
  check: PropertyResult,
): Markup {
  const ids = new Set(check.operations.slice(0, 12));
  const rows = selectedRequests.flat().filter(({ request }) => ids.has(request));
  const order = check.order.filter((id) => ids.has(id));
  const describe = (attempt: (typeof rows)[number]) => {
    const flags = requests.flags[requests.id.indexOf(attempt.retryOf ?? attempt.request)] ?? 0;
    const problem = listProblems(flags).find((name) => name === "lost" || name === "stale");
    return problem && attempt.outcome === "ok" ? `served, but ${problem}` : describeResult(attempt);
  };
  const table = renderHtmlTable({
    rows: rows.sort((one, other) => one.invoked - other.invoked),
    columns: [
      { head: "ID", cell: ({ request }) => linkRequest(number, request) },
      { head: "Client", cell: ({ process }) => process },
      { head: "Request", cell: (operation) => markup`<code>${formatRequest(operation)}</code>` },
      { head: "From", number: true, cell: ({ invoked }) => instantText(invoked, 6) },
      {
        head: "Until",
        number: true,
        cell: ({ completed }) => (completed === undefined ? "open" : instantText(completed, 6)),
      },
      { head: "Result", cell: describe },
    ],
  });
  // As in `renderCollapsedPanel`, this is drawn when the panel opens.
  return markup`<noscript><p class="finding"><b>${getCheckLabel(check)}</b>: ${check.reason}${order.length > 0 && ` The longest valid order has only r${order.join(", then r")}.`}</p><div class="wide witness">${table}</div></noscript>`;
}

export function renderRequestsPanel(
  view: CaseView,
  run: RunResult,
  inputs?: RunRecording["inputs"],
): Markup {
  const { number, recording, requests } = view;
  const trace = inputs?.runFile
    ? formatReportCommand("trace", inputs)
    : run.replay.replace(" run ", " trace ");
  const details = buildRequestDetails(view, run.cases.length, trace);
  const violated = recording.result.properties.find(
    ({ verdict, operations }) => verdict === "broken" && operations.length > 0,
  );
  const pathCount = requests.id.filter((_, row) => details.pathHops[row]!.length > 0).length;
  const limitNote =
    pathCount < requests.total &&
    `To stay small, this page lists ${countText(requests.id.length)} of ${countOf(requests.total, "request")} and has the paths of ${countText(pathCount)}, starting with those of incidents. `;
  const unidentifiedNote =
    recording.result.facts.incidents?.some(({ isUnidentified }) => isUnidentified) &&
    "The data shows how many requests an incident affected, but does not identify all of them. ";
  const list = renderDisclosure(
    `case-${number}-operations`,
    "Requests",
    "What happened to each request, and why?",
    markup`${violated && renderWitnesses(view, violated)}<div class="inspector" data-requests="${number}">${renderFilters(view)}<div class="request-list"></div><p class="request-pages small soft" hidden><output></output><button type="button" data-page="-1">Previous</button><button type="button" data-page="1">Next</button></p><div class="request-card" role="group" aria-label="Selection" tabindex="-1" hidden></div></div>
<p class="small soft note">${limitNote}${unidentifiedNote}<code>${details.traceCommand} --request rN</code> prints the events of any request.</p>`,
  );
  return markup`${list}${renderData(`requests-${number}`, packRequests(requests), recording)}${renderData(`request-details-${number}`, details, recording)}`;
}
