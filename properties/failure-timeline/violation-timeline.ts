/** The timeline of a failure that was not shrunk: the requests of its violation, and what preceded them. */

import type { Operation } from "../../sim/client/history.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import { isCountedAsLoss } from "../facts/losses.ts";
import type { FailureTimelineEntry } from "../results/minimal-run.ts";
import type { CaseRecording, FaultBand, PropertyResult } from "../results/run-result.ts";
import { describeFailure, findFailureMoment } from "./failure-moment.ts";
import { formatInstant, listRequestEntries } from "./request-entries.ts";
import { listStatusEntries } from "./status-entries.ts";

/** Longer lists are unlikely to be read. */
const [maxRequests, maxFaults] = [12, 8];

export function listViolationTimeline(
  recording: CaseRecording,
  check: PropertyResult,
): FailureTimelineEntry[] {
  const { result, operations, postures, turningPoints = [] } = recording;
  const moment = findFailureMoment(check, undefined, { operations });
  // A lost write is dated by its acknowledgment, before the events that lose it.
  const isLoss =
    check.kind === "history" &&
    (check.aspect === "loss" || isCountedAsLoss(check.name, result.facts.writes.losses));
  const lost = listLostWrites(recording);
  // A check of counters cites no request, but an incident may know one.
  const named =
    isLoss && moment.cited.length === 0
      ? operations.filter(({ request }) => request === lost[0])
      : moment.cited.slice(0, maxRequests);
  const reads = isLoss ? listReadsOfLostWrites(recording, named, new Set(lost)) : [];
  const cited = [...named, ...reads];
  const ends = reads.flatMap(({ phase, completed }) => (phase === "audit" && completed) || []);
  const lastEnd = ends.length > 0 ? Math.max(...ends) : undefined;
  const at = isLoss ? lastEnd : moment.at;
  const failedAt = at ?? result.virtualTime;
  const related = new Set(cited.flatMap((each) => listRelatedWrites(recording, each)));
  const shown = operations.filter((each) => cited.includes(each) || related.has(each.request));
  const entries: FailureTimelineEntry[] = [
    ...listFaultEntries(result.faults.filter(({ from }) => from <= failedAt)),
    ...turningPoints
      .filter((point) => point.at <= failedAt)
      .slice(-maxFaults)
      .map(({ at, text }) => ({ at, kind: "status" as const, text })),
    ...listStatusEntries(postures, failedAt, result.faults.length === 0),
    ...shown.flatMap((each) => {
      const note = describeHarm(recording, each, lost);
      return listRequestEntries([each], cited, failedAt).map((entry) => ({
        ...entry,
        ...(note && { note }),
      }));
    }),
    { at: failedAt, kind: "failure", text: describeFailure({ ...moment, at }, failedAt) },
  ];
  return entries.sort((one, other) => one.at - other.at);
}

function describeHarm(
  { relatedWrites }: CaseRecording,
  { request }: Operation,
  lost: readonly number[],
): string | undefined {
  const [missed, replacedBy] = [relatedWrites?.missed[request], relatedWrites?.replacedBy[request]];
  if (missed !== undefined) return `this read missed r${missed}`;
  if (replacedBy !== undefined) return `this write was lost, and r${replacedBy} was kept`;
  return lost.includes(request) ? "this write was later lost" : undefined;
}

const listLostWrites = ({ result, incidentRequests = {} }: CaseRecording): readonly number[] =>
  (result.facts.incidents ?? []).flatMap(
    ({ id, kind }) => (kind === "loss" && incidentRequests[id]) || [],
  );

/** Lists the writes that a read missed or returned, or that replaced a lost write. */
function listRelatedWrites(
  { operations, relatedWrites }: CaseRecording,
  cited: Operation,
): number[] {
  const { request, kind, key, result } = cited;
  const puts = operations.filter(
    (each) =>
      kind === "get" &&
      each.kind === "put" &&
      each.phase === "load" &&
      each.key === key &&
      each.argument === result,
  );
  const source = puts.find(({ outcome }) => outcome === "ok") ?? puts.at(-1);
  return [
    relatedWrites?.missed[request],
    relatedWrites?.replacedBy[request],
    source?.request,
  ].flatMap((id) => id ?? []);
}

/**
 * Returns the final reads of the cited items, unless later writes have replaced the lost values. In
 * that case, only a read of the workload can have missed a lost write.
 */
function listReadsOfLostWrites(
  { operations, relatedWrites }: CaseRecording,
  cited: readonly Operation[],
  lost: ReadonlySet<number>,
): Operation[] {
  const isReplaced = ({ key, invoked }: Operation) =>
    operations.some(
      (each) =>
        each.kind === "put" &&
        each.key === key &&
        each.outcome === "ok" &&
        each.invoked > invoked &&
        !lost.has(each.request),
    );
  const keys = cited
    .filter((write) => !isReplaced(write))
    .flatMap((each) => [each, ...(each.parts ?? [])].map(({ key }) => key));
  const finals = operations.filter(({ phase, key }) => phase === "audit" && keys.includes(key));
  if (finals.length > 0)
    return [...new Map(finals.map((read) => [read.key, read])).values()].slice(0, maxRequests);
  const misses = operations.filter(({ request }) => lost.has(relatedWrites?.missed[request] ?? -1));
  const ofCited = misses.filter(({ key }) => cited.some((write) => write.key === key));
  return [...ofCited, ...misses].slice(0, 1);
}

function listFaultEntries(faults: readonly FaultBand[]): FailureTimelineEntry[] {
  const sorted = faults.toSorted((one, other) => one.from - other.from);
  const entries = sorted.slice(-maxFaults).map(
    ({ from, until, summary }): FailureTimelineEntry => ({
      at: from,
      kind: "fault",
      text: `fault${until > from ? ` until ${formatInstant(until)}` : ""}: ${summary}`,
    }),
  );
  if (entries.length === sorted.length) return entries;
  const text = `(${countOf(sorted.length - maxFaults, "fault")} from here on not listed)`;
  return [{ at: sorted[0]!.from, kind: "fault", text }, ...entries];
}
