import type { FaultBand } from "../../properties/results/run-result.ts";

/** Corrects a description of the faults, such as "the leader crashed", that several systems share. */
export function describeStandIns(faults: readonly FaultBand[] = []): readonly string[] {
  const machines = [...new Set(faults.flatMap(({ leaderStandIn = [] }) => leaderStandIn))];
  return machines.length === 0 ? [] : [`has no leader, so ${machines.join(" or ")} stands for it`];
}
