/** Records the mutations of each key, and the responses that confirmed them to clients. */

import type { Address } from "../../../../sim/kernel/role.ts";
import type { Value } from "../../../../sim/parts/requests/condition.ts";
import type { Attributes } from "../../../../sim/parts/requests/operation.ts";
import type { Cell } from "../../../../sim/systems/cassandra/rows.ts";
import type { Quorum } from "../rules/quorums.ts";

/** A write or delete of one key. */
export interface Mutation {
  readonly key: string;
  readonly timestamp: number;
  /** Undefined for a delete. */
  readonly value: Value | undefined;
  readonly attributes: Attributes | undefined;
  /** The coordinator's time of the delete or of the TTL expiry. Infinite for a value without a TTL. */
  readonly removedAt: number;
}

/** How many data losses and unsafe ring changes had happened when a request began. */
export interface LossCounts {
  readonly diskLosses: number;
  readonly unsafeChanges: number;
}

/**
 * Summarizes the responses to clients that showed this key to be stored on one kind of quorum.
 * Responses are merged only if no disk loss or unsafe ring change happened between them.
 */
export interface Confirmation extends LossCounts {
  readonly key: string;
  readonly quorum: Quorum;
  /** Whether the confirmation came from an acknowledged write or from a read. */
  readonly by: "acknowledged" | "read";
  /** The latest confirmed write timestamp. */
  readonly timestamp: number;
  /** The sum of the acknowledged counter increments. */
  readonly added: number;
  /** The sum of the acknowledged counter decrements, as a positive number. */
  readonly subtracted: number;
  readonly step: number;
}

export class KeyLog {
  readonly mutations: Mutation[] = [];
  /** The latest timestamp that each node has ever flushed. */
  readonly stored = new Map<Address, number>();
  /** By timestamp, the nodes that accepted a write, whether or not they have flushed it. */
  readonly receivers = new Map<number, Address[]>();
  /** Every acknowledged write, including those that later ones replaced. */
  readonly acknowledged: Confirmation[] = [];
  latestHint = Number.NEGATIVE_INFINITY;
  /** Replaced on each change, so that a read can keep the list that it began with. */
  confirmations: readonly Confirmation[] = [];
  isCounter = false;
  /** True once a node has lost the unflushed hint of a write that no replica had stored. */
  hasLostHintOnlyWrite = false;
  /** True once every node that stored an acknowledged write may have lost it. */
  mayHaveLostAllCopies = false;

  confirm(next: Confirmation): void {
    if (next.by === "acknowledged") this.acknowledged.push(next);
    const index = this.confirmations.findIndex(
      ({ quorum, diskLosses, unsafeChanges }) =>
        quorum === next.quorum &&
        diskLosses === next.diskLosses &&
        unsafeChanges === next.unsafeChanges,
    );
    const last = this.confirmations[index];
    if (last === undefined) this.confirmations = [...this.confirmations, next];
    else if (next.added + next.subtracted > 0) {
      this.confirmations = this.confirmations.with(index, {
        ...last,
        added: last.added + next.added,
        subtracted: last.subtracted + next.subtracted,
      });
    } else if (next.timestamp > last.timestamp) {
      this.confirmations = this.confirmations.with(index, next);
    }
  }

  noteLostHint(timestamp: number): void {
    if (this.listHolders(timestamp).length > 0) return;
    this.hasLostHintOnlyWrite = true;
    this.mayHaveLostAllCopies ||= this.acknowledged.some((each) => each.timestamp === timestamp);
  }

  /** Whether the write at `timestamp`, or a later one, was a delete or had expired by `time`. */
  wasRemovedBy(timestamp: number, time: number): boolean {
    return (
      this.mutations.findLastIndex(
        (each) => each.timestamp >= timestamp && each.removedAt <= time,
      ) !== -1
    );
  }

  hasStored(address: Address, timestamp: number): boolean {
    return (this.stored.get(address) ?? Number.NEGATIVE_INFINITY) >= timestamp;
  }

  listHolders(timestamp: number): readonly Address[] {
    const holders: Address[] = [];
    for (const [address, latest] of this.stored) if (latest >= timestamp) holders.push(address);
    return holders;
  }

  /** Whether any node has flushed this write or a later one, as a row or as a hint. */
  isOnAnyDisk(timestamp: number): boolean {
    return Math.max(this.latestHint, ...this.stored.values()) >= timestamp;
  }
}

/**
 * Whether a cell has the value and expiry that the mutation gave its column. The column "" holds
 * the item's main value. Timestamps are not compared.
 */
export const isWrittenBy = ({ column, value, expiring }: Cell, mutation: Mutation): boolean =>
  value === (column === "" ? mutation.value : mutation.attributes?.[column]) &&
  (expiring?.at ?? Number.POSITIVE_INFINITY) === mutation.removedAt;
