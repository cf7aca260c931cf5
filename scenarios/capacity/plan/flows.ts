/**
 * Admits one time step's requests. A flow is all reads of the table, all reads of a GSI, or all
 * writes. It passes the limits of the partitions and of the table, and writes also those of each GSI.
 */

import type { RandomStream } from "../../../sim/kernel/random/random.ts";
import type { Config } from "../../../sim/systems/dynamodb/config.ts";
import { type Bottleneck, type LimitLog, recordMaskedLimits, recordThrottling } from "./limits.ts";
import { loadPartitions, type Resource, watchPartitions } from "./resource.ts";
import { type RetryQueue, type RetryQuota, sendAttempts } from "./retries.ts";
import { recordStep, type Throughput } from "./throughput.ts";
import type { Costs } from "./traffic.ts";

export interface Flow {
  readonly resource: Resource;
  readonly throughput: Throughput;
  /** The GSIs that each request also writes to. */
  readonly gsis: readonly Resource[];
  readonly retries: RetryQueue;
  readonly bottleneck: Bottleneck;
  /** Running totals of requests and attempts. */
  requests: number;
  served: number;
  failed: number;
  throttled: number;
}

/** The state that all flows share. */
export interface StepContext {
  readonly config: Config;
  readonly random: RandomStream;
  readonly quota: RetryQuota;
  readonly limits: LimitLog;
  costs: Costs;
  now: number;
  step: number;
  /** The requests per second in this step that exceed a limit. */
  excess: number;
  /** The highest ratio of demand to a limit in this step. */
  utilization: number;
}

export const createFlow = (
  resource: Resource,
  throughput: Throughput,
  gsis: readonly Resource[],
  retries: RetryQueue,
): Flow => ({
  resource,
  throughput,
  gsis,
  retries,
  bottleneck: { resource, throughput, isPartition: false, capacity: 0, sustained: 0, cost: 0 },
  requests: 0,
  served: 0,
  failed: 0,
  throttled: 0,
});

/**
 * @param fresh the number of new requests in this step
 * @param cost the units per request
 * @param size scales the costs in `context`, if this step's items differ from the mean
 */
export function advanceFlow(
  flow: Flow,
  fresh: number,
  cost: number,
  size: number,
  context: StepContext,
): void {
  const { resource, throughput, gsis, retries, bottleneck } = flow;
  const { now, step, quota, config } = context;
  const units = fresh * cost;
  let served = fresh;
  let admitted = 1;
  if (cost > 0) {
    loadPartitions(resource, throughput, units, now, step);
    setBottleneck(bottleneck, resource, throughput, false, cost);
    bottleneck.sustained = (throughput.rate * step) / cost;
    bottleneck.capacity = bottleneck.sustained + throughput.tokens / cost;
    for (let position = 0; position < gsis.length; position += 1) {
      limitByGsi(bottleneck, gsis[position]!, fresh, size, context);
    }
    const cold = Math.max(0, fresh - throughput.hotDemand / cost);
    const hotCapacity = throughput.hotCapacity / cost;
    const isPartitionLimited =
      throughput.hotPartitions > 0 && cold + hotCapacity < bottleneck.capacity;
    if (isPartitionLimited) {
      setBottleneck(bottleneck, resource, throughput, true, cost);
      bottleneck.capacity = cold + hotCapacity;
      bottleneck.sustained =
        cold + (throughput.hotPartitions * throughput.partitionLimit * step) / cost;
    } else if (fresh > bottleneck.capacity) admitted = bottleneck.capacity / fresh;
    // Requests to the other partitions succeed at the first attempt.
    const certain = isPartitionLimited ? cold : 0;
    if (fresh > bottleneck.capacity * (1 + 1e-12) || retries.waiting > 0) {
      quota.tokens += certain;
      sendAttempts(retries, quota, fresh - certain, bottleneck.capacity - certain, step);
      served = certain + retries.served;
      flow.failed += retries.failed;
      flow.throttled += retries.throttled;
      context.excess += Math.max(0, fresh - bottleneck.capacity) / step;
      if (retries.throttled > 0) {
        const { limits, costs } = context;
        const since = recordThrottling(limits, bottleneck, fresh, retries.throttled, now, step);
        recordMaskedLimits(limits, bottleneck, resource, { fresh, cost, since }, now, step);
        for (const gsi of gsis) {
          const offered = { fresh, cost: costs.indexUnits[gsi.index]! * size, since };
          recordMaskedLimits(limits, bottleneck, gsi, offered, now, step);
        }
      }
    } else quota.tokens = Math.min(quota.size, quota.tokens + fresh);
    const keepsRetrying = isPartitionLimited && retries.waiting > 0;
    throughput.throttledPartitions = keepsRetrying ? throughput.hotPartitions : 0;
  }
  flow.requests += fresh;
  flow.served += served;
  recordUtilization(resource, throughput, units, context);
  recordStep(throughput, units, served * cost, now, step, config);
  watchPartitions(
    resource,
    throughput,
    (units * admitted) / step,
    now,
    now + step,
    config,
    context.random,
  );
  for (let position = 0; position < gsis.length; position += 1) {
    writeToGsi(gsis[position]!, fresh, served, size, context);
  }
}

