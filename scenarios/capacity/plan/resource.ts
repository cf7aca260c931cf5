/** A table or GSI during a plan: its throughput, and the limits and splits of its partitions. */

import type { RandomStream } from "../../../sim/kernel/random/random.ts";
import type { Direction } from "../../../sim/systems/dynamodb/admission/demand.ts";
import type { Config } from "../../../sim/systems/dynamodb/config.ts";
import { countInitialPartitions } from "../../../sim/systems/dynamodb/partitions.ts";
import type { TableSpec } from "../../../sim/systems/dynamodb/tables.ts";
import type { DescribedTable } from "../../engine/described-table.ts";
import { createPartitionMap, type PartitionMap, splitForHeat } from "./partitions.ts";
import { createThroughput, type Throughput } from "./throughput.ts";
import type { TimeStep } from "./timeline.ts";
import type { PopularKey } from "./traffic/traffic.ts";

export interface Resource {
  readonly spec: TableSpec;
  /** The name of the table, or of the GSI without its table. */
  readonly name: string;
  readonly kind: "table" | "gsi";
  /** For a GSI, its position among the table's indexes. */
  readonly index: number;
  readonly keys: readonly PopularKey[];
  /** The keys with the highest load that no split can divide. */
  readonly hottest: Readonly<Record<Direction, PopularKey | undefined>>;
  readonly partitions: PartitionMap;
  readonly initialPartitions: number;
  readonly read: Throughput;
  readonly write: Throughput;
  /** For a GSI, the entry writes that wait in the table's partitions, and how many can. */
  backlog: number;
  maxBacklog: number;
  /** For a GSI, whether the backlog grew in the last step that had requests. */
  isFallingBehind: boolean;
  /** For a GSI, the units that it can write in this step. */
  writableUnits: number;
  /** When the next partition splits if it stays busy. */
  nextSplit: number;
  /** When a busy partition last split. */
  lastSplit: number | undefined;
}

interface ResourceOptions extends Pick<Resource, "spec" | "name" | "kind" | "index" | "keys"> {
  readonly strongShare: number;
  readonly start: DescribedTable["start"];
}

/** The replicas of a partition, each of which serves eventually consistent reads. */
const replicasPerPartition = 3;

/** Returns the read units per second that one partition serves. */
export function computeReadLimit(config: Config, strongShare: number): number {
  // The leader serves all strongly consistent reads and its part of the others, at half a unit each.
  const eventualLimit = (replicasPerPartition * config.eventualReadsPerReplica) / 2;
  return Math.round(
    1 / (strongShare / config.partitionReadLimit + (1 - strongShare) / eventualLimit),
  );
}

export function createResource(
  { strongShare, start, ...identity }: ResourceOptions,
  config: Config,
  salt?: string,
): Resource {
  const { spec, keys } = identity;
  const initialPartitions = countInitialPartitions(spec);
  return {
    ...identity,
    hottest: { read: findHottest(keys, "read"), write: findHottest(keys, "write") },
    partitions: createPartitionMap(keys, initialPartitions, salt),
    initialPartitions,
    read: createThroughput(spec, "read", config, computeReadLimit(config, strongShare), start),
    write: createThroughput(spec, "write", config, config.partitionWriteLimit, start),
    backlog: 0,
    maxBacklog: 0,
    isFallingBehind: false,
    writableUnits: 0,
    nextSplit: Number.POSITIVE_INFINITY,
    lastSplit: undefined,
  };
}

const findHottest = (keys: readonly PopularKey[], direction: Direction) =>
  keys.reduce<PopularKey | undefined>(
    (max, key) => (max && max[direction] / max.parts >= key[direction] / key.parts ? max : key),
    undefined,
  );

/**
 * Sets the `overloaded` fields of `throughput` for a step in which `units` are requested. Only the
 * overloaded partitions are visited. Each has a token bucket that holds one second of its limit.
 */
export function measurePartitionOverload(
  { partitions }: Resource,
  throughput: Throughput,
  units: number,
  { now, step }: TimeStep,
): void {
  const { partitionLimit: limit, partitionBurstSeconds, throttledPartitions } = throughput;
  const bucketSize = limit * partitionBurstSeconds;
  const isRead = throughput.direction === "read";
  const busiestFirst = isRead ? partitions.read : partitions.write;
  let demand = 0;
  let capacity = 0;
  let count = 0;
  // Once these partitions can serve more than the whole table or GSI, the others do not matter.
  const resourceCapacity = throughput.tokens + throughput.rate * step;
  for (; count < busiestFirst.length && capacity <= resourceCapacity; count += 1) {
    const { read, write, spent } = busiestFirst[count]!;
    const requested = units * (isRead ? read : write);
    const hasRetries = count < throttledPartitions;
    if (requested <= limit * step && !hasRetries) break;
    const idleSeconds = now - (isRead ? spent.readAt : spent.writeAt);
    const refilled = limit * (partitionBurstSeconds + idleSeconds);
    const tokens = Math.min(bucketSize, refilled - (isRead ? spent.read : spent.write));
    const available = tokens + limit * step;
    const served = hasRetries ? available : Math.min(available, requested);
    if (isRead) {
      spent.read = bucketSize - (available - served);
      spent.readAt = now + step;
    } else {
      spent.write = bucketSize - (available - served);
      spent.writeAt = now + step;
    }
    demand += requested;
    capacity += served;
  }
  throughput.overloadedDemand = demand;
  throughput.overloadedCapacity = capacity;
  throughput.overloadedPartitions = count;
}

/**
 * Splits the partitions that have been above the split threshold for long enough.
 *
 * @param rate the units per second that reach the partitions
 */
export function splitBusyPartitions(
  resource: Resource,
  { direction, partitionLimit }: Throughput,
  rate: number,
  { now, step, config, random }: TimeStep & { readonly random: RandomStream },
): void {
  const end = now + step;
  const threshold = partitionLimit * config.splitUtilizationThreshold;
  const isRead = direction === "read";
  const busiestFirst = isRead ? resource.partitions.read : resource.partitions.write;
  for (let rank = 0; rank < busiestFirst.length; rank += 1) {
    const partition = busiestFirst[rank]!;
    const consumed = Math.min(partitionLimit, rate * (isRead ? partition.read : partition.write));
    if (consumed <= threshold || !config.splitting) return;
    // Every partition would count as busy, and the splits would never end.
    if (Number.isNaN(consumed)) throw new Error(`the plan's ${direction} rate is not a number`);
    // A split that has started goes on when the load drops.
    const isSplitting = partition.triggerAt <= partition.busyUntil && partition.splitAt < Infinity;
    if (partition.busyUntil < now && !isSplitting) {
      const secondsUntilDetected = (config.consumptionWindow * threshold) / consumed;
      const delay = config.splitTriggerDelay + config.splitCheckInterval / 2;
      partition.triggerAt = now + secondsUntilDetected + delay / 1e6;
      partition.splitAt = partition.triggerAt + drawSplitTime(config, random) / 1e6;
    }
    partition.busyUntil = end;
    if (partition.splitAt > end + 1e-9) {
      resource.nextSplit = Math.min(resource.nextSplit, partition.splitAt);
    } else if (splitForHeat(resource.partitions, partition, direction, config)) {
      resource.lastSplit = end;
    } else partition.splitAt = Number.POSITIVE_INFINITY;
  }
}

/** Returns how long a split runs in the background, in µs. */
export const drawSplitTime = (
  { minSplitDuration, maxSplitDuration }: Config,
  random: RandomStream,
): number => minSplitDuration + random.below(Math.max(0, maxSplitDuration - minSplitDuration) + 1);
