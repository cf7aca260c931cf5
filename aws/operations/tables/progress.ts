/**
 * Refreshes the table metadata that only the Region knows: index backfill status and item counts.
 */

import type { Context } from "../context.ts";
import type { Table } from "./table.ts";

/**
 * Marks a new GSI as active once its backfill is complete. An index's `work` is its operation in
 * progress, and `fills` means that the operation includes a backfill.
 */
export function refreshBackfillStatus({ account, region }: Context, table: Table): Table {
  if (!table.globals.some(({ work }) => work?.fills === true)) return table;
  const now = region.now();
  const globals = table.globals.map((index) => {
    const { work, ...activeIndex } = index;
    const isDone = work?.fills === true && work.until <= now;
    return isDone && region.isFilled(table.name, index.IndexName) ? activeIndex : index;
  });
  const updated: Table = { ...table, globals };
  account.tables.set(table.name, updated);
  return updated;
}

/** Refreshes item counts and sizes, which `region.figures` reports, only as often as AWS does. */
export function refreshCounts({ account, region }: Context, table: Table): Table {
  const now = region.now();
  const lastCountTime = table.counted?.at ?? table.created;
  if (table.work !== undefined || now - lastCountTime < account.delays.count) return table;
  const { name, locals, globals } = table;
  const indexes = [...locals, ...globals].map(({ IndexName: index }) => [
    index,
    region.figures(name, index),
  ]);
  const counted = { at: now, table: region.figures(name), indexes: Object.fromEntries(indexes) };
  const updated: Table = { ...table, counted };
  account.tables.set(name, updated);
  return updated;
}
