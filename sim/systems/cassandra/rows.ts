/**
 * Rows consist of cells, each with the timestamp of its write. Replicas are merged cell by cell,
 * and the higher timestamp wins regardless of the actual order of the writes (Cassandra's `Cells`
 * and `Row`).
 */

import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import type { Value } from "../../parts/requests/condition.ts";

export interface Cell {
  /** The column name. The column "" holds the item's value. */
  readonly column: string;
  /** Undefined if the cell is deleted. */
  readonly value: Value | undefined;
  /** The write timestamp in µs, from the clock of the client's driver or the coordinator. */
  readonly stamp: number;
  readonly bytes: number;
  /** For an expiring cell, its TTL in seconds and its expiration time. */
  readonly expiring?: { readonly ttl: number; readonly at: number };
  /** For a counter cell, the shares whose sum is its value. */
  readonly shares?: Shares;
}

/**
 * One replica's share (shard) of a counter. Each increment that the replica leads raises `clock` by
 * one.
 */
export interface Share {
  readonly clock: number;
  readonly count: number;
}

export type Shares = Readonly<Record<Address, Share>>;

/** A deletion of the whole row. */
interface Tombstone {
  readonly stamp: number;
  /** The coordinator's local time of the deletion, from which `gc_grace_seconds` is measured. */
  readonly since: LocalTime;
}

export interface Row {
  readonly tombstone: Tombstone | undefined;
  /** Sorted by column name. Cells that the tombstone shadows are removed. */
  readonly cells: readonly Cell[];
}

export interface KeyedRow {
  readonly key: string;
  readonly row: Row;
}

export const emptyRow: Row = { tombstone: undefined, cells: [] };

/** Merges two versions of a row. Returns `one` itself if `other` adds nothing. */
export function mergeRows(one: Row, other: Row): Row {
  if (one === other || one === emptyRow) return other;
  if (isSinglePlainCell(one) && isSinglePlainCell(other)) {
    const [first, second] = [one.cells[0]!, other.cells[0]!];
    // Fast path: most rows have one column, and timestamps rarely tie.
    if (first.column === second.column)
      return reconcileCells(first, second) === first ? one : other;
  }
  const tombstone = laterTombstone(one.tombstone, other.tombstone);
  const cells = mergeCells(one.cells, other.cells);
  const survivingCells =
    tombstone === undefined ? cells : cells.filter((cell) => outlives(cell, tombstone));
  const isUnchanged =
    tombstone === one.tombstone &&
    survivingCells.length === one.cells.length &&
    survivingCells.every((cell, index) => cell === one.cells[index]);
  return isUnchanged ? one : { tombstone, cells: survivingCells };
}

const isSinglePlainCell = ({ tombstone, cells }: Row): boolean =>
  tombstone === undefined && cells.length === 1 && cells[0]!.shares === undefined;

/** Counters ignore timestamps: a deleted counter stays deleted (CASSANDRA-7346). */
const outlives = ({ shares, stamp }: Cell, tombstone: Tombstone): boolean =>
  shares === undefined && stamp > tombstone.stamp;

/**
 * Returns the tombstone with the higher timestamp. Ties go to the later deletion time, then to
 * `one`.
 */
function laterTombstone(
  one: Tombstone | undefined,
  other: Tombstone | undefined,
): Tombstone | undefined {
  if (one === undefined || other === undefined) return one ?? other;
  if (one.stamp !== other.stamp) return one.stamp > other.stamp ? one : other;
  return one.since >= other.since ? one : other;
}

function mergeCells(one: readonly Cell[], other: readonly Cell[]): readonly Cell[] {
  if (other.length === 0) return one;
  if (one.length === 0) return other;
  const columns = new Map(one.map((cell) => [cell.column, cell]));
  for (const cell of other) {
    const existing = columns.get(cell.column);
    columns.set(cell.column, existing === undefined ? cell : reconcileCells(existing, cell));
  }
  return [...columns.values()].sort((left, right) => (left.column < right.column ? -1 : 1));
}

/**
 * Resolves two writes of one column. In order of precedence, the winner has the higher timestamp,
 * is a delete, has a TTL, expires later, has the shorter TTL, or has the greater value by bytes.
 */
