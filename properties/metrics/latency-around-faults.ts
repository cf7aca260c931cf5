import type { UnservedRequest } from "../../sim/client/request-latency.ts";
import { CountedValues } from "../../sim/parts/collections/counted-values.ts";
import type { Measure } from "../results/measure.ts";
import { computeQuantileMetrics } from "./latencies.ts";

/** The interval in which a fault was active, in µs. */
export interface Span {
  readonly from: number;
  readonly until: number;
}

/**
 * Computes the latency of successful requests, including retries, before, during and after faults.
 * A request counts as "during" if it overlaps any fault, and as "after" if it falls in a later
 * fault-free period. Periods without samples are omitted.
 */
export class FaultLatencyTally {
  private readonly faults: readonly Span[];
  private readonly firstFaultStart: number;
  private readonly before = new CountedValues();
  private readonly during = new CountedValues();
  private readonly after = new CountedValues();

  constructor(faults: readonly Span[]) {
    this.faults = faults;
    this.firstFaultStart = Math.min(...faults.map(({ from }) => from));
  }

  add(startedAt: number, completedAt: number): void {
    if (this.faults.length > 0)
      this.findPeriod(startedAt, completedAt).add(completedAt - startedAt);
  }

  metrics(prefix: string, unserved: readonly UnservedRequest[] = []): Record<string, Measure> {
    const measure = (name: string, period: CountedValues) => {
      const waits = (period.size === 0 ? [] : unserved).flatMap(
        ({ startedAt, latency = 0, hasFailed }) =>
          hasFailed && this.findPeriod(startedAt, startedAt + latency) === period ? latency : [],
      );
      return computeQuantileMetrics(`${prefix}Latency${name}Faults`, period, shares, waits);
    };
    const { before, during, after } = this;
    return {
      ...measure("Before", before),
      ...measure("During", during),
      ...measure("After", after),
    };
  }

  private findPeriod(startedAt: number, completedAt: number): CountedValues {
    if (completedAt < this.firstFaultStart) return this.before;
    for (const { from, until } of this.faults)
      if (startedAt <= until && completedAt >= from) return this.during;
    return this.after;
  }
}

const shares = { P50: 0.5, P99: 0.99 };
