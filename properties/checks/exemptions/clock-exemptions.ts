import { type FaultSpec, getFaultEnd } from "../../../sim/faults/schedule.ts";
import type { RunConditions } from "../../contracts/guarantee.ts";
import { isClockFault } from "../../generators/fault-atlas.ts";
import { boundClockSkew } from "./reordered-writes.ts";

/**
 * Drops the faults that cannot affect a lease at `time`. A clock fault affects only the leases
 * that began before its end, and extends them by at most the clock error.
 */
export function keepRecentClockFaults<Run extends Pick<RunConditions, "faults">>(
  run: Run,
  lease: number,
  time = 0,
): Run {
  const since = time - lease - boundClockSkew(run.faults);
  return { ...run, faults: run.faults.filter((fault) => getFaultEnd(fault) >= since) };
}

/** Returns an upper bound, in µs, on how far two storage clocks can diverge within any window of this length. */
export function maxClockDivergence(faults: readonly FaultSpec[], window: number): number {
  const clockFaults = faults
    .filter(isClockFault)
    .filter(({ machine }) => machine.startsWith("storage-"));
  const faultBoundaries = clockFaults.flatMap((fault) => [fault.from, getFaultEnd(fault)]);
  let max = 0;
  for (const start of faultBoundaries.flatMap((edge) => [edge, edge - window])) {
    const errors = new Map<string, number>();
    for (const fault of clockFaults) {
      const error = computeClockError(fault, start, start + window);
      errors.set(fault.machine, (errors.get(fault.machine) ?? 0) + error);
    }
    const [largest = 0, secondLargest = 0] = [...errors.values()].sort((one, other) => other - one);
    max = Math.max(max, largest + secondLargest);
  }
  return max;
}

/** Returns the clock error, in µs, that one fault adds between `start` and `end`. */
function computeClockError(
  fault: Extract<FaultSpec, { kind: `clock-${string}` }>,
  start: number,
  end: number,
): number {
  if (fault.kind === "clock-drift") {
    const overlap = Math.max(0, Math.min(end, fault.until) - Math.max(start, fault.from));
    return (overlap * Math.abs(fault.partsPerMillion)) / 1_000_000;
  }
  return [fault.from, getFaultEnd(fault)].some((edge) => start <= edge && edge <= end)
    ? Math.abs(fault.by)
    : 0;
}
