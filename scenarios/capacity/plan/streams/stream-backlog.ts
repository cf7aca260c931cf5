/** The backlog of each stream consumer. Each partition has one shard, which is processed in order. */

import type { Config } from "../../../../sim/systems/dynamodb/config.ts";
import {
  chooseLane,
  defaultBatchSize,
  maxPayloadBytes,
} from "../../../../sim/systems/dynamodb/streams/consumer/batch-rules.ts";
import {
  type ConsumerSpec,
  findExceededTimeout,
  isAsynchronous,
} from "../../../../sim/systems/dynamodb/streams/consumer/spec.ts";
import { turnLength } from "../../../../sim/systems/dynamodb/streams/readers.ts";
import type { Partition, PartitionMap } from "../partitions.ts";
import type { TimeStep } from "../timeline.ts";
import { sumBy } from "../timeline.ts";
import type { Costs } from "../traffic/traffic.ts";
import { addArrivals, createQueue, removeOldest } from "./shard-queue.ts";

/** Its counts include only the records that pass its filter. */
export interface ConsumerBacklog {
  readonly spec: ConsumerSpec;
  /** The key whose records block their shard forever. */
  readonly blockingKey: string | undefined;
  /** The records per second that it can read and process in each partition's shard. */
  readonly rates: WeakMap<Partition, { readonly read: number; readonly call: number }>;
  records: number;
  /** The new records per second in the last step. */
  lastDemand: number;
  peakDemand: number;
  backlog: number;
  /** The records that outlived the stream's retention, and the consumer's maximum record age. */
  expired: number;
  discarded: number;
  maxAge: number;
  /** Since when the backlog has been above zero. */
  behindSince: number | undefined;
  /** The start of the first backlog that lost records. */
  losingSince: number | undefined;
  /** The backlog in which a record waited longest, with that wait. It has no end while it lasts. */
  delay: { readonly from: number; readonly until?: number; readonly age: number } | undefined;
  /** The seconds until the backlog is gone without new records, or infinity if some would be lost. */
  drainTime: number;
}

export interface StreamState {
  readonly consumers: readonly ConsumerBacklog[];
  readonly recordBytes: number;
  records: number;
  /** The new records per second in the last step. */
  lastDemand: number;
  peakDemand: number;
}

/** The limit on one GetRecords response (API reference). */
const maxPageBytes = 1_048_576;

/** How long Lambda keeps the event of a throttled asynchronous call (Lambda developer guide). */
const maxEventAge = 6 * 3_600e6;

export const createStreamState = (
  specs: readonly ConsumerSpec[],
  recordBytes: number,
): StreamState => ({
  consumers: specs.map((spec) => ({
    spec,
    // A maximum record age discards the records, but they are never processed either.
    blockingKey: spec.retries === undefined && !isAsynchronous(spec) ? spec.poison : undefined,
    rates: new WeakMap(),
    records: 0,
    lastDemand: 0,
    peakDemand: 0,
    backlog: 0,
    expired: 0,
    discarded: 0,
    maxAge: 0,
    behindSince: undefined,
    losingSince: undefined,
    delay: undefined,
    drainTime: 0,
  })),
  recordBytes,
  records: 0,
  lastDemand: 0,
  peakDemand: 0,
});

/** Returns the highest value among the consumers, or 0 without a stream. */
export const findWorst = (
  stream: StreamState | undefined,
  field: "backlog" | "expired" | "discarded" | "maxAge",
): number => stream?.consumers.reduce((max, each) => Math.max(max, each[field]), 0) ?? 0;

/** Returns the records per second that a consumer processes in a partition's shard. */
export function getShardRate(
  stream: StreamState,
  consumer: ConsumerBacklog,
  partition: Partition,
  config: Config,
): number {
  const { spec, blockingKey, lastDemand } = consumer;
  let rates = consumer.rates.get(partition);
  if (rates === undefined) {
    const isBlocked = partition.keys.some(({ name }) => name === blockingKey);
    const call = isBlocked ? 0 : computeCallRate(spec, stream, partition, config);
    rates = { read: computeReadRate(spec, stream, config), call };
    consumer.rates.set(partition, rates);
  }
  // A filter applies after the records have been read.
  const isReadLimited = lastDemand > 0 && stream.lastDemand * partition.write > rates.read;
  return Math.min(rates.call, rates.read * (isReadLimited ? lastDemand / stream.lastDemand : 1));
}

