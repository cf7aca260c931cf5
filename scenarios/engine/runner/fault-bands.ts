import type { FaultBand } from "../../../properties/result.ts";
import type { Fault } from "../../../sim/kernel/fault.ts";

/** Returns the periods in which faults were active. All faults heal when the workload ends. */
export const toFaultBands = (faults: readonly Fault[], loadEnds: number): FaultBand[] =>
  faults
    .filter(({ from }) => from < loadEnds)
    .map(({ name, about, from, until }) => ({
      name,
      about,
      from,
      until: Math.min(until, loadEnds),
    }));
