/** Looks up tables, first applying the control plane operations that have completed. */

import { type Account, findVisibleTable, getTableKey, saveTable } from "../account.ts";
import { notFound } from "../api-error.ts";
import { dropUnusedDefinitions } from "./key-schema.ts";
import type { PendingOperation, Table } from "./table.ts";

/** Returns undefined if the table does not exist or its deletion has completed. */
export function findTableAt(account: Account, name: string, now: number): Table | undefined {
  const table = findVisibleTable(account, name);
  if (table === undefined) return undefined;
  const isIdle =
    table.pendingOperation === undefined &&
    table.globals.every(({ pendingOperation }) => pendingOperation === undefined);
  if (isIdle) return table;
  if (isDeleted(table, now)) {
    account.tables.delete(getTableKey(table));
    return findTableAt(account, name, now);
  }
  const { pendingOperation, ...rest } = table;
  const settled = dropUnusedDefinitions({
    ...rest,
    ...(pendingOperation === undefined || isDone(pendingOperation, now)
      ? {}
      : { pendingOperation }),
    globals: table.globals.flatMap((index) => {
      if (!isDone(index.pendingOperation, now)) return [index];
      const { pendingOperation: done, ...activeIndex } = index;
      return done?.status === "DELETING" ? [] : [activeIndex];
    }),
  });
  saveTable(account, settled);
  return settled;
}

/** Removes the tables whose deletion has completed, because no request may ever name them again. */
export function forgetDeletedTables({ tables }: Account, now: number): void {
  for (const [key, table] of tables) if (isDeleted(table, now)) tables.delete(key);
}

const isDeleted = ({ pendingOperation }: Table, now: number): boolean =>
  pendingOperation?.status === "DELETING" && isDone(pendingOperation, now);

/**
 * Whether the operation has completed. An index creation that waits for a backfill is completed by
 * `progress.ts` instead.
 */
const isDone = (operation: PendingOperation | undefined, now: number): boolean =>
  operation !== undefined && operation.until <= now && operation.awaitsBackfill !== true;

/**
 * Returns a table for data operations. A table that is being created or deleted counts as not
 * found.
 */
export function requireUsableTable(account: Account, name: string, now: number): Table {
  const table = findTableAt(account, name, now);
  const status = table?.pendingOperation?.status;
  if (table === undefined || status === "CREATING" || status === "DELETING") throw notFound();
  return table;
}

/** Whether a table, a GSI or a TTL setting is between two states. */
export const isChangingTables = ({ tables, delays }: Account, now: number): boolean =>
  [...tables.values()].some(
    (table) =>
      (table.expiry !== undefined && now < table.expiry.since + delays.update) ||
      [table, ...table.globals].some(({ pendingOperation: each }) => each && !isDone(each, now)),
  );

/** Returns a table for control plane operations, whose error names the missing table. */
export function requireTable(account: Account, name: string, now: number): Table {
  const table = findTableAt(account, name, now);
  if (table === undefined) throw notFound(`Requested resource not found: Table: ${name} not found`);
  return table;
}
