/** The interval in which a fault is active: `from` is inclusive and `until` is exclusive. */

import { at, type Duration, type SimTime } from "../kernel/time.ts";
import { instantField } from "./field.ts";

export interface FaultInterval {
  /** Measured from the start of the run. */
  readonly from: Duration;
  readonly until: Duration;
}

/** The `until` of a fault that lasts as long as the workload. The runner fills in that time. */
export const endOfWorkload = Number.MAX_SAFE_INTEGER as Duration;

/** The fields that almost every kind of fault has. */
export const intervalFields = {
  from: instantField("the start time"),
  until: instantField("the end time"),
};

/** Returns an error message if the interval ends before it starts, and otherwise undefined. */
export const checkInterval = ({ from, until }: FaultInterval): string | undefined =>
  until >= from ? undefined : `"until" is ${until}; expected at least "from", which is ${from}`;

export const toSimTimes = ({ from, until }: FaultInterval): { from: SimTime; until: SimTime } => ({
  from: at(from),
  until: at(until),
});
