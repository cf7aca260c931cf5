/**
 * Metrics of replication groups that no replica could measure itself, because they use true
 * simulation time and all replicas at once. Each group is observed separately, and the metrics
 * aggregate all groups.
 */

import type { Observer, Step, World } from "../../../../sim/kernel/observer.ts";
import { listenPerInstance } from "../../../../sim/kernel/subscription.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { PermanentFaults } from "../../../contracts/guarantee.ts";
import type { SystemFacts } from "../../../results/case-facts.ts";
import { type LagDistribution, summarizeLags } from "../../../results/lag-distribution.ts";
import type { Measures } from "../../../results/measure.ts";
import type { IndexTimeline } from "../../../results/recorded-timelines.ts";
import { createArrivalOrderGauge } from "./arrival-order.ts";
import { createCommitLatencyGauge } from "./commit-latency.ts";
import type { Gauge } from "./gauge.ts";
import { createIndexGauge } from "./gsi-lag.ts";
import { createHealingGauge } from "./healing-times.ts";
import { createReplicaLagGauge } from "./replica-lag.ts";
import { createServingOverlapGauge } from "./serving-overlap.ts";

export interface GroupMetricsRecorder {
  readonly observer: Observer;
  measures(run: { readonly world: Pick<World, "now"> }): Measures;
  facts(): SystemFacts;
  /** How far GSIs lagged behind their tables, or undefined if there are no GSIs. */
  indexes(): IndexTimeline | undefined;
  lags(): readonly LagDistribution[];
}

export function recordGroupMetrics(permanent?: PermanentFaults): GroupMetricsRecorder {
  const replicaLag = createReplicaLagGauge(permanent);
  const indexes = createIndexGauge(permanent);
  const healing = createHealingGauge(permanent?.healedAt);
  const gauges: readonly Gauge[] = [
    replicaLag,
    createCommitLatencyGauge(),
    createServingOverlapGauge(permanent?.healedAt),
    createArrivalOrderGauge(),
    healing,
    indexes,
  ];
  const listeners = gauges.map(({ subscription, appliesTo, after }) => ({
    subscription,
    appliesTo,
    onStep(step: Step, { now }: World): void {
      const roleStep = step.by(replica)!;
      after(roleStep, roleStep.actor.state.setup.partition ?? "", now);
    },
  }));
  const markGauges = gauges.filter(({ onMark }) => onMark !== undefined);
  let hasStarted = false;
  return {
    observer: {
      watches: [replica],
      onStep: listenPerInstance((first, world) => {
        if (!hasStarted) indexes.shareTracker(world);
        hasStarted = true;
        return listeners.filter(({ appliesTo }) => appliesTo?.(first) ?? true);
      }),
      onMark(from, name, now) {
        for (const gauge of markGauges) gauge.onMark!(from, name, now);
      },
      onMachine(machine, change, now) {
        for (const gauge of gauges) gauge.onMachine?.(machine, change, now);
      },
    },
    indexes: () => indexes.course(replicaLag.lags),
    lags: () => [
      ...indexes.distributions(),
      ...summarizeLags({ kind: "replica" }, replicaLag.lags),
    ],
    measures({ world }) {
      indexes.finish(world.now);
      return Object.assign({}, ...gauges.map((gauge) => gauge.measures())) as Measures;
    },
    facts: () => ({ lags: indexes.facts(), repairs: healing.facts() }),
  };
}
