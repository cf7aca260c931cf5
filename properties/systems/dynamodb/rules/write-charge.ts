/**
 * Computes from the log alone what a committed write costs on its table, on its indexes and in
 * other Regions (Developer Guide: read and write operations, secondary indexes, global tables).
 */

import { parseItemKey } from "../../../../sim/parts/items/primary-key.ts";
import type { Item, LogRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import {
  type IndexSpec,
  indexTable,
  type TableSpec,
} from "../../../../sim/systems/dynamodb/tables.ts";
import type { ConsumedUnits } from "../../../contracts/system-checks.ts";
import { writeUnits } from "../../../history-analysis/rules/capacity-units.ts";
import { isIndexActiveAt } from "../indexes/entry-tracker.ts";
import { computeProjectedSize } from "../indexes/expected-document-entry.ts";
import { computeExpectedEntry } from "../indexes/expected-entry.ts";

/** An item as it was before or after a write. */
type Image = Pick<Item, "value" | "bytes" | "extras">;

const noItem: Image = { value: undefined, bytes: 0 };

/**
 * The result is a lower bound, because a record includes the old item only if the log has a
 * consumer such as an index or a stream.
 */
export function computeChargeFromLog(
  state: Readonly<ReplicaState>,
  record: LogRecord,
): ConsumedUnits {
  const { key, lsn, before = noItem } = record;
  const { table } = state.setup.derived ?? {};
  const tableUnits = writeUnits(before.bytes, record.bytes);
  if (table === undefined) return { units: tableUnits };
  let lsiUnits = 0;
  let gsiUnits: number | undefined;
  for (const index of table.indexes ?? []) {
    const units = computeIndexUnits(index, key, before, record);
    if (index.kind === "local") lsiUnits += units;
    else {
      const isActive = isIndexActiveAt(state, index, indexTable(table.name, index.name), lsn);
      gsiUnits = (gsiUnits ?? 0) + (isActive ? units : 0);
    }
  }
  const regions = (before.value ?? record.value) === undefined ? 0 : countOtherRegions(table);
  const remoteUnits = regions * (tableUnits + lsiUnits + (gsiUnits ?? 0));
  return {
    units: tableUnits + lsiUnits,
    ...(gsiUnits === undefined ? {} : { indexUnits: gsiUnits }),
    ...(lsiUnits === 0 ? {} : { localIndexUnits: lsiUnits }),
    ...(remoteUnits === 0 ? {} : { otherRegionUnits: remoteUnits }),
  };
}

/**
 * Moving an entry costs a delete and a write. Changing it in place costs one write. An unchanged
 * entry is free.
 */
function computeIndexUnits(index: IndexSpec, item: string, before: Image, after: Image): number {
  const [oldEntry, newEntry] = [
    computeExpectedEntry(index, item, before),
    computeExpectedEntry(index, item, after),
  ];
  const [oldBytes, newBytes] = [entryBytes(index, item, before), entryBytes(index, item, after)];
  // `place` is the entry's key in the index.
  if (oldEntry !== undefined && oldEntry.place === newEntry?.place) {
    const isSame = oldEntry.content === newEntry.content && oldBytes === newBytes;
    return isSame ? 0 : writeUnits(oldBytes, newBytes);
  }
  const removal = oldEntry === undefined ? 0 : writeUnits(oldBytes, 0);
  return removal + (newEntry === undefined ? 0 : writeUnits(0, newBytes));
}

/**
 * The size of an index entry: the whole item, or the table and index keys plus the projected
 * attributes, which cannot exceed the item.
 */
export function entryBytes(
  { key = "", sort = "", projection = "all", documents }: IndexSpec,
  item: string,
  { value, bytes, extras }: Image,
): number {
  if (documents !== undefined)
    return value === undefined ? 0 : computeProjectedSize(documents, value);
  if (projection === "all") return bytes;
  const { partition, sort: sortKey } = parseItemKey(item);
  const keys = [
    partition,
    sortKey,
    ...[key, sort].flat().map((name) => extras?.attributes?.[name]),
  ];
  const size = keys.reduce<number>((sum, each) => sum + keyBytes(each ?? ""), 0);
  return Math.min(bytes, size + (projection === "keys-only" ? 0 : projection.bytes));
}

/** A number takes one byte per two digits, plus one byte. */
const keyBytes = (key: string | number): number =>
  typeof key === "string" ? key.length : 1 + Math.ceil(`${Math.abs(key)}`.length / 2);

/**
 * Counts the other billed Regions. Each replica costs the same as this one. A strongly consistent
 * global table spans three Regions, one of which may be a witness, which is free.
 */
function countOtherRegions({ replica, strong }: TableSpec): number {
  if (strong !== undefined) return strong.witness === undefined ? 2 : 1;
  return (replica?.regions.length ?? 1) - 1;
}