/**
 * Returns the share of the time in which a consumer may read a shard. Readers that exceed a limit
 * are each served for one turn, and then keep their place for another.
 */
function computeTurnShare({ via }: ConsumerSpec, { consumers }: StreamState, config: Config) {
  const getShare = (readers: number, limit: number) =>
    readers > limit ? limit / (2 * readers) : 1;
  const ofShard = new Set(
    consumers.flatMap(({ spec }) => (spec.via === "kinesis" ? [] : (spec.via ?? spec))),
  );
  return (
    (via === "kinesis" ? 1 : getShare(ofShard.size, config.maxReadersPerShard)) *
    (via
      ? getShare(
          consumers.filter(({ spec }) => spec.via === via).length,
          config[`${via}MaxReaders`],
        )
      : 1)
  );
}

/** Returns the longest time between two turns of a throttled reader, in µs, or 0 if there is none. */
export const computeReaderWait = (stream: StreamState, config: Config): number =>
  stream.consumers
    .filter(({ records }) => records > 0)
    .map(({ spec }) => Math.round(turnLength * (1 / computeTurnShare(spec, stream, config) - 1)))
    .reduce((max, wait) => Math.max(max, wait), 0);

function computeReadRate(spec: ConsumerSpec, stream: StreamState, config: Config): number {
  const { recordBytes } = stream;
  const recordsPerRead = Math.min(config.getRecordsLimit, Math.ceil(maxPageBytes / recordBytes));
  return (
    computeTurnShare(spec, stream, config) *
    recordsPerRead *
    Math.min(config.maxShardCallsPerSecond, 1e6 / config.streamPollInterval)
  );
}

/** With a backlog, each lane runs full batches back to back, so the busiest lane limits the shard. */
function computeCallRate(
  spec: ConsumerSpec,
  stream: StreamState,
  partition: Partition,
  config: Config,
): number {
  if (findExceededTimeout(spec, config) !== undefined) return 0;
  const callsPerLane = 1e6 / config.consumerProcessingTime;
  // The shards share the function's concurrency.
  if (isAsynchronous(spec))
    return config.consumerMaxConcurrency * callsPerLane * (partition.write || 1);
  return (
    computeLaneRate(spec, stream, config) / computeBusiestLaneShare(partition, spec.parallel ?? 1)
  );
}

/** Returns the records per second of one sequence of calls with full batches. */
export function computeLaneRate(
  { batch = defaultBatchSize }: ConsumerSpec,
  { recordBytes }: StreamState,
  config: Config,
): number {
  const size = Math.min(batch, Math.max(1, Math.floor(maxPayloadBytes / recordBytes)));
  return size * (1e6 / config.consumerProcessingTime);
}

/** Items with a smaller share of a shard's records are treated as spread evenly over its lanes. */
const minPlacedShare = 0.001;

function computeBusiestLaneShare({ keys, write }: Partition, parallel: number): number {
  if (write === 0 || parallel === 1) return 1;
  const placed = keys.filter((key) => key.write / (key.items ?? 1) >= minPlacedShare * write);
  const even = (write - sumBy(placed, (key) => key.write)) / parallel;
  const lanes = Array<number>(parallel).fill(even);
  for (const { name, items, write: share } of placed) {
    if (items === undefined) lanes[chooseLane([name], parallel)]! += share;
    else
      for (let sort = 0; sort < items; sort += 1)
        lanes[chooseLane([name, sort], parallel)]! += share / items;
  }
  return Math.max(...lanes) / write;
}

/** Returns the records per write that pass a filter. */
function countRecords({ changes, inserts, removes, expiries }: Costs, only?: ConsumerSpec["only"]) {
  if (only === undefined) return changes + expiries;
  if (only === "expired") return expiries;
  return (
    (only.includes("insert") ? inserts : 0) +
    (only.includes("modify") ? Math.max(0, changes - inserts - removes) : 0) +
    (only.includes("remove") ? removes + expiries : 0)
  );
}

