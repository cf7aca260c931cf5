import type { CountedValues } from "../../../../sim/parts/collections/counted-values.ts";
import type { PermanentFaults } from "../../../contracts/guarantee.ts";
import { ReplicaLag } from "../../../metrics/replica-lag.ts";
import { commitSteps } from "./committed-records.ts";
import type { Gauge } from "./gauge.ts";

/**
 * Reports `replicaLagP50`, `replicaLagP99` and `replicaLagMax` in ms. The first replica to apply a
 * record is the leader that committed it. A replica's downtime counts as lag. Records that a
 * replica still lacks at the end of the run are not counted.
 */
export function createReplicaLagGauge(
  permanent?: PermanentFaults,
): Gauge & { readonly lags: CountedValues } {
  const tracker = new ReplicaLag(permanent);
  return {
    lags: tracker.lags.values,
    subscription: commitSteps,
    after({ actor: { address, state } }, group, now) {
      // Log replicas store only the log and no items, so they are not counted.
      if (state.setup.kind === "log") return;
      const { members, logMembers, committed } = state;
      const replicas =
        logMembers.length === 0 ? members : members.filter((each) => !logMembers.includes(each));
      tracker.advance(group, address, committed, replicas, now, "one-per-position");
    },
    measures: () => tracker.lags.measure("replicaLag"),
  };
}
