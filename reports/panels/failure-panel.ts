/** Explains a failed check with a timeline: that of its minimal run, or else that of its violation. */

import { listFailuresToExplain } from "../../properties/facts/violated-checks.ts";
import { formatInstant } from "../../properties/failure-timeline/request-entries.ts";
import { listViolationTimeline } from "../../properties/failure-timeline/violation-timeline.ts";
import { describeIncident, listCheckIncidents } from "../../properties/outcome/incidents.ts";
import { getCaseLabel, getCheckLabel } from "../../properties/results/lead.ts";
import type { FailureTimelineEntry, MinimalRun } from "../../properties/results/minimal-run.ts";
import type {
  CaseRecording,
  PropertyResult,
  RunRecording,
} from "../../properties/results/run-result.ts";
import { type Markup, markup } from "../text/escape.ts";

export function renderFailurePanel({ result, cases, leastRun }: RunRecording): Markup | undefined {
  const failures = listFailuresToExplain(result.cases);
  const shrunk = failures.find(
    (each) => each.result.name === leastRun?.case && each.check.name === leastRun.property,
  );
  const failure = shrunk ?? failures[0];
  if (failure === undefined) return undefined;
  const { check, index } = failure;
  const minimal = shrunk && leastRun;
  const scope = cases.length > 1 ? ` in the case "${getCaseLabel(result, failure.result)}"` : "";
  const subject = `"${getCheckLabel(check, result.lead)}"${scope}`;
  const [introduction, timeline, reason] = minimal?.timeline
    ? [
        `The run was shrunk until only this remained, and ${subject} still fails. The times and values are those of the shrunk run.`,
        minimal.timeline,
        minimal.reason,
      ]
    : [
        `The requests that show the failure of ${subject}, with this run's faults and status changes.${minimal?.isLeast === false ? " Shrinking did not finish." : ""}`,
        listViolationTimeline(cases[index]!, check),
        check.reason,
      ];
  const causes = [describeCause(cases[index]!, check), minimal && describeSettings(minimal)];
  return markup`<section id="why"><h2>Why it failed</h2><p class="small soft">${introduction}</p>
<ol>${timeline.map((entry) => renderEntry(entry, reason))}</ol>${causes.map((text) => text && markup`<p>${text}</p>`)}</section>
`;
}

function renderEntry({ at, kind, text, note }: FailureTimelineEntry, reason: string): Markup {
  const detail = kind === "failure" ? reason : note;
  return markup`<li class="is-${kind}"><time>${formatInstant(at)}</time><p><span>${text}</span>${detail && markup` <span class="soft">— ${detail}</span>`}</p></li>`;
}

/** States the recorded or tested cause of the incident that contains the check's requests. */
function describeCause(recording: CaseRecording, check: PropertyResult): string | undefined {
  const incident = listCheckIncidents(recording, check).find(
    ({ cause }) => cause.mechanism ?? cause.test,
  );
  if (incident === undefined) return undefined;
  const { label, cause } = describeIncident(incident, recording.result);
  return `${label} in the whole run: ${cause}.`;
}

/** Each changed setting was tested by a rerun without it. */
function describeSettings({ settings }: MinimalRun): string {
  const list = (isNecessary: boolean) =>
    settings.filter((each) => each.isNecessary === isNecessary).map(({ text }) => text);
  const [necessary, others] = [list(true), list(false)];
  return [
    necessary.length > 0 && `The shrunk run passes without ${necessary.join(", or without ")}.`,
    others.length > 0 && `The shrunk run still fails without ${others.join(", or without ")}.`,
  ]
    .filter(Boolean)
    .join(" ");
}
