/**
 * Measures the time from a leader's appending a record to committing it, which isolates the cost of
 * the write quorum.
 */

import type { Address } from "../../../../sim/kernel/role.ts";
import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { CountedValues } from "../../../../sim/parts/collections/counted-values.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { Measure, Measures } from "../../../results/measure.ts";
import type { Gauge } from "./gauge.ts";

/** The records that one leader has appended in its current ballot but not yet committed. */
interface Leadership {
  readonly leader: Address;
  readonly ballot: number;
  /** The log position of the first entry in `appendTimes`. */
  firstPosition: number;
  /** The append time of each uncommitted record, in log order. */
  appendTimes: number[];
}

/**
 * Reports `commitLatencyP50` and `commitLatencyP99` in ms, for records committed by the leader that
 * appended them.
 */
export function createCommitLatencyGauge(): Gauge {
  const groups = new Map<string, Leadership>();
  const latencies = new CountedValues();
  return {
    subscription: subscribe(replica, { during: { role: ["leader"] } }),
    after({ actor: { address, state } }, groupName, now) {
      if (state.role !== "leader") return;
      const { promised: ballot, committed, log } = state;
      let leadership = groups.get(groupName);
      if (
        leadership === undefined ||
        leadership.leader !== address ||
        leadership.ballot !== ballot
      ) {
        // Start tracking at the end of the log, because earlier records were appended by previous
        // leaders.
        leadership = { leader: address, ballot, firstPosition: log.last + 1, appendTimes: [] };
        groups.set(groupName, leadership);
      }
      while (leadership.firstPosition + leadership.appendTimes.length <= log.last)
        leadership.appendTimes.push(now);
      const newlyCommittedCount = committed - leadership.firstPosition + 1;
      if (newlyCommittedCount <= 0) return;
      for (const appendedAt of leadership.appendTimes.splice(0, newlyCommittedCount))
        latencies.add(now - appendedAt);
      leadership.firstPosition += newlyCommittedCount;
    },
    measures: () => computeMetrics(latencies),
  };
}

function computeMetrics(latencies: CountedValues): Measures {
  if (latencies.size === 0) return {};
  const percentile = (share: number): Measure => ({
    value: latencies.quantile(share) / 1_000,
    unit: "ms",
  });
  return { commitLatencyP50: percentile(0.5), commitLatencyP99: percentile(0.99) };
}
