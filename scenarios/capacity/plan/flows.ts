/**
 * Admits one time step's requests. A flow is all reads of the table, all reads of a GSI, or all
 * writes. It passes the limits of the partitions and of the table, and writes also those of each
 * GSI. Request counts are expected values, so they can be fractions.
 */

import { computeConflictChance, computeTransactionOutcome } from "./canceled-transactions.ts";
import { limitByGsi, writeToGsi } from "./gsi-writes.ts";
import { computeLargeReadOutcome, computeRandomLoss, isLarge } from "./large-requests.ts";
import {
  type Bottleneck,
  recordLargeRequests,
  recordMaskedLimits,
  recordThrottling,
  setBottleneck,
} from "./limits.ts";
import { measurePartitionOverload, type Resource, splitBusyPartitions } from "./resource.ts";
import { type RetryQueue, sendAttempts } from "./retries.ts";
import { recordUtilization, type StepContext } from "./step-context.ts";
import { recordStep, type Throughput } from "./throughput.ts";
import type { Costs, LargeRead, TransactionMix } from "./traffic/traffic.ts";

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
  conflicts: number;
  /** The billed units of canceled transactions. */
  canceledUnits: number;
  /** The billed units of the reads of a GSI, in all Regions. */
  gsiUnits: number;
  /** The consumption of this step by served and by canceled requests, in requests of mean cost. */
  readonly consumed: { served: number; canceled: number };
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
  conflicts: 0,
  canceledUnits: 0,
  gsiUnits: 0,
  consumed: { served: 0, canceled: 0 },
  failed: 0,
  throttled: 0,
});

/**
 * @param arrivals the number of new requests in this step
 * @param cost the units per request
 * @param sizeFactor scales the costs in `context`, if this step's items differ from the mean
 */
export function advanceFlow(
  flow: Flow,
  arrivals: number,
  cost: number,
  sizeFactor: number,
  context: StepContext,
): void {
  const { resource, throughput, gsis, bottleneck, consumed } = flow;
  const units = arrivals * cost;
  consumed.served = arrivals;
  consumed.canceled = 0;
  if (cost > 0) {
    const largeRead =
      throughput.direction === "read" ? getLargeRead(flow, context.costs) : undefined;
    if (largeRead !== undefined && isLarge(largeRead, throughput)) {
      admitLargeReads(flow, largeRead, arrivals, cost, context);
    } else admitSinglePages(flow, arrivals, cost, sizeFactor, context);
    const mix = getTransactions(flow, context.costs);
    if (mix !== undefined) cancelConflicts(flow, mix, context);
  }
  flow.requests += arrivals;
  flow.served += consumed.served;
  recordUtilization(resource, throughput, units, context);
  const consumedUnits = (consumed.served + consumed.canceled) * cost;
  recordStep(throughput, units, consumedUnits, context);
  // Splits follow consumption, which any other limit lowers for all partitions alike. If their own
  // limit is the bottleneck, each partition consumes its share of the demand up to that limit.
  const isPartitionLimited = cost > 0 && bottleneck.isPartition && bottleneck.resource === resource;
  const unitsAtPartitions = isPartitionLimited ? arrivals * bottleneck.cost : consumedUnits;
  splitBusyPartitions(resource, throughput, unitsAtPartitions / context.step, context);
  for (let position = 0; position < gsis.length; position += 1) {
    writeToGsi(gsis[position]!, arrivals, consumed.served, sizeFactor, context);
  }
}

const getLargeRead = ({ resource }: Flow, { largeRead }: Costs): LargeRead | undefined =>
  largeRead?.isOnGsi === (resource.kind === "gsi") ? largeRead : undefined;

const getTransactions = ({ resource, throughput }: Flow, costs: Costs) =>
  resource.kind === "gsi"
    ? undefined
    : costs[throughput.direction === "read" ? "readTransactions" : "writeTransactions"];

/** Counts `requests` of the mean cost as capacity that canceled transactions consume. */
function addCanceled(flow: Flow, requests: number, { read, write }: Costs): void {
  flow.consumed.canceled += requests;
  // A canceled read transaction is billed only for its last round.
  flow.canceledUnits += requests * (flow.throughput.direction === "read" ? read / 2 : write);
}