/** Adds the records of a step's writes, and processes as many as possible. */
export function advanceStream(
  stream: StreamState,
  { write: partitions }: PartitionMap,
  writes: number,
  context: TimeStep & { readonly costs: Costs },
): void {
  const { costs, step } = context;
  const records = writes * countRecords(costs);
  stream.records += records;
  stream.lastDemand = records / step;
  stream.peakDemand = Math.max(stream.peakDemand, stream.lastDemand);
  for (let position = 0; position < stream.consumers.length; position += 1) {
    const { spec } = stream.consumers[position]!;
    advanceConsumer(stream, position, partitions, writes * countRecords(costs, spec.only), context);
  }
}

/** Returns how long the first record of a batch waits in the least busy shard, in seconds. */
function computeBatchWait(
  { spec: { window, batch = defaultBatchSize, parallel = 1 }, lastDemand }: ConsumerBacklog,
  partitions: readonly Partition[],
): number {
  const rate = (lastDemand * partitions.findLast(({ write }) => write > 0)!.write) / parallel;
  return Math.min((window ?? 0) / 1e6, (batch - 1) / rate);
}

function advanceConsumer(
  stream: StreamState,
  position: number,
  partitions: readonly Partition[],
  records: number,
  { now, step, config }: TimeStep,
): void {
  const consumer = stream.consumers[position]!;
  const { spec } = consumer;
  const { parallel = 1, maxAge = isAsynchronous(spec) ? maxEventAge : Infinity } = spec;
  consumer.records += records;
  consumer.lastDemand = records / step;
  consumer.peakDemand = Math.max(consumer.peakDemand, consumer.lastDemand);
  const mayStopEarly = consumer.backlog === 0 && consumer.blockingKey === undefined;
  const ageLimit = Math.min(maxAge, config.streamRetention) / 1e6;
  const until = now + step;
  if (spec.window && records > 0)
    consumer.maxAge = Math.max(consumer.maxAge, computeBatchWait(consumer, partitions));
  let [backlog, lost, drainTime, catchUpTime] = [0, 0, 0, 0];
  for (let rank = 0; rank < partitions.length; rank += 1) {
    const partition = partitions[rank]!;
    const arriving = records * partition.write;
    const processable = getShardRate(stream, consumer, partition, config) * step;
    const queued = partition.queues?.[position]?.backlog ?? 0;
    if (queued + arriving <= processable) {
      if (queued > 0) {
        catchUpTime = Math.max(catchUpTime, (queued / (processable - arriving)) * step);
        // The newest queued record waits for all others.
        consumer.maxAge = Math.max(consumer.maxAge, (queued / processable) * step);
      }
      if (partition.queues) partition.queues[position] = undefined;
      if (mayStopEarly && arriving * parallel <= processable) break;
      continue;
    }
    partition.queues ??= [];
    partition.queues[position] ??= createQueue();
    const queue = partition.queues[position]!;
    addArrivals(queue, { from: now, until, count: arriving });
    removeOldest(queue, processable);
    const age = until - (queue.waiting[0]?.from ?? until);
    consumer.maxAge = Math.max(consumer.maxAge, Math.min(age, ageLimit));
    lost += removeOldest(queue, Infinity, until - ageLimit);
    backlog += queue.backlog;
    if (queue.backlog > 0) drainTime = Math.max(drainTime, (queue.backlog / processable) * step);
  }
  consumer[maxAge < config.streamRetention ? "discarded" : "expired"] += lost;
  if (lost > 0) consumer.losingSince ??= consumer.behindSince ?? now;
  if (backlog > 0) consumer.behindSince ??= now;
  const { behindSince: from, delay, maxAge: age } = consumer;
  // Of several backlogs that are nearly alike, the first is reported.
  if (from !== undefined && (from === delay?.from || age > 1.01 * (delay?.age ?? 0)))
    consumer.delay = { from, age, ...(backlog === 0 && { until: now + catchUpTime }) };
  if (backlog === 0) consumer.behindSince = undefined;
  consumer.backlog = backlog;
  consumer.drainTime = drainTime > ageLimit ? Infinity : drainTime;
}
