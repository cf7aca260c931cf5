/** Computes a trial's metrics from its writes, with the simulator's definition of an outage. */

import type { Operation } from "../../sim/client/history.ts";
import { longestOutage } from "../../sim/client/outage.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import type { RequestId } from "../../sim/parts/requests/operation.ts";
import type { TrialResult } from "./measurements.ts";

export interface Write {
  readonly id: number;
  readonly invoked: SimTime;
  readonly completed: SimTime;
  readonly isAcknowledged: boolean;
}

/** @param writes in order of invocation */
export function summarizeWrites(
  writes: readonly Write[],
  storedIds: ReadonlySet<number>,
  faultAt: SimTime,
): Omit<TrialResult, "hasNewPrimary" | "loadAverage"> {
  const acknowledged = writes.filter(({ isAcknowledged }) => isAcknowledged);
  const lost = acknowledged.filter(({ id }) => !storedIds.has(id));
  const operations = writes.map(
    ({ id, invoked, completed, isAcknowledged }) =>
      ({
        request: id,
        kind: "update",
        phase: "load",
        invoked,
        completed,
        outcome: isAcknowledged ? "ok" : "info",
      }) as Operation,
  );
  const scopes = { rolledBack: new Set(lost.map(({ id }) => id as RequestId)) };
  const outage = longestOutage({ operations, scopes }, faultAt, writes.at(-1)!.invoked);
  const latencies = acknowledged
    .filter(({ completed }) => completed >= faultAt)
    .map(({ invoked, completed }) => completed - invoked)
    .sort((one, other) => one - other);
  const getLatencyMs = (quantile: number): number =>
    Math.round((latencies[Math.ceil(quantile * latencies.length) - 1] ?? 0) / 100) / 10;
  return {
    outageSeconds: Math.round(outage.length / 1_000) / 1_000,
    sent: writes.length,
    failed: writes.length - acknowledged.length,
    lost: lost.length,
    latencyMs: { p50: getLatencyMs(0.5), p99: getLatencyMs(0.99), max: getLatencyMs(1) },
  };
}
