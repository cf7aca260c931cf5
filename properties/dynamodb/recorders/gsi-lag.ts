/** Measures GSI lag and the length of the propagation queues. */

import type { SimTime } from "../../../sim/kernel/time.ts";
import { CountedValues } from "../../../sim/parts/counted-values.ts";
import { indexTable } from "../../../sim/systems/dynamodb/tables.ts";
import { sampleLags } from "../../lag-distribution.ts";
import type { Measure, Measures } from "../../property.ts";
import type { IndexTimeline } from "../../result.ts";
import { trackEntries } from "../indexes/entry-tracker.ts";
import { computeIndexQueueCapacity } from "../rules/capacity.ts";
import type { Gauge } from "./gauge.ts";

/** A gauge that also provides data for charts. */
export interface IndexGauge extends Gauge {
  readonly lags: CountedValues;
  /**
   * Returns the queue lengths over time and samples of the lags. Returns undefined if no table has
   * a GSI or no update was ever sent to one.
   */
  course(replicaLags: CountedValues): IndexTimeline | undefined;
}

/** The length of one queue over time. */
type Steps = [instant: number, entries: number][];

/**
 * One millisecond, in µs. Queue lengths change with every entry, so only the peak and the last
 * value of each millisecond are kept.
 */
const stepWidth = 1_000;

function recordLength(steps: Steps, now: number, entries: number): void {
  const last = steps[steps.length - 1];
  const secondLast = steps[steps.length - 2];
  const startsNewInterval = last === undefined || now - last[0] >= stepWidth;
  if (startsNewInterval) steps.push([now, entries]);
  else if (entries > last[1]) last[1] = entries;
  else if (secondLast !== undefined && last[0] - secondLast[0] < stepWidth) last[1] = entries;
  else steps.push([now, entries]);
}

/**
 * Reports `indexLagP50`, `indexLagP99` and `indexLagMax`: the ms from a write's commit in the table
 * until the commit of each index entry that it changes. `indexBacklogMax` is the longest queue from
 * one partition to one index. `indexBacklogEnd` is the total backlog at the end of the run.
 */
export function createIndexGauge(): IndexGauge {
  const lags = new CountedValues();
  const queues = new Map<string, Steps>();
  // The queue capacity of each index. A table's own name maps to 0 to show that its indexes were
  // already added.
  const queueCapacities = new Map<string, number>();
  let instant = 0;
  const tracker = trackEntries((queue, entries) => {
    const steps = queues.get(queue) ?? [];
    queues.set(queue, steps);
    recordLength(steps, instant, entries);
  });
  return {
    lags,
    after({ who: { state } }, _group, now: SimTime) {
      instant = now;
      for (const { since } of tracker.after(state, now)) {
        for (const at of since) lags.add(now - at);
      }
      // `derived` describes the indexes and stream that are fed from this replica's log.
      const { derived, config } = state.setup;
      if (derived?.table.indexes === undefined || queueCapacities.has(derived.table.name)) return;
      queueCapacities.set(derived.table.name, 0);
      for (const index of derived.table.indexes) {
        queueCapacities.set(
          indexTable(derived.table.name, index.name),
          computeIndexQueueCapacity(config, index),
        );
      }
    },
    course(replicaLags) {
      if (queues.size === 0) return undefined;
      return {
        queues: [...queues].map(([queue, steps]) => {
          const [partition = "", index = ""] = queue.split(" ");
          return { name: `${partition} to ${index}`, full: queueCapacities.get(index) ?? 0, steps };
        }),
        indexLags: sampleLags(lags),
        replicaLags: sampleLags(replicaLags),
      };
    },
    measures() {
      if (lags.size === 0) return {};
      let longest = 0;
      for (const steps of queues.values()) {
        for (const [, entries] of steps) if (entries > longest) longest = entries;
      }
      let remaining = 0;
      for (const count of tracker.waiting.values()) remaining += count;
      const entries = (value: number): Measure => ({ value, unit: "entries" });
      return {
        ...computeLagMetrics(lags),
        indexBacklogMax: entries(longest),
        indexBacklogEnd: entries(remaining),
      };
    },
  };
}

function computeLagMetrics(lags: CountedValues): Measures {
  const at = (share: number): Measure => ({ value: lags.quantile(share) / 1_000, unit: "ms" });
  return {
    indexEntries: { value: lags.size, unit: "count" },
    indexLagP50: at(0.5),
    indexLagP99: at(0.99),
    indexLagMax: at(1),
  };
}
