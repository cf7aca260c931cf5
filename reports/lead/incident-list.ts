/** The list from which the reader chooses an incident. `browser/incidents.ts` makes it interactive. */

import { describeIncident, findHeadlineIncident } from "../../properties/outcome/incidents.ts";
import { describeOutcome } from "../../properties/outcome/outcome.ts";
import type { Incident } from "../../properties/results/incident.ts";
import { getCaseLabel } from "../../properties/results/lead.ts";
import type { RunResult } from "../../properties/results/run-result.ts";
import { countOf, instantText } from "../../sim/parts/text/number-text.ts";
import { type Markup, markup } from "../text/escape.ts";
import type { CaseView } from "../viewer/case-view.ts";
import { type CaseLimit, findExample, renderIncidentLimits } from "./broken-limits.ts";

export interface IncidentEntry {
  readonly view: CaseView;
  readonly incident: Incident;
  /** The numbers of its picture and animation, which incidents can share. */
  readonly parts: readonly number[];
  readonly isSelected: boolean;
}

const visibleRows = 3;

export function renderIncidentList(
  run: RunResult,
  entries: readonly IncidentEntry[],
  omitted: number,
  limits: readonly CaseLimit[],
): Markup | undefined {
  if (entries.length === 0) return undefined;
  // The banner already states the mechanism of its own incident.
  const headline =
    describeOutcome(run).cause && findHeadlineIncident(run)?.incident.cause.mechanism;
  const rows = entries.map((entry) => renderEntry(run, entry, limits, headline));
  const others = rows.length > visibleRows + 1 ? rows.splice(visibleRows) : [];
  return markup`<h2 class="eyebrow">${countOf(entries.length + omitted, "incident")}</h2><ul class="incident-list">${rows}</ul>${others.length > 0 && markup`<details><summary>${countOf(others.length + omitted, "more incident")}</summary><ul class="incident-list">${others}</ul>${omitted > 0 && markup`<p>The <a href="#raw">raw results</a> list ${countOf(omitted, "further incident")}.</p>`}</details>`}`;
}

function renderEntry(
  run: RunResult,
  { view, incident, parts, isSelected }: IncidentEntry,
  limits: readonly CaseLimit[],
  headlineCause?: string,
): Markup {
  const { id, from, until, count } = incident;
  const example = findExample(incident, limits);
  const { result } = view.recording;
  const { mechanism, ...otherCauses } = incident.cause;
  const unstated = mechanism === headlineCause ? { ...incident, cause: otherCauses } : incident;
  const { label, cause } = describeIncident(unstated, result);
  const link = `case=${view.number}&incident=${id}`;
  const margin = Math.max(1_000_000, Math.round((until - from) / 2));
  const [start, end] = [Math.max(0, from - margin), Math.min(view.span.until, until + margin)];
  const zoom =
    end - start < view.span.until * 0.75 && markup` data-from="${start}" data-until="${end}"`;
  // The other labels already contain their count.
  const affected =
    (incident.kind === "outage" || incident.kind === "lag") &&
    `${countOf(count, "request")}${incident.reads ? `, including ${countOf(incident.reads, "read")}` : ""}`;
  const times = new Set([from, until].map((at) => instantText(at, 2)));
  return markup`<li id="${link}" data-case="${view.number}" data-incident="${id}" data-parts="${parts.join(" ")}" aria-current="${String(isSelected)}"${zoom}><span class="soft">${[...times].join(" to ")}</span><p><a href="#${link}">${run.cases.length > 1 && `${getCaseLabel(run, result)}: `}${label}</a> <span class="soft">${cause}</span>${renderIncidentLimits(run, incident, limits)}</p><span class="soft">${affected} ${example !== undefined && markup`<a href="#${link}&amp;op=${example}" data-example="${example}">Example: r${example}</a>`}</span></li>`;
}
