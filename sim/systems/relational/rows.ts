/** Committed rows, each with the older versions that a snapshot may still need (MVCC). */

import { setEntry } from "../../parts/collections/key-changes.ts";
import type { Value } from "../../parts/requests/condition.ts";
import type { Attributes, Get } from "../../parts/requests/operation.ts";

/** A row's identifier as clients specify it. */
export type RowKey = Pick<Get, "key" | "sort" | "table">;

export interface Row {
  /** Undefined if the row was deleted. */
  readonly value: Value | undefined;
  readonly bytes: number;
  /** Log position of the commit that wrote this version. */
  readonly position: number;
  /**
   * The number of visible commits on this server, including this one. Snapshots compare against it.
   */
  readonly commitNumber: number;
  /** The value of `commitNumber` when the row was inserted. Updates keep it. */
  readonly created?: number;
  /** The row's full key, if it has more than a partition key. */
  readonly of: RowKey | undefined;
  /** The indexed attributes, if any. */
  readonly attributes: Attributes | undefined;
  /** The previous version, for older snapshots. */
  readonly older: Row | undefined;
  /** The oldest snapshot in use when `older` was pruned. */
  readonly prunedFor?: number;
}

export type Rows = Map<string, Row>;

/** A transaction's write to one row. */
export interface Change {
  readonly key: string;
  readonly value: Value | undefined;
  readonly bytes: number;
  readonly of: RowKey | undefined;
  readonly attributes: Attributes | undefined;
  /** Set if the transaction deleted the row and then inserted a new one with the same key. */
  readonly replaces?: true;
}

/**
 * Installs a new row version. `oldest` is the oldest snapshot in use, or undefined if there is
 * none.
 */
export function installRowVersion(
  rows: Rows,
  { key, value, bytes, of: rowKey, attributes, replaces }: Change,
  position: number,
  visibleCommits: number,
  oldest: number | undefined,
): void {
  const before = rows.get(key);
  const older =
    before === undefined || oldest === undefined ? undefined : pruneVersions(before, oldest);
  const created = before?.value === undefined || replaces ? visibleCommits : (before.created ?? 0);
  setEntry(rows, key, {
    value,
    bytes,
    position,
    commitNumber: visibleCommits,
    created,
    of: rowKey,
    attributes,
    older,
    ...(oldest !== undefined && { prunedFor: oldest }),
  });
}

/** Drops the versions that are too old for any snapshot. */
function pruneVersions(row: Row, oldest: number): Row {
  if (row.older === undefined || (row.prunedFor === oldest && row.commitNumber > oldest))
    return row;
  const needed = [row];
  for (let each = row; each.commitNumber > oldest && each.older !== undefined; each = each.older)
    needed.push(each.older);
  return needed.reduceRight<Row | undefined>((older, each) => ({ ...each, older }), undefined)!;
}

/** Returns the row as of a snapshot, or undefined if it did not exist yet. */
export function getRowAt(rows: Rows, key: string, snapshot: number): Row | undefined {
  let row = rows.get(key);
  while (row !== undefined && row.commitNumber > snapshot) row = row.older;
  return row;
}
