/** Accumulates the counts, rates and latencies of a workload in one pass over its operations. */

import { isPaged, isStrong, isWrite, type Operation } from "../../sim/client/history.ts";
import { getClientOutcome, mayWrite } from "../../sim/client/request-classes.ts";
import type { Measure, Measures } from "../results/measure.ts";
import { LatencyTally } from "./latencies.ts";
import { FaultLatencyTally, type Span } from "./latency-around-faults.ts";
import { selectMetrics } from "./metric-labels.ts";
import { RateTally } from "./request-rates.ts";
import { ServedTally } from "./requests-served.ts";

/** The attempts of one class of requests: writes, strong reads or eventual reads. */
export class RequestClassTally {
  readonly outcomes = { ok: 0, fail: 0, info: 0 };
  private readonly aroundFaults: FaultLatencyTally;
  private readonly latency = new LatencyTally();

  constructor(faults: readonly Span[]) {
    this.aroundFaults = new FaultLatencyTally(faults);
  }

  add(attempt: Operation): void {
    this.outcomes[getClientOutcome(attempt)] += 1;
    const since = this.latency.add(attempt);
    if (since !== undefined) this.aroundFaults.add(since, attempt.completed!);
  }

  metrics(prefix: string): Record<string, Measure> {
    const { ok, fail, info } = this.outcomes;
    if (ok + fail + info === 0) return {};
    return {
      [`${prefix}Attempts`]: { value: ok + fail + info, unit: "count" },
      [`${prefix}AttemptsServed`]: { value: ok, unit: "count" },
      [`${prefix}AttemptsRejected`]: { value: fail, unit: "count" },
      [`${prefix}AttemptsIndeterminate`]: { value: info, unit: "count" },
      ...this.latency.metrics(prefix),
      ...this.aroundFaults.metrics(prefix, this.latency.tracker.listUnserved()),
    };
  }
}

const countItemWrites = ({ parts = [] }: Operation): number =>
  parts.filter(({ kind }) => kind !== "condition-check" && isWrite({ kind })).length;

/** @param operations the workload's attempts, in order of invocation */
export function tallyWorkload(
  operations: readonly Operation[],
  faults: readonly Span[],
  loadEnds: number,
) {
  const tally = {
    writes: new RequestClassTally(faults),
    strongReads: new RequestClassTally(faults),
    eventualReads: new RequestClassTally(faults),
    served: new ServedTally(Math.min(...faults.map(({ from }) => from))),
    rates: new RateTally(),
    acknowledgedWrites: 0,
    succeeded: 0,
    succeededPuts: 0,
    /** Write transactions, both single-request and interactive. */
    transactions: {
      attempted: 0,
      committedInTime: 0,
      notCommitted: 0,
      itemsWritten: 0,
      maxWait: 0,
      neededHealing: false,
      latency: new LatencyTally(),
    },
    hasPages: false,
    hasTenants: false,
  };
  for (const operation of operations) {
    const { kind, outcome, completed = loadEnds } = operation;
    if (kind === "get")
      (isStrong(operation) ? tally.strongReads : tally.eventualReads).add(operation);
    else if (isWrite(operation)) tally.writes.add(operation);
    else if (isPaged(operation)) tally.hasPages = true;
    else if (kind === "transact-write" || kind === "transaction") {
      const { transactions } = tally;
      transactions.attempted += 1;
      if (mayWrite(operation)) transactions.latency.add(operation);
      transactions.maxWait = Math.max(transactions.maxWait, completed - operation.invoked);
      transactions.neededHealing ||= operation.neededHealing === true;
      if (outcome !== "ok") transactions.notCommitted += 1;
      else transactions.itemsWritten += countItemWrites(operation);
      if (outcome === "ok" && completed < loadEnds) transactions.committedInTime += 1;
    }
    tally.served.add(operation);
    tally.rates.add(operation);
    if (operation.tenant !== undefined) tally.hasTenants = true;
    if (outcome === "ok" && isWrite(operation)) tally.acknowledgedWrites += 1;
    if (getClientOutcome(operation) !== "ok") continue;
    tally.succeeded += 1;
    if (kind === "put") tally.succeededPuts += 1;
  }
  return tally;
}

/** Returns the attempts and latencies of writes, write transactions and gets. */
export function measureRequestClasses(tally: ReturnType<typeof tallyWorkload>): Measures {
  const { writes, strongReads, eventualReads, transactions } = tally;
  const writeMetrics = writes.metrics("write");
  return {
    // Without single-item writes, the transactions are the workload's writes.
    ...("writeAttempts" in writeMetrics ? writeMetrics : transactions.latency.metrics("write")),
    ...transactions.latency.metrics("transactWrite"),
    ...strongReads.metrics("strongRead"),
    ...eventualReads.metrics("eventualRead"),
  };
}

const readLatencies = ["P50", "P95", "P99", "Max"].map((statistic) => `readLatency${statistic}`);

export const withReadLatencies = (metrics: Measures): Measures => ({
  ...metrics,
  ...selectMetrics(metrics, readLatencies),
});
