/**
 * Records which limits throttle requests, and when. A limit is masked if it is exceeded while a
 * tighter one throttles the requests. `arrivals` is the number of new requests in a time step.
 */

import type { ReachedLimit } from "../../../properties/capacity/capacity-plan.ts";
import { type ExceededLimit, throttle } from "../../../sim/systems/dynamodb/admission/throttles.ts";
import { findDominantKey } from "./partitions.ts";
import type { Resource } from "./resource.ts";
import { getHighestRate, type Throughput } from "./throughput.ts";
import { type TimeStep, toMicroseconds } from "./timeline.ts";
import type { LargeRead } from "./traffic/traffic.ts";

/** The limit that admits the fewest of a flow's requests in a step. */
export interface Bottleneck {
  resource: Resource;
  throughput: Throughput;
  isPartition: boolean;
  /** The requests that it admits, with and without its burst capacity and queues. */
  capacity: number;
  sustained: number;
  /** Its units per request. */
  cost: number;
}

interface LimitRecord extends Omit<ReachedLimit, "until" | "throttledAttempts"> {
  readonly throughput: Throughput;
  /** The units per request. */
  readonly cost: number;
  until: number;
  throttledAttempts: number;
  isMasked?: true;
  /** The latest period of throttling, and the one with the most throttled attempts. */
  period?: Period;
  worst?: Period;
}

/** Throttling without a pause of more than `maxPause`. Times are in µs. */
interface Period {
  readonly from: number;
  attempts: number;
  /** The latest stretch with one demand and limit, and the one whose demand exceeded it by most units. */
  stretch?: Stretch;
  worst?: Stretch;
}

interface Stretch extends Pick<ReachedLimit, "limit" | "demand" | "key"> {
  excess: number;
}

const maxPause = 60_000_000;
/** Periods within this factor are alike, so the earlier one is reported. */
const margin = 1.05;

/** A time step, and the limits that have been reached up to it. */
export interface StepLog extends TimeStep {
  readonly limits: LimitRecord[];
}

const limitKinds = {
  provisioned: "provisioned",
  "key-range": "previous-peak",
  account: "quota",
  maximum: "maximum",
} as const satisfies Record<ExceededLimit["limit"], ReachedLimit["kind"]>;

/** Adds throttled attempts to the log, and returns when their limit began to throttle, in µs. */
export function recordThrottling(
  context: StepLog,
  bottleneck: Bottleneck,
  arrivals: number,
  attempts: number,
): number {
  const { limits: log, now, step } = context;
  const { throughput, isPartition } = bottleneck;
  const kind = isPartition ? "partition" : limitKinds[throughput.exceeded.limit];
  let record = findRecord(log, throughput, kind);
  if (record === undefined) {
    record = createRecord(bottleneck, kind, arrivals, context);
    log.push(record);
  }
  if (record.period === undefined || toMicroseconds(now) > record.until + maxPause)
    record.period = { from: findStart(bottleneck, arrivals, context), attempts: 0 };
  extendPeriod(record, bottleneck, arrivals, step);
  record.period.attempts += attempts;
  if (record.period.attempts >= margin * (record.worst?.attempts ?? 0))
    record.worst = record.period;
  record.until = toMicroseconds(now + step);
  record.throttledAttempts += attempts;
  throughput.throttleEvents += attempts;
  return record.from;
}

function extendPeriod(
  record: LimitRecord,
  bottleneck: Bottleneck,
  arrivals: number,
  step: number,
): void {
  const period = record.period!;
  const { limit, demand } = measureLimit(bottleneck, arrivals, step);
  const { stretch: last } = period;
  // The steps of auto scaling below its maximum have one cause, and keep their first capacity.
  const isAlike =
    last?.demand === demand && (last.limit === limit || limit < (record.scalingMaximum ?? 0));
  const stretch = isAlike ? last : { limit, demand, ...findHotKey(bottleneck), excess: 0 };
  stretch.excess += (demand - limit) * step;
  period.stretch = stretch;
  if (period.worst === undefined || stretch.excess > Math.max(0, period.worst.excess))
    period.worst = stretch;
}

function measureLimit(bottleneck: Bottleneck, arrivals: number, step: number) {
  const { resource, throughput, isPartition, cost } = bottleneck;
  const { direction, partitionLimit, rate } = throughput;
  const share = isPartition ? resource.partitions[direction][0]![direction] : 1;
  return {
    limit: isPartition ? partitionLimit : rate,
    demand: roundRate((arrivals * cost * share) / step),
  };
}

function findHotKey({ resource, throughput: { direction }, isPartition }: Bottleneck) {
  const key = isPartition
    ? findDominantKey(resource.partitions[direction][0]!, direction)
    : undefined;
  return key !== undefined && { key };
}

/** Throttling starts when the excess has used up the burst capacity and the queues. */
function findStart({ capacity, sustained }: Bottleneck, arrivals: number, { now, step }: TimeStep) {
  const part = arrivals > capacity ? Math.max(0, capacity - sustained) / (arrivals - sustained) : 0;
  return toMicroseconds(now + part * step);
}

function findRecord(log: LimitRecord[], throughput: Throughput, kind: ReachedLimit["kind"]) {
  for (const record of log)
    if (record.throughput === throughput && record.kind === kind) return record;
  return undefined;
}

type LargeRequestKind = NonNullable<ReachedLimit["largeRequest"]>["kind"];

