/**
 * Samples the token buckets of all partition replicas, for charts. A sample copies only the buckets
 * that were used since the previous one. The others only refill, so their levels are computed when
 * a chart needs them.
 */

import type { Observer } from "../../../../sim/kernel/observer.ts";
import type { Address } from "../../../../sim/kernel/role.ts";
import { subscribe } from "../../../../sim/kernel/subscription.ts";
import type { LocalTime } from "../../../../sim/kernel/time.ts";
import { countBefore } from "../../../../sim/parts/collections/count-before.ts";
import {
  type BurstBucket,
  getAvailableTokens,
  isCertainlyFull,
} from "../../../../sim/systems/dynamodb/admission/burst-bucket.ts";
import type { Direction } from "../../../../sim/systems/dynamodb/admission/demand.ts";
import { million } from "../../../../sim/systems/dynamodb/admission/token-bucket.ts";
import type { NodeState } from "../../../../sim/systems/dynamodb/storage-node/node-state.ts";
import { storageNode } from "../../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import type { Step, World } from "../../../contracts/property.ts";

/** One bucket in one sample, in capacity units. */
export interface BucketSample {
  readonly level: number;
  readonly perSecond: number;
  readonly full: number;
}

/** A storage node from its first sample until it stops. */
interface SampledNode {
  readonly firstSample: number;
  /** For each of its samples: its clock, and its position among the running nodes. */
  readonly clocks: LocalTime[];
  readonly positions: number[];
  /** The partitions whose buckets may have changed since the previous sample. */
  readonly usedPartitions: Set<string>;
  needsAllBuckets: boolean;
  readonly tables: Set<string>;
}

/**
 * One bucket over time. `snapshots` is flat to save memory: it holds `snapshotLength` numbers for
 * each entry of `firstSamples`, the number of the first sample for which that snapshot is valid.
 */
interface SampledBucket {
  readonly node: SampledNode;
  readonly firstSamples: number[];
  readonly snapshots: number[];
}

const snapshotLength = 7;

/** The messages that change buckets. Responses also do, and `snapshotUsedBuckets` covers them. */
export const bucketSteps = subscribe(storageNode, {
  receives: [
    "forward",
    "split-count",
    "route-changed",
    "capacity-set",
    "rates-changed",
    "current-capacity",
  ],
});

export class BucketHistory {
  readonly observer = {
    watches: [storageNode],
    subscriptions: [bucketSteps],
    onStep: (step: Step) => this.markUsedBuckets(step),
  } satisfies Observer;
  private readonly nodes = new Map<Address, SampledNode>();
  private readonly buckets: Record<Direction, Map<string, SampledBucket[]>> = {
    write: new Map(),
    read: new Map(),
  };
  private sampleCount = 0;

  /** Takes a sample and returns its number. */
  sample(world: World): number {
    for (const [position, { address, state, clock }] of world.instancesOf(storageNode).entries()) {
      if (state.admission.config.admission === "none") continue;
      const node = this.nodes.get(address) ?? createNode(this.sampleCount);
      this.nodes.set(address, node);
      this.snapshotUsedBuckets(node, state, clock);
      node.clocks.push(clock);
      node.positions.push(position);
    }
    return this.sampleCount++;
  }

  /** Lists the tables for which a node had buckets in the latest sample. */
  listTables(node: Address): Iterable<string> {
    return this.nodes.get(node)?.tables ?? [];
  }

  /** Returns the partition's buckets in a sample, in the order of their nodes. */
  read(partition: string, direction: Direction, sample: number): readonly BucketSample[] {
    const getPosition = ({ node }: SampledBucket) => node.positions[sample - node.firstSample];
    return (this.buckets[direction].get(partition) ?? [])
      .filter((bucket) => bucket.firstSamples[0]! <= sample && getPosition(bucket) !== undefined)
      .sort((one, other) => getPosition(one)! - getPosition(other)!)
      .map((bucket) => readSnapshot(bucket, sample));
  }

  /** Lists the samples with a new snapshot. In all others, the partition's buckets only refill. */
  listChanges(partition: string, direction: Direction): readonly number[] {
    return (
      this.buckets[direction].get(partition)?.flatMap(({ firstSamples }) => firstSamples) ?? []
    );
  }

