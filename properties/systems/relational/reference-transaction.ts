/**
 * What each isolation level promises to one transaction, from the PostgreSQL manual ("Transaction Isolation") and
 * the MySQL manual ("Transaction Isolation Levels"). Transactions at different levels can run concurrently.
 */

import { itemName } from "../../../sim/parts/requests/item-key.ts";
import type { Done, Get, Write } from "../../../sim/parts/requests/operation.ts";
import { isConditionMet } from "../../history-analysis/rules/condition.ts";
import {
  applyWrite,
  compareValue,
  findViolation,
  type ItemContent,
} from "../../history-analysis/rules/expected-write.ts";
import type { ReferenceRows, RowVersion } from "./reference-rows.ts";

export class ReferenceTransaction {
  readonly level: string;
  readonly reads = new Map<string, RowVersion>();
  readonly writes = new Map<string, ItemContent>();
  /** Rows and gaps that must not change until this transaction ends, with their versions when locked. */
  private readonly locked = new Map<string, RowVersion>();
  private readonly rows: ReferenceRows;
  private readonly isPostgres: boolean;
  /** Repeatable read or serializable. */
  private readonly isRepeatable: boolean;
  private snapshot: number | undefined;
  /** The number of visible commits when the current statement arrived. */
  private statementStart = 0;

  constructor(rows: ReferenceRows, engine: string, level: string | undefined) {
    this.rows = rows;
    this.isPostgres = engine === "postgresql";
    this.level = level ?? (this.isPostgres ? "read-committed" : "repeatable-read");
    this.isRepeatable = this.level === "repeatable-read" || this.level === "serializable";
  }

  /** PostgreSQL takes the snapshot when the first statement arrives, even if that statement has to wait. */
  beginStatement(): void {
    this.statementStart = this.rows.sequence;
    if (this.isPostgres && this.isRepeatable) this.snapshot ??= this.rows.sequence;
  }

  /** `isUncommitted` says whether an open transaction has written the returned value. */
  checkRead(request: Get, { value }: Done, isUncommitted: () => boolean): string | undefined {
    const key = itemName(request);
    const isLocking =
      request.consistency === "for-update" || (!this.isPostgres && this.level === "serializable");
    if (!isLocking && this.isRepeatable) this.snapshot ??= this.rows.sequence;
    if (this.writes.has(key)) return compareValue(key, value, this.writes.get(key));
    const readsUncommitted = !this.isPostgres && this.level === "read-uncommitted";
    if (!isLocking && readsUncommitted && isUncommitted()) return undefined;
    // A PostgreSQL locking read follows the row that it found. If that row is deleted during the
    // wait, it returns nothing, even if another row has been inserted with the same key.
    const isDeletedDuringWait =
      isLocking &&
      this.isPostgres &&
      !this.isRepeatable &&
      value === undefined &&
      this.rows
        .listNewer(key, this.statementStart)
        .some(({ change }) => change?.value === undefined);
    if (isDeletedDuringWait) return undefined;
    const version = this.rows.read(key, isLocking && !this.isPostgres ? undefined : this.snapshot);
    this.reads.set(key, version);
    const locksGaps = !this.isPostgres && this.isRepeatable;
    if (isLocking && (value !== undefined || locksGaps)) this.lock(key, version);
    return compareValue(key, value, version.change);
  }

  checkWrite(request: Write, { value }: Done): string | undefined {
    const key = itemName(request);
    const version = this.rows.read(key);
    // An INSERT overwrites nothing. It only needs the key to be free now, which is checked below.
    const isInsert = request.kind === "put" && request.condition?.kind === "absent";
    if (this.isPostgres && !isInsert && version.sequence > (this.snapshot ?? version.sequence)) {
      return `it overwrote ${key}, which changed after the transaction's snapshot`;
    }
    const before = this.writes.get(key) ?? version.change;
    if (!isConditionMet(request.condition, before?.value))
      return `the condition on ${key} was false`;
    this.lock(key, version);
    this.writes.set(key, applyWrite(request, before));
    return compareValue(key, value, this.writes.get(key));
  }

  checkLocksHeld(): string | undefined {
    return findViolation(this.locked, ([key, { sequence, change }]) =>
      this.rows.listNewer(key, sequence).some((newer) => newer.change?.value !== change?.value)
        ? `another transaction changed ${key} after this one had locked it`
        : undefined,
    );
  }

  private lock(key: string, version: RowVersion): void {
    if (!this.locked.has(key)) this.locked.set(key, version);
  }
}