/** Records the throttling by requests that empty the bucket. */
export function recordLargeRequests(
  context: StepLog,
  { resource, throughput }: Pick<Bottleneck, "resource" | "throughput">,
  { kind, units, share }: Pick<LargeRead, "units" | "share"> & { readonly kind: LargeRequestKind },
  { arrivals, cost, attempts }: Readonly<Record<"arrivals" | "cost" | "attempts", number>>,
): void {
  const { limits: log, now, step } = context;
  const newPosition = log.length;
  const bottleneck = { resource, throughput, isPartition: false, capacity: 0, sustained: 0, cost };
  recordThrottling(context, bottleneck, arrivals, attempts);
  const isNewRecord = log.length > newPosition;
  if (!isNewRecord) return;
  const isSinglePage = kind === throughput.direction;
  // If the mean demand exceeds the rate, the size of the requests is not reported as the cause.
  if (isSinglePage && arrivals * cost > throughput.rate * step) return;
  const available = isSinglePage ? throughput.bucketSize : throughput.tokens;
  const largeRequest = { kind, units: roundRate(units), available: roundRate(available) };
  // Throttling starts when the next large request is expected.
  const from = toMicroseconds(now + step / (arrivals * share));
  log[newPosition] = { ...log[newPosition]!, largeRequest, from };
}

/**
 * Records the limits of a table or GSI that would throttle in this step if the bottleneck were
 * lifted. Limits that would then adapt are left out: auto scaling, the previous peak of on-demand
 * mode, and partitions that can split.
 *
 * @param offered the new requests in this step, their units on this resource, and the time at which
 *   the bottleneck began to throttle, in µs
 */
export function recordMaskedLimits(
  context: StepLog,
  bottleneck: Bottleneck,
  resource: Resource,
  { arrivals, cost, since }: Readonly<Record<"arrivals" | "cost" | "since", number>>,
): void {
  const { limits: log, now, step } = context;
  const { direction } = bottleneck.throughput;
  const throughput = resource[direction];
  const { rate, partitionLimit, exceeded, overdraft, bucketSize } = throughput;
  const demand = (arrivals * cost) / step;
  const recordMasked = (kind: ReachedLimit["kind"], details: Partial<LimitRecord> = {}): void => {
    const isPartition = kind === "partition";
    if (bottleneck.throughput === throughput && bottleneck.isPartition === isPartition) return;
    let record = findRecord(log, throughput, kind);
    if (record === undefined) {
      const masked = { resource, throughput, isPartition, capacity: 0, sustained: 0, cost };
      const created = createRecord(masked, kind, arrivals, context);
      record = { ...created, ...details, from: Math.max(since, created.from) };
      log.push(record);
    }
    record.until = toMicroseconds(now + step);
    record.isMasked = true;
  };
  const key = resource.hottest[direction];
  if (key !== undefined && (demand * key[direction]) / key.parts > partitionLimit * (1 + 1e-9)) {
    recordMasked("partition", {
      key: key.name,
      demand: roundRate((demand * key[direction]) / key.parts),
    });
  }
  const canGrow = rate < getHighestRate(throughput, resource.spec, context.config);
  if (!canGrow && overdraft > bucketSize + resource.maxBacklog && demand > rate) {
    recordMasked(limitKinds[exceeded.limit]);
  }
}

function createRecord(
  bottleneck: Bottleneck,
  kind: ReachedLimit["kind"],
  arrivals: number,
  time: TimeStep,
): LimitRecord {
  const { resource, throughput, isPartition, cost } = bottleneck;
  const { direction, exceeded } = throughput;
  const limit: ExceededLimit = isPartition ? { mode: exceeded.mode, limit: "key-range" } : exceeded;
  const { capacity } = resource.spec;
  const isScaled = kind === "provisioned" && "scaling" in capacity && capacity.scaling?.[direction];
  return {
    throughput,
    cost,
    reason: throttle(limit, { direction, resource: resource.spec.name }).reason,
    resource: resource.name,
    resourceKind: resource.kind,
    direction,
    kind,
    ...findHotKey(bottleneck),
    ...measureLimit(bottleneck, arrivals, time.step),
    ...(isScaled && { scalingMaximum: getHighestRate(throughput, resource.spec, time.config) }),
    from: findStart(bottleneck, arrivals, time),
    until: 0,
    throttledAttempts: 0,
  };
}

/** Removes the floating-point error of summing many steps. */
export const roundRate = (value: number): number => Math.round(value * 1e6) / 1e6;

/** The RCU that one partition served in a test: AWS Database Blog, "Scaling DynamoDB", part 2. */
const measuredPartitionReads = 4_500;

const isEventualReadLimit = (limit: ReachedLimit, strongShare: number): boolean =>
  limit.kind === "partition" &&
  limit.direction === "read" &&
  limit.limit < measuredPartitionReads &&
  (strongShare === 0 || limit.resourceKind === "gsi");

function describeWorstPeriod({ key: _, ...reached }: ReachedLimit, { from, worst }: Period) {
  const { excess: _excess, ...values } = worst!;
  return { ...reached, ...values, ...(from > reached.from && { worstFrom: from }) };
}

/** Lists the limits that throttled an attempt or were masked, with the most throttling first. */
export const listReachedLimits = (
  log: LimitRecord[],
  strongShare: number,
): readonly ReachedLimit[] =>
  log
    .filter(({ throttledAttempts, isMasked }) => throttledAttempts > 1e-3 || isMasked)
    .map(({ throughput: _, cost: _cost, isMasked: _masked, period: _period, worst, ...limit }) => ({
      ...(worst && !limit.largeRequest ? describeWorstPeriod(limit, worst) : limit),
      ...(isEventualReadLimit(limit, strongShare) && { measuredLimit: measuredPartitionReads }),
      from: limit.largeRequest ? Math.min(limit.from, limit.until) : limit.from,
      throttledAttempts: Math.max(0, Math.ceil(limit.throttledAttempts - 1e-3)),
    }))
    .sort((left, right) => right.throttledAttempts - left.throttledAttempts);

export function setBottleneck(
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