  private markUsedBuckets(step: Step): void {
    const { actor, event } = step.by(storageNode)!;
    if (event === undefined) this.nodes.delete(actor.address);
    const node = this.nodes.get(actor.address);
    if (node === undefined || event?.kind !== "message") return;
    const { message } = event;
    if (message.kind === "forward" || message.kind === "split-count")
      node.usedPartitions.add(message.partition ?? "");
    else if (message.kind === "route-changed") node.usedPartitions.add(message.route.id);
    else if (message.kind === "capacity-set")
      for (const { partition } of message.allocations) node.usedPartitions.add(partition);
    else if (message.kind === "rates-changed" || message.kind === "current-capacity")
      node.needsAllBuckets = true;
  }

  private snapshotUsedBuckets(
    node: SampledNode,
    state: Readonly<NodeState>,
    clock: LocalTime,
  ): void {
    const { partitions } = state.admission;
    // Setting the clock back lowers the level of a bucket that has not been used.
    const hasAllChanged = node.needsAllBuckets || clock < (node.clocks.at(-1) ?? clock);
    for (const name of hasAllChanged ? partitions.keys() : node.usedPartitions) {
      const buckets = partitions.get(name);
      if (buckets === undefined) continue;
      node.tables.add(buckets.table);
      for (const direction of directions) {
        const sampled = this.getBucket(node, name, direction);
        const snapshot = toSnapshot(buckets[direction], clock);
        if (!hasAllChanged && endsWith(sampled.snapshots, snapshot)) continue;
        sampled.firstSamples.push(this.sampleCount);
        sampled.snapshots.push(...snapshot);
      }
    }
    node.needsAllBuckets = false;
    node.usedPartitions.clear();
    // The responses to the requests in flight will settle their charges.
    for (const { partition } of state.pendingRequests.values()) node.usedPartitions.add(partition);
  }

  private getBucket(node: SampledNode, partition: string, direction: Direction): SampledBucket {
    const replicas = this.buckets[direction].get(partition) ?? [];
    const known = replicas.find((bucket) => bucket.node === node);
    if (known !== undefined) return known;
    const created = { node, firstSamples: [], snapshots: [] };
    this.buckets[direction].set(partition, replicas.concat(created));
    return created;
  }
}

export const directions: readonly Direction[] = ["write", "read"];

const createNode = (firstSample: number): SampledNode => ({
  firstSample,
  clocks: [],
  positions: [],
  usedPartitions: new Set(),
  needsAllBuckets: true,
  tables: new Set(),
});

/**
 * Lists the allocated bucket's rate, capacity, level, rounding remainder (`remainder`) and update time,
 * and the burst bucket's capacity and level. Full buckets have equal snapshots, however recently
 * they were used.
 */
function toSnapshot(bucket: BurstBucket, clock: LocalTime): readonly number[] {
  const { rate, capacity, level, remainder, at } = bucket.allocated;
  const { burst } = bucket;
  return isCertainlyFull(bucket, clock)
    ? [rate, capacity, capacity, 0, 0, burst.capacity, burst.capacity]
    : [rate, capacity, level, remainder, at, burst.capacity, burst.level];
}

const endsWith = (snapshots: readonly number[], snapshot: readonly number[]): boolean =>
  snapshots.length > 0 &&
  snapshot.every((value, at) => value === snapshots[snapshots.length - snapshotLength + at]);

function readSnapshot(
  { node, firstSamples, snapshots }: SampledBucket,
  sample: number,
): BucketSample {
  const offset = (countBefore(firstSamples, sample + 1) - 1) * snapshotLength;
  const [
    rate = 0,
    capacity = 0,
    level = 0,
    remainder = 0,
    time,
    burstCapacity = 0,
    burstLevel = 0,
  ] = snapshots.slice(offset, offset + snapshotLength);
  const at = time as LocalTime;
  const tokens = getAvailableTokens(
    {
      allocated: { rate, capacity, level, remainder, at },
      burst: { rate: 0, capacity: burstCapacity, level: burstLevel, remainder: 0, at },
    },
    node.clocks[sample - node.firstSample]!,
  );
  return {
    level: tokens.allocated + tokens.burst,
    perSecond: rate / million,
    full: (capacity + burstCapacity) / million,
  };
}
