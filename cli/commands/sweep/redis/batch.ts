/**
 * A group of runs that is sent to a worker as one queue job. Batching amortizes the overhead of a
 * job.
 */

import type { SeedLine } from "../../../formats/seed-line.ts";
import type { RunOrder, SweepInputs } from "../run-unit.ts";

export interface Batch extends Pick<SweepInputs, "sharedOptions" | "texts"> {
  /** The session ID of the sweep that the batch belongs to. */
  readonly session: string;
  readonly units: readonly RunOrder[];
}

/** A worker's results for a batch. Runs that the worker did not start are missing. */
export type BatchResults = readonly SeedLine[];

/** The prefix of all Redis keys that Quorate creates. */
export const prefix = "quorate";

/**
 * The target duration of a batch in ms. Queue overhead is under 1 ms per batch, and a worker can
 * stop in the middle of one.
 */
const targetBatchMs = 250;

const maxBatchSize = 500;

/** Starts with one run per batch and then adapts to recent run times. */
export class BatchSizer {
  private msPerRun = targetBatchMs;

  /** Returns the number of runs for the next batch. */
  size(): number {
    return Math.min(maxBatchSize, Math.max(1, Math.ceil(targetBatchMs / this.msPerRun)));
  }

  recordDuration(runs: number, milliseconds: number): void {
    if (runs > 0) this.msPerRun = (this.msPerRun + Math.max(milliseconds, 1) / runs) / 2;
  }
}
