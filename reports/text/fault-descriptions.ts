/** Reads a fault's wording, with fallbacks for results stored before version 0.3.0. */

import type { FaultBand } from "../../properties/results/run-result.ts";

export const getFaultFamily = ({ family }: FaultBand): string => family ?? "other";

/** Describes a fault and its target, for example "zone a was down". */
export const describeFaultBand = ({ summary, name, about: target }: FaultBand): string =>
  summary ?? `${name} ${target}`.trim();

/** Corrects a description of the faults, such as "the leader crashed", that several systems share. */
export function describeStandIns(faults: readonly FaultBand[] = []): readonly string[] {
  const machines = [...new Set(faults.flatMap(({ leaderStandIn = [] }) => leaderStandIn))];
  return machines.length === 0 ? [] : [`has no leader, so ${machines.join(" or ")} stands for it`];
}
