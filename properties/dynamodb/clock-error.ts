import { type FaultSpec, getFaultEnd } from "../../sim/faults/schedule.ts";
import { isClockFault } from "../generators/fault-atlas.ts";

/** Returns an upper bound, in µs, on how far two storage clocks can diverge within any window of this length. */
export function maxClockDivergence(faults: readonly FaultSpec[], window: number): number {
  const clockFaults = faults
    .filter(isClockFault)
    .filter(({ machine }) => machine.startsWith("storage-"));
  const edges = clockFaults.flatMap((fault) => [fault.from, getFaultEnd(fault)]);
  let max = 0;
  for (const start of edges.flatMap((edge) => [edge, edge - window])) {
    const errors = new Map<string, number>();
    for (const fault of clockFaults) {
      errors.set(
        fault.machine,
        (errors.get(fault.machine) ?? 0) + errorWithin(fault, start, start + window),
      );
    }
    const [largestError = 0, secondLargestError = 0] = [...errors.values()].sort(
      (left, right) => right - left,
    );
    max = Math.max(max, largestError + secondLargestError);
  }
  return max;
}

/** Returns the clock error, in µs, that one fault adds between `start` and `end`. */
function errorWithin(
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