function cancelConflicts(flow: Flow, mix: TransactionMix, context: StepContext): void {
  const { consumed } = flow;
  const { direction } = flow.throughput;
  const transactions = consumed.served * mix.requestShare;
  if (direction === "write") context.writeTransactions = transactions / context.step;
  const chance = computeConflictChance(mix.contention, direction, context.writeTransactions ?? 0);
  const canceled = consumed.served * mix.unitShare * chance;
  flow.conflicts += transactions * chance;
  consumed.served -= canceled;
  addCanceled(flow, canceled, context.costs);
}

/**
 * Admits reads that include large queries or scans. A client abandons such a read if one of its
 * pages is throttled, which lowers the mean cost of a request.
 */
function admitLargeReads(
  flow: Flow,
  largeRead: LargeRead,
  arrivals: number,
  cost: number,
  context: StepContext,
): void {
  const { throughput, retries, consumed, failed: failedBefore } = flow;
  // At the start of a workload, too few have arrived to empty the bucket.
  const canEmpty =
    ((flow.requests + arrivals / 2) * largeRead.share + 1) * largeRead.units > throughput.tokens;
  const outcome = canEmpty
    ? computeLargeReadOutcome(largeRead, throughput, retries, arrivals / context.step, cost)
    : undefined;
  if (outcome === undefined) return admitRequests(flow, arrivals, cost, 1, context);
  const reducedCost = cost - largeRead.share * (largeRead.units - outcome.units);
  admitRequests(flow, arrivals, reducedCost, 1, context);
  const admissionFailures = flow.failed - failedBefore;
  const extraFailures = Math.max(0, arrivals * outcome.failedShare - admissionFailures);
  flow.failed += extraFailures;
  // An abandoned read fails, but it has consumed the pages that `reducedCost` counts.
  const extraRejections = Math.max(0, arrivals * outcome.rejectedShare - admissionFailures);
  consumed.served = Math.max(0, consumed.served - extraRejections) * (reducedCost / cost);
  if (extraFailures === 0) return;
  const attempts = arrivals * outcome.throttledShare;
  flow.throttled += attempts;
  recordLargeRequests(context, flow, largeRead, { arrivals, cost, attempts });
}

/** Admits requests, and fails those that arrive while a large request has overdrawn the bucket. */
function admitSinglePages(
  flow: Flow,
  arrivals: number,
  cost: number,
  sizeFactor: number,
  context: StepContext,
): void {
  const { throughput, retries, consumed, failed: failedBefore } = flow;
  admitRequests(flow, arrivals, cost, sizeFactor, context);
  // At the start of a workload, too few have arrived to empty the bucket.
  if (!context.hasRandomArrivals || (flow.requests + arrivals / 2) * cost <= throughput.tokens)
    return;
  const failureShare = computeRandomLoss(throughput, retries, arrivals / context.step, cost);
  const extraFailures = arrivals * failureShare - (flow.failed - failedBefore);
  if (failureShare === 0 || extraFailures <= 0) return;
  flow.failed += extraFailures;
  consumed.served = Math.max(0, consumed.served - extraFailures);
  const attempts = extraFailures * (1 + retries.delays.length);
  flow.throttled += attempts;
  const request = { kind: throughput.direction, units: cost, share: 1 };
  recordLargeRequests(context, flow, request, { arrivals, cost, attempts });
}

/** Admits requests as if they arrived at an even rate, and throttles those above the bottleneck. */
function admitRequests(
  flow: Flow,
  arrivals: number,
  cost: number,
  sizeFactor: number,
  context: StepContext,
): void {
  const { throughput, retries, bottleneck } = flow;
  const { quota, step } = context;
  limitByTableAndGsis(flow, arrivals, cost, sizeFactor, context);
  // Requests to partitions that are not overloaded succeed at the first attempt.
  const unaffected = Math.max(0, arrivals - throughput.overloadedDemand / cost);
  const isPartitionLimited = limitByPartitions(flow, unaffected, cost, step);
  if (arrivals > bottleneck.capacity * (1 + 1e-12) || retries.waiting > 0) {
    throttleRequests(flow, arrivals, isPartitionLimited ? unaffected : 0, context);
    if (retries.throttled > 0) recordLimits(flow, arrivals, cost, sizeFactor, context);
  } else quota.tokens = Math.min(quota.size, quota.tokens + arrivals);
  const keepsRetrying = isPartitionLimited && retries.waiting > 0;
  throughput.throttledPartitions = keepsRetrying ? throughput.overloadedPartitions : 0;
}

