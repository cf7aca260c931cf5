/** Describes what happens in a shrunk run: its requests, faults, steps and status changes. */

import type { HistoryCheck } from "../../../properties/contracts/property.ts";
import { getSystemChecks, getSystemDriver } from "../../../properties/contracts/system-checks.ts";
import {
  describeFailure,
  findFailureMoment,
} from "../../../properties/failure-timeline/failure-moment.ts";
import {
  formatInstant,
  listRequestEntries,
} from "../../../properties/failure-timeline/request-entries.ts";
import { listStatusEntries } from "../../../properties/failure-timeline/status-entries.ts";
import { recordHistory } from "../../../properties/recorders/history-recorder.ts";
import { recordStatuses } from "../../../properties/recorders/status-recorder.ts";
import { applyDisplayNames } from "../../../properties/results/display-names.ts";
import type { FailureTimelineEntry } from "../../../properties/results/minimal-run.ts";
import { formatExactDuration, formatFaultInterval } from "../../../sim/faults/fault-formatting.ts";
import { describeFault, type FaultSpec, getFaultKind } from "../../../sim/faults/schedule.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import { countOf } from "../../../sim/parts/text/number-text.ts";
import { runWithObservers } from "../run.ts";
import { describeFaultMoment } from "./fault-moment.ts";
import type { Script } from "./script.ts";
import { scriptedScenario } from "./scripted-scenario.ts";
import { isTargetFailure, type ShrinkTarget, scriptOptions } from "./trial.ts";

/** Formats `listTimeline` for a terminal. */
export function describeTimeline(...parameters: Parameters<typeof listTimeline>): string[] {
  const entries = listTimeline(...parameters);
  const width = formatInstant(entries.at(-1)?.at ?? 0).length;
  return entries.map(({ at, text }) => `${formatInstant(at).padStart(width)}  ${text}`);
}

/**
 * Runs the script, and returns one entry for each event that a reader needs, in order of time.
 *
 * @param isNecessary receives the index of a fault, or of a step, which are counted after the faults
 */
export function listTimeline(
  target: ShrinkTarget,
  script: Script,
  isNecessary: (index: number) => boolean,
): FailureTimelineEntry[] {
  const { operations, statuses, bands, failure, end, cases } = observeScript(target, script);
  // A check may report any time, but it cannot have failed before a fault that it needs.
  const { at = end, cited = [] } = failure ?? {};
  const { faults, steps = [] } = script;
  const starts = [...faults.map(({ from }) => from), ...steps.map((step) => step.at)];
  const failedAt = starts.some((start, index) => start > at && isNecessary(index)) ? end : at;
  const mark = (index: number) => (isNecessary(index) ? " (necessary)" : "");
  const calls = script.operations.flatMap(({ ids = [], call }) =>
    ids.map((id) => [id, call] as const),
  );
  // With many replication groups and no fault or failover, the initial elections are only noise.
  const needsFailover =
    faults.length === 0 && getSystemChecks(target.chosen.system).member !== undefined;
  const entries: FailureTimelineEntry[] = [
    ...faults.map((fault, index): FailureTimelineEntry => {
      const { name, about, from } = getFaultKind(fault).create(fault);
      const band = bands.find((it) => it.name === name && it.about === about && it.from === from);
      const text = [
        `fault${mark(index)}: ${describeFaultBriefly(fault)}`,
        ...describeFaultMoment(target, script, index),
      ].join(", ");
      return { at: fault.from, kind: "fault", text, ...(band && { note: band.summary }) };
    }),
    ...steps.map(
      ({ at, says }, index): FailureTimelineEntry => ({
        at,
        kind: "fault",
        text: `step${mark(faults.length + index)}: ${says}`,
      }),
    ),
    ...listStatusEntries(statuses, failedAt, needsFailover),
    ...listRequestEntries(operations, cited, failedAt, new Map(calls)),
    ...(failure
      ? [{ at: failedAt, kind: "failure" as const, text: describeFailure(failure, failedAt) }]
      : []),
  ];
  return entries
    .sort((one, other) => one.at - other.at)
    .map((entry) => ({ ...entry, text: applyDisplayNames(entry.text, cases) }));
}

function observeScript(target: ShrinkTarget, script: Script) {
  const { scenario, chosen, property } = target;
  const { guarantees = [] } = getSystemChecks(chosen.system);
  let history: ReturnType<typeof recordHistory> | undefined;
  let statuses: ReturnType<typeof recordStatuses> | undefined;
  const { recording } = runWithObservers(
    scriptedScenario(scenario, chosen, script, property),
    scriptOptions(target),
    ({ system, deployment }) => {
      const { sizeOf } = getSystemChecks(system);
      history = recordHistory(undefined, undefined, getSystemDriver(system), sizeOf);
      statuses = recordStatuses(system, deployment);
      return [history.observer, statuses.observer];
    },
  );
  const { properties, faults: bands, virtualTime: end } = recording.result.cases[0]!;
  const found = properties.find((each) => isTargetFailure(each, property));
  const check = [...chosen.expect, ...guarantees]
    .map((each) => each.property)
    .find((each): each is HistoryCheck => each.name === property && each.kind === "history");
  return {
    operations: history!.history().operations,
    statuses: statuses!.statuses(end),
    bands,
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
