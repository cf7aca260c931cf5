/**
 * Measures replica lag: the time from a record's commit until the last storage replica of its group
 * applies it.
 */

import type { Address } from "../../../../sim/kernel/role.ts";
import type { CountedValues } from "../../../../sim/parts/collections/counted-values.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { LagSeries } from "../../../metrics/lag-series.ts";
import type { PermanentFaults } from "../../../recorders/forced-healing.ts";
import { commitSteps } from "./committed-records.ts";
import type { Gauge } from "./gauge.ts";

interface GroupProgress {
  /** The last position that each storage replica has applied. */
  readonly applied: Map<Address, number>;
  /** The commit times of the records that some replica still lacks, from `firstPosition` on. */
  commitTimes: number[];
  firstPosition: number;
}

const createGroupProgress = (): GroupProgress => ({
  applied: new Map(),
  commitTimes: [],
  firstPosition: 1,
});

/**
 * Reports `replicaLagP50`, `replicaLagP99` and `replicaLagMax` in ms. The first replica to apply a
 * record is the leader that committed it. A replica's downtime counts as lag. Records that a
 * replica still lacks at the end of the run are not counted.
 */
export function createReplicaLagGauge(
  permanent?: PermanentFaults,
): Gauge & { readonly lags: CountedValues } {
  const groups = new Map<string, GroupProgress>();
  const lags = new LagSeries(permanent);
  return {
    lags: lags.values,
    subscription: commitSteps,
    after({ actor: { address, state } }, groupName, now) {
      // Log replicas store only the log and no items, so they are not counted.
      if (state.setup.kind === "log") return;
      let group = groups.get(groupName);
      if (group === undefined) {
        group = createGroupProgress();
        groups.set(groupName, group);
      }
      if (group.applied.get(address) === state.committed) return;
      group.applied.set(address, state.committed);
      while (group.firstPosition + group.commitTimes.length <= state.committed)
        group.commitTimes.push(now);
      const fullyAppliedCount = findMinApplied(group, state) - group.firstPosition + 1;
      if (fullyAppliedCount <= 0) return;
      for (const committed of group.commitTimes.splice(0, fullyAppliedCount))
        lags.add(committed, now);
      group.firstPosition += fullyAppliedCount;
    },
    measures: () => lags.measure("replicaLag"),
  };
}

function findMinApplied(
  { applied }: GroupProgress,
  { members, logMembers }: Readonly<ReplicaState>,
): number {
  let min = Number.POSITIVE_INFINITY;
  for (const member of members) {
    if (!logMembers.includes(member)) min = Math.min(min, applied.get(member) ?? 0);
  }
  return min;
}