/** Sets the flow's bottleneck to its own token bucket, or to a GSI that admits fewer requests. */
function limitByTableAndGsis(
  { resource, throughput, gsis, bottleneck }: Flow,
  arrivals: number,
  cost: number,
  sizeFactor: number,
  context: StepContext,
): void {
  measurePartitionOverload(resource, throughput, arrivals * cost, context);
  setBottleneck(bottleneck, resource, throughput, false, cost);
  bottleneck.sustained = (throughput.rate * context.step) / cost;
  bottleneck.capacity = bottleneck.sustained + throughput.tokens / cost;
  for (let position = 0; position < gsis.length; position += 1) {
    limitByGsi(bottleneck, gsis[position]!, arrivals, sizeFactor, context);
  }
}

/** Makes the overloaded partitions the bottleneck and returns true, if they admit fewer requests. */
function limitByPartitions(flow: Flow, unaffected: number, cost: number, step: number): boolean {
  const { resource, throughput, bottleneck } = flow;
  const { overloadedPartitions, overloadedCapacity, partitionLimit } = throughput;
  const capacity = unaffected + overloadedCapacity / cost;
  if (!(overloadedPartitions > 0 && capacity < bottleneck.capacity)) return false;
  setBottleneck(bottleneck, resource, throughput, true, cost);
  bottleneck.capacity = capacity;
  bottleneck.sustained = unaffected + (overloadedPartitions * partitionLimit * step) / cost;
  return true;
}

/** @param unaffected the new requests that do not reach the bottleneck */
function throttleRequests(
  flow: Flow,
  arrivals: number,
  unaffected: number,
  context: StepContext,
): void {
  const { retries, bottleneck, consumed } = flow;
  const { step, quota, costs } = context;
  const mix = getTransactions(flow, costs);
  quota.tokens += unaffected;
  retries.retryableShare = 1 - (mix?.unitShare ?? 0);
  sendAttempts(retries, quota, arrivals - unaffected, bottleneck.capacity - unaffected, step);
  consumed.served = unaffected + retries.served;
  flow.throttled += retries.throttled;
  context.excess += Math.max(0, arrivals - bottleneck.capacity) / step;
  if (mix === undefined) flow.failed += retries.failed;
  else cancelThrottled(flow, mix, arrivals, unaffected, context);
}

/** Counts the failures of a flow with transactions, in which one throttled item cancels the rest. */
function cancelThrottled(
  flow: Flow,
  mix: TransactionMix,
  arrivals: number,
  unaffected: number,
  { step, costs, config }: StepContext,
): void {
  const { retries, bottleneck, resource, consumed } = flow;
  const { throttleChance } = retries;
  const bottleneckShare = arrivals === 0 ? 1 : 1 - unaffected / arrivals;
  const partitions = resource.partitions.write.length;
  const load = { bottleneck, throttleChance, bottleneckShare, rate: arrivals / step, partitions };
  const { committed, wasted } = computeTransactionOutcome(mix, load, config);
  // The retry queue counts requests of the mean cost, so its failures are converted from units to
  // requests. A transaction costs more than other requests.
  const { unitShare, requestShare } = mix;
  const throttled = arrivals * unitShare * bottleneckShare * throttleChance;
  const otherFailures = unitShare > 1 - 1e-9 ? 0 : (retries.failed - throttled) / (1 - unitShare);
  const failed = otherFailures * (1 - requestShare) + arrivals * requestShare * (1 - committed);
  flow.failed += failed;
  flow.throttled += Math.max(0, failed - retries.throttled);
  consumed.served += throttled - arrivals * unitShare * (1 - committed);
  addCanceled(flow, arrivals * unitShare * wasted, costs);
}

function recordLimits(
  { resource, gsis, retries, bottleneck }: Flow,
  arrivals: number,
  cost: number,
  sizeFactor: number,
  context: StepContext,
): void {
  const since = recordThrottling(context, bottleneck, arrivals, retries.throttled);
  recordMaskedLimits(context, bottleneck, resource, { arrivals, cost, since });
  for (const gsi of gsis) {
    const offered = { arrivals, cost: context.costs.indexUnits[gsi.index]! * sizeFactor, since };
    recordMaskedLimits(context, bottleneck, gsi, offered);
  }
}
