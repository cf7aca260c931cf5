/** Reads `faults`, and remembers the entry that each fault comes from. */

import { endOfWorkload } from "../../../sim/faults/fault-interval.ts";
import { readTimeline } from "../../../sim/faults/read-schedule.ts";
import { type FaultSpec, getFaultEnd } from "../../../sim/faults/schedule.ts";
import { type Duration, seconds } from "../../../sim/kernel/time.ts";
import { formatDuration } from "../../../sim/parts/text/duration-text.ts";
import { isObject } from "../parsing.ts";
import type { Entry } from "./entry.ts";
import { limits } from "./limits.ts";

export interface FileFault {
  readonly spec: FaultSpec;
  readonly entry: Entry;
}

export function readFaultTimeline(list: Entry | undefined): readonly FileFault[] {
  const example = "{at: 10s, crash: leader, for: 5s}";
  const entries = list?.items(`a list of faults, such as [${example}]`, limits.faults) ?? [];
  for (const entry of entries)
    if (!isObject(entry.value)) entry.expected(`a fault such as ${example}`);
  return readTimeline(
    entries.map(({ value }) => value),
    (index, work) => entries[index]!.attempt(work),
  ).map(({ spec, index }) => ({ spec, entry: entries[index]! }));
}

const getLastMoment = ({ spec }: FileFault): Duration =>
  getFaultEnd(spec) === endOfWorkload ? spec.from : getFaultEnd(spec);

/** One minute after the last fault is enough for every system's failover at its defaults. */
export const computeDefaultDuration = (faults: readonly FileFault[]): Duration =>
  faults.length === 0
    ? seconds(30)
    : ((Math.max(...faults.map(getLastMoment)) + seconds(60)) as Duration);

/** Every fault ends with the workload, so a later time would silently mean something else. */
export function rejectLateFaults(faults: readonly FileFault[], duration: Duration): void {
  for (const fault of faults) {
    const isStartLate = fault.spec.from >= duration;
    if (!isStartLate && getLastMoment(fault) <= duration) continue;
    const [event, time] = isStartLate
      ? ["starts", fault.spec.from]
      : ["ends", getLastMoment(fault)];
    fault.entry.fail(
      `the fault ${event} at ${formatDuration(time as Duration)}, but the workload ends at ${formatDuration(duration)}: expected an earlier time or a longer duration`,
    );
  }
}
