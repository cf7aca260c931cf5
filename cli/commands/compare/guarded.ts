import type { Progress } from "../../../scenarios/engine/run.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { OwnCrash } from "../../own-crash.ts";
import { UsageError } from "../../usage-error.ts";

/**
 * @throws UsageError for what cannot be laid out
 * @throws OwnCrash, which knows the replay, for whatever else goes wrong
 */
export function guarded<Found>(
  { name }: Scenario,
  replay: string,
  compareThem: () => Found,
): Found {
  try {
    return compareThem();
  } catch (error) {
    if (error instanceof RangeError) throw new UsageError(`${name}: ${error.message}`);
    throw error instanceof UsageError ? error : new OwnCrash(error, replay);
  }
}

export const progressText = ({ virtualTime, until }: Progress): string =>
  `${seconds(virtualTime)} of ${seconds(until)} s of virtual time`;

const seconds = (micros: number): string => (micros / 1e6).toFixed(1);
