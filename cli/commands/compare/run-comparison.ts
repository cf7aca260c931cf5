import type { Progress } from "../../../scenarios/engine/run.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { OwnCrash } from "../../own-crash.ts";
import { UsageError } from "../../usage-error.ts";

/**
 * Runs a comparison and converts its errors for the CLI.
 *
 * @throws UsageError if the scenario cannot be deployed on a system
 * @throws OwnCrash, with the replay command, for any other error
 */
export function runComparison<Found>(
  { name }: Scenario,
  replay: string,
  compare: () => Found,
): Found {
  try {
    return compare();
  } catch (error) {
    if (error instanceof RangeError) throw new UsageError(`${name}: ${error.message}`);
    throw error instanceof UsageError ? error : new OwnCrash(error, replay);
  }
}

export const formatCompareProgress = ({ virtualTime, until }: Progress): string =>
  `${formatSeconds(virtualTime)} of ${formatSeconds(until)} s simulated`;

const formatSeconds = (micros: number): string => (micros / 1e6).toFixed(1);
