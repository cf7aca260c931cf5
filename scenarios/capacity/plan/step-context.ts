/** The state of a time step that the table's and the GSIs' requests share. */

import type { RandomStream } from "../../../sim/kernel/random/random.ts";
import type { StepLog } from "./limits.ts";
import type { Resource } from "./resource.ts";
import type { RetryQuota } from "./retries.ts";
import type { Throughput } from "./throughput.ts";
import type { Costs } from "./traffic/traffic.ts";

export interface StepContext extends StepLog {
  readonly random: RandomStream;
  readonly quota: RetryQuota;
  /** False for recorded traffic, whose timing is known. */
  readonly hasRandomArrivals: boolean;
  costs: Costs;
  /** The requests per second in this step that exceed a limit. */
  excess: number;
  /** The highest ratio of demand to a limit in this step. */
  utilization: number;
  /** The write transactions per second that were last admitted. */
  writeTransactions?: number;
}

export function recordUtilization(
  { partitions }: Resource,
  { direction, rate, partitionLimit }: Throughput,
  units: number,
  context: StepContext,
): void {
  const share = direction === "read" ? partitions.read[0]!.read : partitions.write[0]!.write;
  const utilization = (units / context.step) * Math.max(1 / rate, share / partitionLimit);
  if (utilization > context.utilization) context.utilization = utilization;
}
