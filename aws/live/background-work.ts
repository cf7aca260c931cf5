/**
 * Starts work in the Region that would otherwise take hours or days to become due. It sends
 * commands to the Region's own roles, so the work has all of its usual effects.
 */

import type { Address } from "../../sim/kernel/role.ts";
import type { LocalTime } from "../../sim/kernel/time.ts";
import { listSortedEntries, lookUp } from "../../sim/parts/collections/ordered-map.ts";
import { contains } from "../../sim/parts/items/key-range.ts";
import { itemKey } from "../../sim/parts/items/primary-key.ts";
import type { SortKey } from "../../sim/parts/requests/operation.ts";
import type { Item } from "../../sim/systems/dynamodb/messages/records.ts";
import type { DynamoMessage } from "../../sim/systems/dynamodb/messages.ts";
import { findMiddleKey } from "../../sim/systems/dynamodb/replication-group/partition-size.ts";
import type { ReplicaState } from "../../sim/systems/dynamodb/replication-group/state.ts";
import { getKeyJustAfter } from "../../sim/systems/dynamodb/request-path/requests.ts";
import { streamServer } from "../../sim/systems/dynamodb/streams/stream-server.ts";
import { getDocumentExpiry, hasExpired } from "../../sim/systems/dynamodb/time-to-live/expiry.ts";
import type { OpenRegion } from "./open-region.ts";
import { listLeaders } from "./stream-progress.ts";

export interface SplitTarget {
  readonly table: string;
  /** If absent, a partition is split in the middle of its items. */
  readonly item?: { readonly key: string; readonly sort?: SortKey | undefined };
}

/** A command that has had no effect after this long was rejected or lost. */
const commandTimeoutMs = 200;

export class BackgroundWork {
  private readonly region: OpenRegion;
  private readonly wait: (milliseconds: number) => Promise<void>;
  /** For each item version, the later of its expiry and its first sighting, in milliseconds. */
  private readonly expiredSince = new WeakMap<Item, number>();

  constructor(region: OpenRegion, wait: (milliseconds: number) => Promise<void>) {
    this.region = region;
    this.wait = wait;
  }

  /** Makes each nonempty open shard close before its next batch. Returns how many will. */
  async closeShards(table: string): Promise<number> {
    const name = this.region.internalName(table);
    const closing = [...this.region.simulation.world.instancesOf(streamServer)].flatMap(
      ({ address, state }) =>
        [...state.shardsByPartition.values()].flatMap(({ table: owner, partition, shards }) => {
          const open = shards.at(-1)!;
          if (owner !== name || open.records.length === 0) return [];
          this.send(address, { kind: "close-shard", partition });
          return [open];
        }),
    );
    const countClosed = (): number => closing.filter(({ isClosing }) => isClosing).length;
    await this.waitUntil(() => countClosed() === closing.length);
    return countClosed();
  }

  /** Splits a partition just after the item. Returns true if it did. */
  async splitPartition({ table, item }: SplitTarget): Promise<boolean> {
    const key = item && getKeyJustAfter(itemKey(item.key, item.sort));
    for (const leader of this.listLeaders(table)) {
      const { range, items, self } = leader;
      const splitKey = key ?? findMiddleKey(items, range, 0);
      if (splitKey === undefined || !contains(range, splitKey) || splitKey === range.from) continue;
      this.send(self, { kind: "split-at", at: splitKey });
      await this.waitUntil(() => leader.range.to !== range.to);
      return leader.range.to !== range.to;
    }
    return false;
  }

  /**
   * Finds the items that have been both stored and expired for `afterMs`. An item counts as stored
   * from the first search that sees it.
   *
   * @param now the time since the start of the run in milliseconds
   * @returns a function that deletes the items and returns their number, or undefined if there are none
   */
  findExpired(table: string, now: number, afterMs: number): (() => Promise<number>) | undefined {
    const expiredByLeader = this.listLeaders(table)
      .map((leader) => {
        const entries = listSortedEntries(leader.items).filter(
          ([, item]) => now >= this.getExpiredSince(leader, item, now) + afterMs,
        );
        return { leader, keys: entries.map(([key]) => key) };
      })
      .filter(({ keys }) => keys.length > 0);
    if (expiredByLeader.length === 0) return undefined;
    const total = expiredByLeader.flatMap(({ keys }) => keys).length;
    const countDeleted = (): number =>
      expiredByLeader.flatMap(({ leader, keys }) =>
        keys.filter((key) => lookUp(leader.items, key)?.value === undefined),
      ).length;
    return async () => {
      for (const { leader, keys } of expiredByLeader)
        this.send(leader.self, { kind: "delete-expired", keys });
      await this.waitUntil(() => countDeleted() === total);
      return countDeleted();
    };
  }

  /** Returns Infinity for an item that never expires. */
  private getExpiredSince({ setup }: ReplicaState, item: Item, now: number): number {
    const spec = setup.derived?.table.expiry;
    if (spec === undefined) return Number.POSITIVE_INFINITY;
    let since = this.expiredSince.get(item);
    if (since === undefined) {
      const expirySeconds = getDocumentExpiry(item, spec) ?? Number.POSITIVE_INFINITY;
      since = Math.max(now, expirySeconds * 1_000 + 1);
      const expires =
        Number.isFinite(since) && hasExpired(expirySeconds, (since * 1_000) as LocalTime);
      if (!expires) since = Number.POSITIVE_INFINITY;
      this.expiredSince.set(item, since);
    }
    return since;
  }

  private listLeaders(table: string): readonly ReplicaState[] {
    return listLeaders(this.region.simulation.world, this.region.internalName(table));
  }

  private send(to: Address, message: DynamoMessage): void {
    this.region.simulation.tell(to, message);
  }

  private async waitUntil(isDone: () => boolean): Promise<void> {
    for (let waited = 0; waited < commandTimeoutMs && !isDone(); waited += 2) await this.wait(2);
  }
}