function reconcileCells(one: Cell, other: Cell): Cell {
  if (one.shares !== undefined && other.shares !== undefined) return mergeCounterCells(one, other);
  if (one.stamp !== other.stamp) return one.stamp > other.stamp ? one : other;
  if ((one.value === undefined) !== (other.value === undefined)) {
    return one.value === undefined ? one : other;
  }
  const { expiring: oneExpiry } = one;
  const { expiring: otherExpiry } = other;
  if (oneExpiry === undefined && otherExpiry !== undefined) return other;
  if (oneExpiry !== undefined && otherExpiry === undefined) return one;
  if (oneExpiry !== undefined && otherExpiry !== undefined) {
    if (oneExpiry.at !== otherExpiry.at) return oneExpiry.at > otherExpiry.at ? one : other;
    if (oneExpiry.ttl !== otherExpiry.ttl) return oneExpiry.ttl < otherExpiry.ttl ? one : other;
  }
  return compareBytes(one.value, other.value) >= 0 ? one : other;
}

/** Merges two counter cells. Returns `one` itself if `other` adds nothing. */
function mergeCounterCells(one: Cell, other: Cell): Cell {
  const shares: Record<Address, Share> = { ...one.shares };
  let hasChanged = other.stamp > one.stamp;
  for (const [node, share] of Object.entries(other.shares ?? {}) as [Address, Share][]) {
    if (share.clock <= (shares[node]?.clock ?? 0)) continue;
    shares[node] = share;
    hasChanged = true;
  }
  return hasChanged ? counterCell(shares, Math.max(one.stamp, other.stamp), one.bytes) : one;
}

export const counterCell = (shares: Shares, stamp: number, bytes: number): Cell => ({
  column: "",
  value: Object.values<Share>(shares).reduce((sum, { count }) => sum + count, 0),
  stamp,
  bytes,
  shares,
});

/** Compares numbers as unsigned big-endian 64-bit integers, so -1 is greater than 1. */
function compareBytes(one: Value | undefined, other: Value | undefined): number {
  if (one === other) return 0;
  if (typeof one === "number" && typeof other === "number") {
    if (one < 0 !== other < 0) return one < 0 ? 1 : -1;
    return one - other;
  }
  return String(one) < String(other) ? -1 : 1;
}

export const withTimestamp = ({ tombstone, cells }: Row, stamp: number): Row => ({
  tombstone: tombstone && { ...tombstone, stamp },
  cells: cells.map((cell) => ({ ...cell, stamp })),
});

/** Returns the value that a client sees at time `at`. */
export function itemValue({ cells }: Row, at: number): Value | undefined {
  const [cell] = cells;
  if (cell === undefined || cell.column !== "") return undefined;
  return cell.expiring !== undefined && cell.expiring.at <= at ? undefined : cell.value;
}

/** Returns the value of one column that a client sees at time `at`. */
export function getColumnValue({ cells }: Row, column: string, at: number): Value | undefined {
  const cell = cells.find((each) => each.column === column);
  return cell?.expiring !== undefined && cell.expiring.at <= at ? undefined : cell?.value;
}

/** Returns the size of the row's cells plus 16 bytes of overhead. */
export const computeRowBytes = ({ cells }: Row): number => {
  let bytes = 16;
  for (const cell of cells) bytes += cell.bytes;
  return bytes;
};

/**
 * Returns a string that uniquely identifies the row's contents. It stands in for the digest that
 * real replicas send.
 */
export function computeDigest({ tombstone, cells }: Row): string {
  let text = tombstone === undefined ? "" : `x${tombstone.stamp}`;
  for (const { column, value, stamp, shares } of cells) {
    text += `${column}@${stamp}=${value}`;
    if (shares !== undefined) text += formatShareClocks(shares);
  }
  return text;
}

const formatShareClocks = (shares: Shares): string =>
  Object.entries<Share>(shares)
    .map(([node, { clock }]) => `${node}${clock}`)
    .sort((one, other) => (one < other ? -1 : 1))
    .join();

/** Removes the tombstones and expired cells that are older than `cutoff`. Reads ignore them. */
export function withoutExpired(row: Row, cutoff: number): Row {
  const { tombstone, cells } = row;
  if (tombstone === undefined && cells.length === 1 && cells[0]!.expiring === undefined) return row;
  const isTombstoneExpired = tombstone !== undefined && tombstone.since < cutoff;
  const survivingCells = cells.filter(
    ({ expiring }) => expiring === undefined || expiring.at >= cutoff,
  );
  if (!isTombstoneExpired && survivingCells.length === cells.length) return row;
  return { tombstone: isTombstoneExpired ? undefined : tombstone, cells: survivingCells };
}
