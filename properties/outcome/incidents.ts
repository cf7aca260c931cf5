/** Ranks and words the incidents of a case. The order follows the findings of its outcome. */

import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { countOf, countText, lengthText } from "../../sim/parts/text/number-text.ts";
import { describePlaces } from "../facts/place-names.ts";
import type { Incident, IncidentKind } from "../results/incident.ts";
import { type LeadPicture, selectLeadCases } from "../results/lead.ts";
import type { Topic } from "../results/outcome-result.ts";
import type {
  CaseRecording,
  CaseResult,
  PropertyResult,
  RunResult,
} from "../results/run-result.ts";
import { examineCase } from "./case-outcome.ts";
import { describeCauseTest, describeFaults, staleNouns } from "./cause-text.ts";
import {
  describeLoss,
  describePhases,
  describeRepeats,
  describeSeries,
  formatOutageLength,
  lossWordings,
} from "./fact-text.ts";
import { capitalize, type Problem } from "./findings.ts";
import { selectIncidents } from "./incident-selection.ts";
import { listTableProblems, opensWithCapacity } from "./outcome.ts";
import { nameLimit, summarizeThrottling } from "./throttling-text.ts";
import { listUnserved } from "./unserved-text.ts";
import { listViolations } from "./violations.ts";

/** The incident that the case's outcome is about comes first. */
export function rankIncidents(result: CaseResult): Incident[] {
  const { facts } = result;
  if (facts.incidents === undefined) return [];
  const { stated, problems } = examineCase(result);
  return [...new Set([...selectAll([...stated, ...problems], result), ...facts.incidents])];
}

/** Lists the incidents that a failed check is about, the most important first. */
export const listCheckIncidents = (
  { result, incidentRequests = {} }: CaseRecording,
  { name, operations }: PropertyResult,
): Incident[] =>
  rankIncidents(result).filter(
    ({ id, kind, scope }) =>
      scope.check === name ||
      (["loss", "stale-reads"].includes(kind) &&
        incidentRequests[id]?.some((request) => operations.includes(request))),
  );

const kindsByPicture: Partial<Record<LeadPicture, readonly IncidentKind[]>> = {
  throttling: ["throttling"],
  lag: ["lag", "stale-reads"],
};

/** Returns undefined if the run's headline is about no incident, as when it compares latencies. */
export function findHeadlineIncident(
  run: RunResult,
): { readonly caseIndex: number; readonly incident: Incident } | undefined {
  const isAboutTable = opensWithCapacity(run);
  const [caseIndex = 0] = isAboutTable ? [0] : selectLeadCases(run);
  const result = run.cases[caseIndex];
  if (result?.facts.incidents === undefined) return undefined;
  const [incident] = isAboutTable
    ? selectAll(listTableProblems(examineCase(result)), result)
    : [findCaseHeadline(result, run.subject?.covers, run.lead?.picture)];
  return incident && { caseIndex, incident };
}

const selectAll = (problems: readonly Problem[], { facts }: CaseResult) =>
  problems.flatMap((problem) => selectIncidents(problem, facts));

/** @param covers the topics that the scenario's own outcome states about the case, if it has one */
export function findCaseHeadline(
  result: CaseResult,
  covers: readonly Topic[] | undefined,
  picture: LeadPicture | undefined,
): Incident | undefined {
  const { stated, problems } = examineCase(result);
  if (covers === undefined) return selectAll(stated, result)[0];
  const isCovered = ({ aspect }: Problem) => covers.includes(aspect);
  const covered = selectAll(problems.filter(isCovered), result);
  const kinds = picture && kindsByPicture[picture];
  return kinds
    ? [...covered, ...rankIncidents(result)].find(({ kind }) => kinds.includes(kind))
    : covered[0];
}

/** The label has no time. The cause is a clause that starts in lower case. */
export function describeIncident(
  incident: Incident,
  result: CaseResult,
): { readonly label: string; readonly cause?: string } {
  const { limit, mechanism } = incident.cause;
  const throttling = result.facts.throttling?.[limit ?? -1];
  const cause = [
    throttling && incident.kind === "lag"
      ? `its updates were throttled at ${nameLimit(throttling)}`
      : throttling
        ? summarizeThrottling(throttling)
        : mechanism,
    describeFaults(incident, result.faults),
    incident.outage && describePhases(incident.outage),
    describeCauseTest(incident, result.faults),
  ]
    .filter(Boolean)
    .join("; ");
  return { label: capitalize(labelIncident(incident, result)), ...(cause && { cause }) };
}

