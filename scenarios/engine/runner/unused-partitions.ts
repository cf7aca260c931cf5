/** Finds network partitions that block no message. Only a run shows which machines communicate. */

import { describeFault, type FaultSpec } from "../../../sim/faults/schedule.ts";
import type { Fault } from "../../../sim/kernel/fault.ts";
import { isNetworkPartition } from "./network-sides.ts";

interface WatchedFault extends Fault {
  isUnused?: boolean;
}

/** Returns a fault with the same effect. A network partition also records whether it was used. */
export function watchPartition(fault: Fault, spec: FaultSpec): Fault {
  if (!isNetworkPartition(spec)) return fault;
  const watched: WatchedFault = {
    ...fault,
    isUnused: true,
    filter(from, to, verdict, random, now) {
      const wasDropped = verdict.drop;
      verdict.drop = false;
      fault.filter?.(from, to, verdict, random, now);
      if (verdict.drop) watched.isUnused = false;
      verdict.drop ||= wasDropped;
    },
  };
  return watched;
}

/** Describes the watched partitions that had ended by `now` without blocking a message. */
export const describeUnusedPartitions = (
  { schedule, faults }: { schedule: readonly FaultSpec[]; faults: readonly WatchedFault[] },
  now: number,
): readonly string[] =>
  faults.flatMap(({ isUnused, until }, index) =>
    isUnused && until <= now
      ? `The ${describeFault(schedule[index]!)} had no effect, because no message was sent across it.`
      : [],
  );
