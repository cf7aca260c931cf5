/**
 * Describes what happens in a shrunk run: its requests, faults, steps and status changes, in order of
 * time. In a status, `as` is the system's name for it, such as "primary", and `look` is its general
 * kind.
 */

import type { HistoryCheck } from "../../../properties/contracts/property.ts";
import { getSystemChecks, getSystemDriver } from "../../../properties/contracts/system-checks.ts";
import { recordHistory } from "../../../properties/recorders/history-recorder.ts";
import { leaseOver, recordStatuses } from "../../../properties/recorders/status-recorder.ts";
import type { StatusInterval } from "../../../properties/results/diagram-data.ts";
import { applyDisplayNames } from "../../../properties/results/display-names.ts";
import { formatExactDuration, formatFaultInterval } from "../../../sim/faults/fault-formatting.ts";
import { describeFault, type FaultSpec } from "../../../sim/faults/schedule.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import { countOf } from "../../../sim/parts/text/number-text.ts";
import { runWithObservers } from "../run.ts";
import { findFailureMoment } from "./failure-moment.ts";
import { describeFaultMoment } from "./fault-moment.ts";
import { formatInstant, listRequestEntries, type TimedLine } from "./request-entries.ts";
import type { Script } from "./script.ts";
import { scriptedScenario } from "./scripted-scenario.ts";
import { isTargetFailure, type ShrinkTarget, scriptOptions } from "./trial.ts";

/**
 * Runs the script, and returns one line for each event that a reader needs.
 *
 * @param isNecessary receives the index of a fault, or of a step, which are counted after the faults
 */
export function describeTimeline(
  target: ShrinkTarget,
  script: Script,
  isNecessary: (index: number) => boolean,
): string[] {
  const { operations, statuses, failure, end, cases } = observeScript(target, script);
  // A check may report any time, but it cannot have failed before a fault that it needs.
  const { at = end, cited = [] } = failure ?? {};
  const { faults, steps = [] } = script;
  const starts = [...faults.map(({ from }) => from), ...steps.map((step) => step.at)];
  const failedAt = starts.some((start, index) => start > at && isNecessary(index)) ? end : at;
  const mark = (index: number) => (isNecessary(index) ? " (necessary)" : "");
  const ending = failure?.needsFinalState ? " on the nodes' final state" : " at the end of the run";
  const failureText = `the check fails${failedAt === failure?.at ? "" : ending}`;
  const entries: TimedLine[] = [
    ...faults.map((fault, index) => ({
      at: fault.from,
      text: [
        `fault${mark(index)}: ${describeFaultBriefly(fault)}`,
        ...describeFaultMoment(target, script, index),
      ].join(", "),
    })),
    ...steps.map(({ at, says }, index) => ({
      at,
      text: `step${mark(faults.length + index)}: ${says}`,
    })),
    ...listStatusEntries(selectChanges(target, script, statuses, failedAt)),
    ...listRequestEntries(script, operations, cited, failedAt),
    ...(failure === undefined ? [] : [{ at: failedAt, text: failureText }]),
  ].sort((one, other) => one.at - other.at);
  const width = formatInstant(entries.at(-1)?.at ?? 0).length;
  return entries.map(
    ({ at, text }) => `${formatInstant(at).padStart(width)}  ${applyDisplayNames(text, cases)}`,
  );
}

function observeScript(target: ShrinkTarget, script: Script) {
  const { scenario, chosen, property } = target;
  const { guarantees = [] } = getSystemChecks(chosen.system);
  let history: ReturnType<typeof recordHistory> | undefined;
  let statuses: ReturnType<typeof recordStatuses> | undefined;
  const { recording } = runWithObservers(
    scriptedScenario(scenario, chosen, script, property),
    scriptOptions(target, false),
    ({ system, deployment }) => {
      const { sizeOf } = getSystemChecks(system);
      history = recordHistory(undefined, undefined, getSystemDriver(system), sizeOf);
      statuses = recordStatuses(system, deployment);
      return [history.observer, statuses.observer];
    },
  );
  const { properties, virtualTime: end } = recording.result.cases[0]!;
  const found = properties.find((each) => isTargetFailure(each, property));
  const check = [...chosen.expect, ...guarantees]
    .map((each) => each.property)
    .find((each): each is HistoryCheck => each.name === property && each.kind === "history");
  return {
    operations: history!.history().operations,
    statuses: statuses!.statuses(end),
    failure: found && findFailureMoment(found, check, history!.history()),
    end,
    cases: recording.cases,
  };
}

const maxListedMachines = 6;

/** A shorter fault shows its length in µs or ms, because its end would look just like its start. */
const maxBriefFault = 10_000;

/** Omits the start of the fault, which is already in the time column. */
function describeFaultBriefly(fault: FaultSpec): string {
  const abbreviate = (group: readonly string[]) =>
    group.length > maxListedMachines ? [countOf(group.length, "machine")] : group;
  const text = describeFault(
    fault.kind === "cut" ? { ...fault, groups: fault.groups.map(abbreviate) } : fault,
  );
  if (!("until" in fault)) return text.replace(` at ${formatExactDuration(fault.from)}`, "");
  const length = (fault.until - fault.from) as Duration;
  return text.replace(
    formatFaultInterval(fault),
    length < maxBriefFault
      ? `for ${formatExactDuration(length)}`
      : `until ${formatInstant(fault.until)}`,
  );
}

/** With more changes than this, only the latest changes of leadership are listed. */
const maxStatusChanges = 12;

interface StatusChange {
  readonly status: StatusInterval;
  readonly wasServing: boolean;
  /** The role's first recorded status, which it may have had since the start. */
  readonly isFirst: boolean;
}

function selectChanges(
  { chosen }: ShrinkTarget,
  { faults }: Script,
  intervals: readonly StatusInterval[],
  until: number,
): readonly StatusChange[] {
  const lastStatusByRole = new Map<string, StatusInterval>();
  // The faults already say when a machine is down or paused.
  const changes = intervals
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
  // With many replication groups and no fault or failover, the initial elections are only noise.
  const isUneventful = faults.length === 0 && !changes.some(({ wasServing }) => wasServing);
  const hasManyGroups = getSystemChecks(chosen.system).member !== undefined;
  return isUneventful && hasManyGroups ? [] : changes;
}

function listStatusEntries(changes: readonly StatusChange[]): TimedLine[] {
  const isShort = changes.length <= maxStatusChanges;
  const visibleChanges = changes
    .filter(({ status, wasServing }) => isShort || wasServing || status.look === "serving")
    .slice(-maxStatusChanges);
  const entries = visibleChanges.map(({ status, isFirst }) => ({
    at: status.from,
    text: describeStatus(status, isFirst),
  }));
  if (isShort) return entries;
  const omitted = changes.filter((each) => !visibleChanges.includes(each));
  const text = `(${countOf(omitted.length, "status change")} from here on not listed)`;
  return omitted.length === 0 ? entries : [...entries, { at: omitted[0]!.status.from, text }];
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