function labelIncident(incident: Incident, result: CaseResult): string {
  const { kind, scope, count, unserved = 0, isLowerBound } = incident;
  switch (kind) {
    case "loss":
      return describeLoss({ kind: scope.loss!, count, ...(isLowerBound && { isLowerBound }) });
    case "violation":
      return (
        listViolations(result).find(({ check }) => check.name === scope.check)?.text ??
        describeRepeats(result.facts.writes)!
      );
    case "outage":
      return labelOutage(incident);
    case "throttling":
    case "failures": {
      const retried = `${countOf(count - unserved, "request")} throttled and retried`;
      if (unserved === 0) return retried;
      return `${countOf(unserved, "request")} ${nameUnserved(scope.failure, result)}${unserved < count ? `, and ${countText(count - unserved)} more served on a retry` : ""}`;
    }
    case "lag": {
      const { kind: destination, name, max } = scope.lag!;
      const subjects = {
        index: `GSI ${name}`,
        region: `replication to ${name}`,
        stream: "the stream consumer",
      };
      return `${subjects[destination]} lagged by ${isLowerBound ? "at least" : "up to"} ${lengthText(max)}`;
    }
    case "stale-reads":
      return countOf(count, `stale ${staleNouns[scope.source ?? "get"]}`);
  }
}

/** An incident covers one cause, whose requests can have ended in different ways. */
function nameUnserved(cause: Incident["scope"]["failure"], { facts }: CaseResult): string {
  const [only, other] = listUnserved(facts.requests).filter(({ members }) =>
    members.some((each) => each.cause === cause),
  );
  return other ? "not served" : (only?.phrase ?? cause!);
}

function labelOutage({ scope, outage }: Incident): string {
  const { series, places, partitions, isPartial, isOneSide, hasRolledBackWrites } = outage!;
  const { access, side } = scope;
  const origin = places ? ` from ${describePlaces(places)}` : "";
  const place = side ? " on the minority side" : isOneSide ? " on one side" : "";
  if (series)
    return `${countOf(series.count, `shorter ${access} outage`)}${place}, ${lengthText(series.total)} in total`;
  const keys = partitions || isPartial ? ` ${access === "read" ? "of" : "to"} some keys` : "";
  return `${access}s${origin}${keys} unavailable${hasRolledBackWrites ? " or rolled back" : ""} for ${formatOutageLength(outage!)}${place}${describeSeries(outage!)}`;
}

const [maxSubjects, maxTimes] = [2, 3];

/** Lists the incidents with different causes, or else says when the problems occurred. */
export function describeRecurrences(result: CaseResult): readonly string[] {
  const groups = groupBy(rankIncidents(result), ({ kind, scope }) => {
    const { access, side, loss, source = "get", failure, places } = scope;
    if (kind === "outage")
      return places && !side ? undefined : `${side ? "minority " : ""}${access} outages`;
    if (loss) return lossWordings[loss].join("s ");
    if (kind === "stale-reads") return `stale ${staleNouns[source]}s`;
    return failure === "throttled" ? "requests throttled at least once" : undefined;
  });
  const texts = [...groups].flatMap(([subject, incidents]) => {
    if (incidents[0]!.outage !== undefined) {
      const times = incidents
        .slice(0, maxTimes)
        .sort((one, other) => one.from - other.from)
        .map(({ outage }) => `${formatOutageLength(outage!)} at ${lengthText(outage!.from)}`);
      return incidents.length < 2
        ? []
        : `${subject}: ${times.join(", ")}${incidents.length > maxTimes ? " and others" : ""}`;
    }
    const during = incidents.reduce((sum, { duringFaults = 0 }) => sum + duringFaults, 0);
    const outside = incidents.reduce((sum, { count }) => sum + count, -during);
    const isAftermath = incidents.every(({ from }) =>
      result.faults.some((each) => each.from <= from),
    );
    return during === 0 || outside === 0
      ? []
      : `${subject}: ${countText(during)} during faults, ${countText(outside)} ${isAftermath ? "after them" : "at other times"}`;
  });
  const tested = rankIncidents(result).filter(({ cause }) => cause.test?.faults.length);
  const causes = [...groupBy(tested, ({ cause }) => cause.test!.faults.join()).values()].map(
    ([first]) =>
      `${labelIncident(first!, result)} at ${lengthText(first!.from)} (${describeCauseTest(first!, result.faults)})`,
  );
  return causes.length > 1 ? causes.slice(0, maxTimes) : texts.slice(0, maxSubjects);
}
