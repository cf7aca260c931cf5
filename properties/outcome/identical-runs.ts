/** Words the warnings about runs that were identical although their inputs differed. */

import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import type { IdenticalRun } from "../results/run-result.ts";

/** @param seeds how many seeds gave identical runs, if there were several */
export const describeIdenticalRun = ({ label, keys }: IdenticalRun, seeds = 1): string =>
  `${keys.join() === "system" ? "" : `changing ${joinWithAnd(keys)} had no effect: `}this case ran exactly like "${label}"${describeSeeds(seeds)}`;

export const describeIdenticalValues = (key: string, values: readonly string[], seeds: number) =>
  `changing ${key} had no effect: the runs with ${joinWithAnd(values)} were identical${describeSeeds(seeds)}`;

const describeSeeds = (seeds: number): string =>
  seeds === 1 ? "" : seeds === 2 ? " on both seeds" : ` on all ${seeds} seeds`;

/**
 * False for a key that can matter although it changes no event or metric. A table also has a price,
 * and the others only describe or check a run.
 */
export const affectsOnlyTheRun = (path: string): boolean =>
  !/^(cases\.\d+\.)?((systems\.\d+|system)\.)?(table|expect|name|label)(\.|$)/.test(path);
