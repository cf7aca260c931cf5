/**
 * Selects and describes the status changes in the timeline of a failure. In a status, `as` is the
 * system's name for it, such as "primary", and `look` is its general kind.
 */

import { countOf } from "../../sim/parts/text/number-text.ts";
import { leaseOver } from "../recorders/status-recorder.ts";
import type { StatusInterval } from "../results/diagram-data.ts";
import type { FailureTimelineEntry } from "../results/minimal-run.ts";

/** With more changes than this, only the latest changes of leadership are listed. */
const maxStatusChanges = 12;

interface StatusChange {
  readonly status: StatusInterval;
  readonly wasServing: boolean;
  /** The role's first recorded status, which it may have had since the start. */
  readonly isFirst: boolean;
}

function listChanges(intervals: readonly StatusInterval[], until: number): readonly StatusChange[] {
  const lastStatusByRole = new Map<string, StatusInterval>();
  // The faults already say when a machine is down or paused.
  return intervals
    .filter(({ look, from }) => look !== "down" && look !== "paused" && from <= until)
    .sort((one, other) => one.from - other.from)
    .flatMap((status) => {
      const previous = lastStatusByRole.get(status.role);
      lastStatusByRole.set(status.role, status);
      const isServing = status.look === "serving";
      const isNew =
        previous === undefined
          ? (isServing || status.as === leaseOver.as) && status.epoch !== undefined
          : previous.as !== status.as || (isServing && previous.ballot !== status.ballot);
      const wasServing = previous?.look === "serving";
      return isNew ? [{ status, wasServing, isFirst: previous === undefined }] : [];
    });
}

/** @param needsFailover lists nothing unless some role stopped serving */
export function listStatusEntries(
  intervals: readonly StatusInterval[],
  until: number,
  needsFailover: boolean,
): FailureTimelineEntry[] {
  const changes = listChanges(intervals, until);
  if (needsFailover && !changes.some(({ wasServing }) => wasServing)) return [];
  const isShort = changes.length <= maxStatusChanges;
  const visibleChanges = changes
    .filter(({ status, wasServing }) => isShort || wasServing || status.look === "serving")
    .slice(-maxStatusChanges);
  const entries = visibleChanges.map(({ status, isFirst }): FailureTimelineEntry => {
    const { from: at, meaning, look } = status;
    // The legend text of a leader only explains its color.
    const note = look !== "serving" && meaning && { note: meaning };
    return { at, kind: "status", text: describeStatus(status, isFirst), ...note };
  });
  if (isShort) return entries;
  const omitted = changes.filter((each) => !visibleChanges.includes(each));
  const text = `(${countOf(omitted.length, "status change")} from here on not listed)`;
  return omitted.length === 0
    ? entries
    : [...entries, { at: omitted[0]!.status.from, kind: "status", text }];
}

function describeStatus(
  { role, as: statusName, look, epoch: epochNoun, ballot, label }: StatusInterval,
  isFirst: boolean,
): string {
  const change = look === "serving" || look === "standby" ? "becomes" : "changes its status to";
  const verb = isFirst ? "is already" : change;
  const epoch = ` (${epochNoun} ${label || ballot})`;
  if (isFirst && statusName === leaseOver.as)
    return `${role} is already leader${epoch}, but has no valid lease`;
  const isNumbered = (look === "serving" || look === "electing") && epochNoun !== undefined;
  return `${role} ${verb} ${statusName}${isNumbered ? epoch : ""}`;
}
