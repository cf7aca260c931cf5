/**
 * Reads and updates rows, the encoded states of the search. A role is one of the searched roles,
 * identified by its index. States, messages, records and timers are stored in a row as IDs into the
 * tables of this class. A list is also stored as an ID, and 0 is the empty list.
 */

import type { LocalTime } from "../time.ts";
import { Layout } from "./layout.ts";
import { downStateId, LocalSteps, type Outcome, type Player } from "./local-steps.ts";
import { noTimers, Timers } from "./timers.ts";

/** The maximum number of each kind of event on one path. */
export interface Bounds {
  readonly crashes: number;
  readonly losses: number;
  readonly firings: number;
  /**
   * The number of times a link or disk may stall; see `DelayBound`. By default, every order is
   * searched.
   */
  readonly delays?: number;
}

export interface PlayerWithDisk extends Player {
  /** The records on the role's disk before its first start. */
  readonly disk: readonly unknown[];
}

export class Rows {
  readonly layout: Layout;
  readonly local: LocalSteps;
  readonly lists = new NumberLists();
  readonly timers = new Timers();
  private readonly roleCount: number;
  private readonly inOrder: boolean;
  private readonly disks = new Map<number, readonly unknown[]>();

  constructor(players: readonly Player[], inOrder: boolean) {
    this.roleCount = players.length;
    this.inOrder = inOrder;
    this.layout = new Layout(players.length);
    this.local = new LocalSteps(players);
  }

  /**
   * Creates the row before any role has started. All roles are marked as up, so that messages from
   * the first role to start reach the others.
   */
  blank(players: readonly PlayerWithDisk[], bounds: Bounds): Int32Array {
    const row = new Int32Array(this.layout.width);
    row[Layout.crashes] = bounds.crashes;
    row[Layout.losses] = bounds.losses;
    row[Layout.firings] = bounds.firings;
    for (const [roleIndex, { disk }] of players.entries()) {
      const recordIds = disk.map((record) => this.local.records.numberOf(record));
      row[this.layout.disk(roleIndex)] = this.lists.numberOf(recordIds);
      row[this.layout.state(roleIndex)] = downStateId + 1;
    }
    return row;
  }

  /** Applies the outcome of one of the role's handlers to `row`. */
  apply(row: Int32Array, roleIndex: number, outcome: Outcome): void {
    const { layout } = this;
    row[layout.state(roleIndex)] = outcome.state;
    for (const { to, message } of outcome.sends) this.send(row, roleIndex, to, message);
    const writesColumn = layout.writes(roleIndex);
    for (const write of outcome.writes)
      row[writesColumn] = this.lists.with(row[writesColumn]!, write);
    const timers = layout.timers(roleIndex);
    row[timers] = this.timers.after(row[timers]!, outcome, row[Layout.now]! as LocalTime);
    if (row[Layout.firings] === 0) this.forgetTimers(row);
  }

  /**
   * Crashes a role, which loses its volatile state. The first `survivorCount` unflushed writes
   * survive.
   */
  crash(row: Int32Array, roleIndex: number, survivorCount: number): void {
    const { layout, lists } = this;
    const unflushedWrites = lists.items(row[layout.writes(roleIndex)]!);
    for (const write of unflushedWrites.slice(0, survivorCount)) this.settle(row, roleIndex, write);
    row[layout.state(roleIndex)] = downStateId;
    row[layout.timers(roleIndex)] = noTimers;
    row[layout.writes(roleIndex)] = 0;
    // The crash closes the role's connections, so in-flight messages to it are lost.
    for (let from = 0; from < this.roleCount; from++) row[layout.link(from, roleIndex)] = 0;
  }

  /** Makes the oldest unflushed write durable. */
  flush(row: Int32Array, roleIndex: number): void {
    const writesColumn = this.layout.writes(roleIndex);
    this.settle(row, roleIndex, this.lists.items(row[writesColumn]!)[0]!);
    row[writesColumn] = this.lists.without(row[writesColumn]!, 0);
  }

  recordsOf(row: Int32Array, roleIndex: number): readonly unknown[] {
    const diskListId = row[this.layout.disk(roleIndex)]!;
    let records = this.disks.get(diskListId);
    if (records === undefined) {
      records = this.lists.items(diskListId).map((record) => this.local.records.valueOf(record));
      this.disks.set(diskListId, records);
    }
    return records;
  }

  stateOf(row: Int32Array, roleIndex: number): unknown {
    return this.local.states.valueOf(row[this.layout.state(roleIndex)]!);
  }

  /**
   * Puts a write on the disk. A write is encoded as 2 * record ID, plus 1 for a checkpoint, which
   * replaces all earlier records.
   */
  private settle(row: Int32Array, roleIndex: number, write: number): void {
    const diskColumn = this.layout.disk(roleIndex);
    const record = write >> 1;
    const isCheckpoint = (write & 1) === 1;
    row[diskColumn] = isCheckpoint
      ? this.lists.numberOf([record])
      : this.lists.with(row[diskColumn]!, record);
  }

  private send(row: Int32Array, from: number, to: number, message: number): void {
    const { layout, lists } = this;
    if (row[layout.state(to)] === downStateId) return;
    const linkColumn = layout.link(from, to);
    if (this.inOrder) {
      row[linkColumn] = lists.with(row[linkColumn]!, message);
      return;
    }
    // Without ordering, keep the link's messages sorted so that equal sets get the same ID.
    const messages = [...lists.items(row[linkColumn]!), message];
    row[linkColumn] = lists.numberOf(messages.sort((one, other) => one - other));
  }

  /** Clears all timers once none can fire, so that states that differ only in timers are merged. */
  private forgetTimers(row: Int32Array): void {
    for (let roleIndex = 0; roleIndex < this.roleCount; roleIndex++)
      row[this.layout.timers(roleIndex)] = noTimers;
  }
}

/** An exclusive upper bound on list items, so that a list ID and an item fit in one numeric key. */
const span = 1 << 26;

/** Interns lists of integers. The empty list has ID 0. */
class NumberLists {
  private readonly lists: (readonly number[])[] = [[]];
  private readonly numbers = new Map<string, number>([["", 0]]);
  private readonly withCache = new Map<number, number>();
  private readonly withoutCache = new Map<number, number>();

  items(list: number): readonly number[] {
    return this.lists[list]!;
  }

  numberOf(items: readonly number[]): number {
    const text = items.join(",");
    const cached = this.numbers.get(text);
    if (cached !== undefined) return cached;
    this.numbers.set(text, this.lists.length);
    return this.lists.push(items) - 1;
  }

  /** Returns the ID of the list with `item` appended. */
  with(list: number, item: number): number {
    const key = list * span + item;
    let cached = this.withCache.get(key);
    if (cached === undefined) {
      cached = this.numberOf([...this.items(list), item]);
      this.withCache.set(key, cached);
    }
    return cached;
  }

  /** Returns the ID of the list without the item at `index`. */
  without(list: number, index: number): number {
    const key = list * span + index;
    let cached = this.withoutCache.get(key);
    if (cached === undefined) {
      cached = this.numberOf(this.items(list).filter((_, at) => at !== index));
      this.withoutCache.set(key, cached);
    }
    return cached;
  }
}
