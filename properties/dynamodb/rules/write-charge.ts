/**
 * Computes from the log alone what a committed write costs on its table, on its indexes and in
 * other Regions (Developer Guide: read and write operations, secondary indexes, global tables).
 */

import { parseItemKey } from "../../../sim/parts/primary-key.ts";
import type { Item, LogRecord } from "../../../sim/systems/dynamodb/messages/records.ts";
import type { ReplicaState } from "../../../sim/systems/dynamodb/replication-group/state.ts";
import {
  type IndexSpec,
  indexTable,
  type TableSpec,
} from "../../../sim/systems/dynamodb/tables.ts";
import { writeUnits } from "../../rules/capacity-units.ts";
import type { ConsumedUnits } from "../../system-checks.ts";
import { isIndexActiveAt } from "../indexes/entry-tracker.ts";
import { computeProjectedSize } from "../indexes/expected-document-entry.ts";
import { computeExpectedEntry } from "../indexes/expected-entry.ts";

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
  let onLocal = 0;
  let onGlobal: number | undefined;
  for (const index of table.indexes ?? []) {
    const units = computeIndexUnits(index, key, before, record);
    if (index.kind === "local") onLocal += units;
    else {
      const isActive = isIndexActiveAt(state, index, indexTable(table.name, index.name), lsn);
      onGlobal = (onGlobal ?? 0) + (isActive ? units : 0);
    }
  }
  const remoteUnits = countOtherRegions(table) * (tableUnits + onLocal + (onGlobal ?? 0));
  return {
    units: tableUnits + onLocal,
    ...(onGlobal === undefined ? {} : { indexUnits: onGlobal }),
    ...(onLocal === 0 ? {} : { localIndexUnits: onLocal }),
    ...(remoteUnits === 0 ? {} : { otherRegionUnits: remoteUnits }),
  };
}

/**
 * Moving an entry costs a delete and a write. Changing it in place costs one write. An unchanged
 * entry is free.
 */
function computeIndexUnits(index: IndexSpec, item: string, before: Image, after: Image): number {
  const [old, now] = [
    computeExpectedEntry(index, item, before),
    computeExpectedEntry(index, item, after),
  ];
  const [oldBytes, nowBytes] = [entryBytes(index, item, before), entryBytes(index, item, after)];
  if (old !== undefined && old.place === now?.place) {
    const isSame = old.content === now.content && oldBytes === nowBytes;
    return isSame ? 0 : writeUnits(oldBytes, nowBytes);
  }
  const removal = old === undefined ? 0 : writeUnits(oldBytes, 0);
  return removal + (now === undefined ? 0 : writeUnits(0, nowBytes));
}

/**
 * The size of an index entry: the whole item, or the table and index keys plus the projected
 * attributes.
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
  return size + (projection === "keys-only" ? 0 : projection.bytes);
}

/** A number takes one byte per two digits, plus one byte. */
const keyBytes = (key: string | number): number =>
  typeof key === "string" ? key.length : 1 + Math.ceil(`${Math.abs(key)}`.length / 2);

/**
 * Counts the other billed Regions. Each replica costs the same as this one, and a witness is free.
 */
function countOtherRegions({ replica, strong }: TableSpec): number {
  if (strong !== undefined) return strong.witness === undefined ? 2 : 1;
  return (replica?.regions.length ?? 1) - 1;
}
