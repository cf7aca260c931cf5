/**
 * Metrics of replication groups that no replica could measure itself, because they use true
 * simulation time and all replicas at once. Each group is observed separately, and the metrics
 * aggregate all groups.
 */

import type { Observer } from "../../../sim/kernel/observer.ts";
import { replica } from "../../../sim/systems/dynamodb/replication-group/replica.ts";
import { type LagDistribution, summarizeLags } from "../../lag-distribution.ts";
import type { Measures } from "../../property.ts";
import type { IndexTimeline } from "../../result.ts";
import { gaugeArrivalOrder } from "./arrival-order.ts";
import { createCommitLatencyGauge } from "./commit-latency.ts";
import { createIndexGauge } from "./gsi-lag.ts";
import { createHealingGauge } from "./healing-times.ts";
import { createReplicaLagGauge } from "./replica-lag.ts";
import { createServingOverlapGauge } from "./serving-overlap.ts";

export interface GroupMetricsRecorder {
  readonly observer: Observer;
  measures(): Measures;
  /** How far GSIs lagged behind their tables, or undefined if there are no GSIs. */
  indexes(): IndexTimeline | undefined;
  lags(): readonly LagDistribution[];
}

export function recordGroupMetrics(): GroupMetricsRecorder {
  const replicaLag = createReplicaLagGauge();
  const indexes = createIndexGauge();
  const gauges = [
    replicaLag,
    createCommitLatencyGauge(),
    createServingOverlapGauge(),
    gaugeArrivalOrder(),
    createHealingGauge(),
    indexes,
  ];
  return {
    observer: {
      watches: [replica],
      onStep(step, { now }) {
        const move = step.by(replica);
        if (move === undefined) return;
        const group = move.who.state.setup.partition ?? "";
        for (const gauge of gauges) gauge.after(move, group, now);
      },
      onMark(from, name, now) {
        for (const gauge of gauges) gauge.onMark?.(from, name, now);
      },
      onMachine(machine, change, now) {
        for (const gauge of gauges) gauge.onMachine?.(machine, change, now);
      },
    },
    indexes: () => indexes.course(replicaLag.lags),
    lags: () => [
      ...summarizeLags({ kind: "index" }, indexes.lags),
      ...summarizeLags({ kind: "replica" }, replicaLag.lags),
    ],
    measures: () => Object.assign({}, ...gauges.map((gauge) => gauge.measures())) as Measures,
  };
}
