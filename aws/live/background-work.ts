/**
 * Triggers three things that DynamoDB does in the background, and that would take hours or days to
 * become due: closing a stream's shard, splitting a partition, and deleting expired items (TTL).
 * A test can then see how an application handles them.
 *
 * Each method sends a command to the simulated server that normally does the work, so the work has
 * all of its usual effects. For a partition, that is the leader: the replica that accepts writes.
 * A command has no response, so the method watches the server's state for the result.
 */

import type { Address } from "../../sim/kernel/role.ts";
import { lookUp } from "../../sim/parts/collections/ordered-map.ts";
import { contains } from "../../sim/parts/items/key-range.ts";
import { itemKey } from "../../sim/parts/items/primary-key.ts";
import type { SortKey } from "../../sim/parts/requests/operation.ts";
import type { DynamoMessage } from "../../sim/systems/dynamodb/messages.ts";
import { findMiddleKey } from "../../sim/systems/dynamodb/replication-group/partition-size.ts";
import type { ReplicaState } from "../../sim/systems/dynamodb/replication-group/state.ts";
import { getKeyJustAfter } from "../../sim/systems/dynamodb/request-path/requests.ts";
import { streamServer } from "../../sim/systems/dynamodb/streams/stream-server.ts";
import { ExpiredItemFinder } from "./expired-items.ts";
import type { OpenRegion } from "./open-region.ts";
import { listLeaders } from "./stream-progress.ts";

export interface SplitTarget {
  readonly table: string;
  /** If absent, a partition is split in the middle of its items. */
  readonly item?: { readonly key: string; readonly sort?: SortKey | undefined };
}

/** Deletes items, and returns how many were deleted. */
type DeleteItems = () => Promise<number>;

interface PartitionKeys {
  readonly leader: ReplicaState;
  readonly keys: string[];
}

/** A command that has had no effect after this long was rejected or lost. */
const commandTimeoutMs = 200;
const pollIntervalMs = 2;

export class BackgroundWork {
  private readonly region: OpenRegion;
  private readonly wait: (milliseconds: number) => Promise<void>;
  private readonly expiredItems = new ExpiredItemFinder();

  constructor(region: OpenRegion, wait: (milliseconds: number) => Promise<void>) {
    this.region = region;
    this.wait = wait;
  }

  /**
   * A partition appends its stream records to its newest shard. This makes each such shard that has
   * records close before its next batch, and returns the number of shards that accepted the command.
   */
  async closeShards(table: string): Promise<number> {
    const targets = this.listNewestShards(table).filter(({ shard }) => shard.records.length > 0);
    for (const { server, partition } of targets)
      this.send(server, { kind: "close-shard", partition });
    const countClosing = (): number => targets.filter(({ shard }) => shard.isClosing).length;
    await this.waitUntil(() => countClosing() === targets.length);
    return countClosing();
  }

  /** Splits one partition, just after the item if there is one. Returns true if it was split. */
  async splitPartition({ table, item }: SplitTarget): Promise<boolean> {
    const keyAfterItem = item && getKeyJustAfter(itemKey(item.key, item.sort));
    for (const leader of this.listLeaders(table)) {
      const oldRange = leader.range;
      const splitKey = keyAfterItem ?? findMiddleKey(leader.items, oldRange, 0);
      if (splitKey === undefined || !dividesRange(splitKey, oldRange)) continue;
      this.send(leader.self, { kind: "split-at", at: splitKey });
      // The leader keeps the lower part of its range.
      const hasSplit = (): boolean => leader.range.to !== oldRange.to;
      await this.waitUntil(hasSplit);
      return hasSplit();
    }
    return false;
  }

  /**
   * Finds the items whose deletion is due `delayMs` after their expiry, but does not delete them yet.
   *
   * @param nowMs the time since the start of the run
   * @returns undefined if there are none
   */
  findExpired(table: string, nowMs: number, delayMs: number): DeleteItems | undefined {
    const due = this.listLeaders(table)
      .map((leader) => ({ leader, keys: this.expiredItems.listDueKeys(leader, nowMs, delayMs) }))
      .filter(({ keys }) => keys.length > 0);
    return due.length === 0 ? undefined : () => this.deleteExpired(due);
  }

  private async deleteExpired(due: readonly PartitionKeys[]): Promise<number> {
    for (const { leader, keys } of due) this.send(leader.self, { kind: "delete-expired", keys });
    const dueCount = due.flatMap(({ keys }) => keys).length;
    const countDeleted = (): number => due.flatMap(listDeletedKeys).length;
    await this.waitUntil(() => countDeleted() === dueCount);
    return countDeleted();
  }

  private listNewestShards(table: string) {
    const internalName = this.region.internalName(table);
    const servers = [...this.region.simulation.world.instancesOf(streamServer)];
    return servers.flatMap(({ address, state }) =>
      [...state.shardsByPartition.values()]
        .filter((each) => each.table === internalName)
        .map(({ partition, shards }) => ({ server: address, partition, shard: shards.at(-1)! })),
    );
  }

  private listLeaders(table: string): readonly ReplicaState[] {
    return listLeaders(this.region.simulation.world, this.region.internalName(table));
  }

  private send(to: Address, message: DynamoMessage): void {
    this.region.simulation.tell(to, message);
  }

  private async waitUntil(isDone: () => boolean): Promise<void> {
    for (let waitedMs = 0; waitedMs < commandTimeoutMs && !isDone(); waitedMs += pollIntervalMs)
      await this.wait(pollIntervalMs);
  }
}

/** A split at the first key of a range would leave the lower part empty. */
const dividesRange = (key: string, range: ReplicaState["range"]): boolean =>
  contains(range, key) && key !== range.from;

const listDeletedKeys = ({ leader, keys }: PartitionKeys): readonly string[] =>
  keys.filter((key) => lookUp(leader.items, key)?.value === undefined);