function setBottleneck(
  bottleneck: Bottleneck,
  resource: Resource,
  throughput: Throughput,
  isPartition: boolean,
  cost: number,
): void {
  bottleneck.resource = resource;
  bottleneck.throughput = throughput;
  bottleneck.isPartition = isPartition;
  bottleneck.cost = cost;
}

/** A GSI throttles the table's writes once the queues that lead to it are full. */
function limitByGsi(
  bottleneck: Bottleneck,
  gsi: Resource,
  fresh: number,
  size: number,
  { costs, now, step }: StepContext,
): void {
  const { write, partitions } = gsi;
  const cost = costs.indexUnits[gsi.index]! * size;
  const units = fresh * cost;
  loadPartitions(gsi, write, units, now, step);
  const perPartition = write.partitionLimit * step;
  const excess = write.hotDemand - write.hotCapacity;
  // An overloaded partition of the GSI slows every queue that has entries for it.
  const byPartitions =
    excess > 0
      ? Math.min(units - excess, perPartition / partitions.sharedWrite)
      : Math.max(units, perPartition / partitions.write[0]!.write);
  const byTokens = write.tokens + write.rate * step;
  gsi.drainable = Math.min(byPartitions, byTokens);
  if (cost === 0) return;
  const room = Math.max(0, gsi.maxBacklog - gsi.backlog) / costs.indexEntries[gsi.index]!;
  const capacity = gsi.drainable / cost + room;
  if (capacity >= bottleneck.capacity) return;
  setBottleneck(bottleneck, gsi, write, byPartitions < byTokens, cost);
  bottleneck.capacity = capacity;
  bottleneck.sustained = Math.min(byPartitions, write.rate * step) / cost;
}

function writeToGsi(
  gsi: Resource,
  fresh: number,
  served: number,
  size: number,
  context: StepContext,
): void {
  const { costs, now, step, config } = context;
  const entries = costs.indexEntries[gsi.index]!;
  const cost = costs.indexUnits[gsi.index]! * size;
  const unitsPerEntry = entries === 0 ? 1 : cost / entries;
  const queued = gsi.backlog * unitsPerEntry + served * cost;
  const written = Math.min(queued, gsi.drainable);
  gsi.backlog = queued - written < 1e-6 ? 0 : (queued - written) / unitsPerEntry;
  recordUtilization(gsi, gsi.write, fresh * cost, context);
  recordStep(gsi.write, fresh * cost, written, now, step, config);
  watchPartitions(gsi, gsi.write, written / step, now, now + step, config, context.random);
}

function recordUtilization(
  { partitions }: Resource,
  { direction, rate, partitionLimit }: Throughput,
  units: number,
  context: StepContext,
): void {
  const share = direction === "read" ? partitions.read[0]!.read : partitions.write[0]!.write;
  const utilization = (units / context.step) * Math.max(1 / rate, share / partitionLimit);
  if (utilization > context.utilization) context.utilization = utilization;
}
