import { countText } from "../../../../sim/parts/text/number-text.ts";

/**
 * A run's time grows faster than its number of faults, and reaches minutes at this limit. Slightly
 * above it, a run overflows the call stack.
 */
const maxFaults = 125_000;

export class FaultLimitError extends RangeError {}

/** @throws FaultLimitError if a case has too many faults to finish */
export function checkFaultCount(count: number): void {
  if (count <= maxFaults) return;
  throw new FaultLimitError(
    `the run has ${countText(count)} faults, and the limit is ${countText(maxFaults)}: use fewer faults or a shorter run`,
  );
}
