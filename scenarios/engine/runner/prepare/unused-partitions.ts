/**
 * Finds network faults that affect no message. Only a run shows which machines communicate.
 */

import { affectsMessage } from "../../../../sim/faults/link.ts";
import { describeFault, type FaultSpec } from "../../../../sim/faults/schedule.ts";
import type { Fault } from "../../../../sim/kernel/fault.ts";
import { isNetworkPartition } from "../evaluate/network-sides.ts";

interface WatchedFault extends Fault {
  readonly use?: { readonly isUnused: boolean };
}

/** Returns a fault with the same effect. One of these kinds also records whether it was used. */
export function watchPartition(fault: Fault, spec: FaultSpec): Fault {
  const isSelective = "message" in spec || "between" in spec;
  if (!isNetworkPartition(spec) && !isSelective) return fault;
  const use = { isUnused: true };
  const watched: WatchedFault = {
    ...fault,
    use,
    filter(from, to, verdict, random, now, message) {
      const wasDropped = verdict.drop;
      verdict.drop = false;
      fault.filter?.(from, to, verdict, random, now, message);
      const isSelected = isSelective && affectsMessage(spec, from, to, message);
      if (verdict.drop || isSelected) use.isUnused = false;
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
  faults.flatMap(({ use, until }, index) => {
    if (!use?.isUnused || until > now) return [];
    const spec = schedule[index]!;
    return "message" in spec
      ? `A fault had no effect, because no such message was sent: ${describeFault(spec)}.`
      : `The ${describeFault(spec)} had no effect, because no message was sent across it.`;
  });
