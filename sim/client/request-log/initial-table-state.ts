import { trackCalls } from "../../kernel/activity.ts";
import type { Stored } from "../../kernel/system.ts";
import { readUnits, writeUnits } from "../../parts/items/capacity-units.ts";
import { sortKeyBytes, toItemKey } from "../../parts/requests/item-key.ts";
import { attributeBytes, drawInitialAttributes } from "../workload/attributes.ts";
import { listKnownKeys } from "../workload/keys.ts";
import { isGeneratedSortKey } from "../workload/sort-keys.ts";
import { listHottestKeys } from "../workload/transactions.ts";
import {
  type DrawnWorkload,
  isRecorded,
  type RecordedWorkload,
  type Workload,
} from "../workload/workload.ts";

/**
 * Lists the items that must exist before a workload starts. A generated workload preloads items
 * only if `finds` is set, to `true` or to a number of items. In a recorded workload, a key exists,
 * with the size given in the log, unless its first request creates it or has a size of 0.
 */
export function listPreloadedItems(workload: Workload | undefined): readonly Stored[] {
  if (workload === undefined) return [];
  if (!isRecorded(workload)) return workload.finds ? listHottestItems(workload) : [];
  const { attributes: choices, arrivals } = workload;
  const items = listLoggedItems(workload);
  if (choices === undefined || arrivals.log.calls !== undefined) return items;
  // The logged size includes the attributes.
  return items.map((item) => ({
    ...item,
    attributes: drawInitialAttributes(item, choices),
  }));
}

function listLoggedItems(workload: RecordedWorkload): readonly Stored[] {
  const { log } = workload.arrivals;
  // A log of explicit calls was recorded from another workload (`original`), so use its items.
  const { original, initialKeys, table } = workload;
  if (log.calls !== undefined)
    return listPreloadedItems(original).filter(({ key }) => initialKeys?.has(key) ?? true);
  const visited = new Set<number | string>();
  const stored: Stored[] = [];
  log.keys.forEach((key, entry) => {
    const sort = log.sorts?.[entry];
    const item = sort === undefined ? key : `${key}/${sort}`;
    if (visited.has(item)) return;
    visited.add(item);
    const operation = log.operations[entry];
    const bytes = log.bytes[entry] ?? 0;
    if (operation === "put" || operation === "put-if-absent" || bytes === 0) return;
    const name = log.keyNames[key]!;
    stored.push({ ...toItemKey({ key: name, sort, table }), value: 0, bytes });
  });
  return stored;
}

/** The default number of preloaded items, kept low because each takes memory on 3 replicas. */
export const defaultItemCount = 20_000;

export const maxPreloadedItems = 1e6;

/**
 * Returns the maximum number of items that exist at the start. The workload may have fewer keys.
 * `storedItemCount` is the number of items that the table's initial size can hold.
 */
export function countInitialItems(workload: DrawnWorkload, storedItemCount = 0): number {
  const { keys, sort, finds, mix, requires } = workload;
  if (isGeneratedSortKey(sort)) return storedItemCount;
  if (typeof finds === "number") return finds;
  const items = Math.max(defaultItemCount, storedItemCount);
  const [baseKeys, shardsPerKey] = keys.kind === "sharded" ? [keys.keys, keys.into] : [keys, 1];
  const mayInsert = requires === undefined && mix.put + mix.putIfAbsent + mix.update > 0;
  if (baseKeys.kind !== "sequential" || !mayInsert) return items;
  const sortKeysPerKey = sort?.kind === "drawn" ? sort.of : 1;
  // Preload nothing for a long sequence, or its first writes would be overwrites, not inserts.
  return baseKeys.keys * shardsPerKey * sortKeysPerKey > items ? 0 : items;
}

/** Returns the items that a generated workload requests most often, at the size that it writes. */
function listHottestItems(workload: DrawnWorkload): readonly Stored[] {
  const { keyBytes, valueBytes, sort, table } = workload;
  const maxItems = countInitialItems(workload);
  if (maxItems === 0) return [];
  // "drawn" sort keys run from 0 to `of` - 1.
  const sortKeysPerKey = sort?.kind === "drawn" ? Math.min(sort.of, maxItems) : 0;
  const names = listHottestKeys(workload, Math.ceil(maxItems / Math.max(1, sortKeysPerKey)));
  const counters = new Set(workload.indexes && listKnownKeys(workload.keys, true, names.length));
  return names.flatMap(
    trackCalls("listing the initial items", names, (key): readonly Stored[] => {
      // The first put writes its request ID, 0. If that left the item unchanged, its indexes would
      // not be written.
      const value = workload.indexes !== undefined && !counters.has(key) ? -1 : 0;
      const item = { key, value, bytes: (keyBytes ?? key.length) + valueBytes };
      const tableItem = table === undefined ? item : { ...item, table };
      if (sort === undefined) return [withAttributes(tableItem, workload)];
      return Array.from({ length: sortKeysPerKey }, (_, sortIndex) =>
        withAttributes(
          { ...tableItem, sort: sortIndex, bytes: item.bytes + sortKeyBytes(sortIndex) },
          workload,
        ),
      );
    }),
  );
}

/** Gives the item its attributes, as if it had been written at the start. */
function withAttributes(item: Stored, { attributes = [] }: DrawnWorkload): Stored {
  const choices = attributes.filter(({ unindexed, onEveryItem }) => unindexed || onEveryItem);
  if (choices.length === 0) return item;
  const initialAttributes = drawInitialAttributes(item, choices);
  return {
    ...item,
    attributes: initialAttributes,
    bytes: item.bytes + attributeBytes(initialAttributes),
  };
}

/**
 * Returns the table's previous peak throughput in units per second. This is the log's busiest
 * minute at its original speed, because the table has served that traffic before.
 */
export function computePreviousPeak({ arrivals: { log }, reads }: RecordedWorkload): Units {
  const logSeconds = (log.length ?? log.times.at(-1) ?? 0) / 1e6;
  const windowSeconds = Math.min(60, Math.max(1, Math.ceil(logSeconds)));
  const peak: Units = { read: 0, write: 0 };
  let current: Units = { read: 0, write: 0 };
  let minute = 0;
  const isStrong = reads !== undefined && reads !== "eventual";
  log.operations.forEach((operation, entry) => {
    const entryMinute = Math.floor((log.times[entry] ?? 0) / 60e6);
    if (entryMinute !== minute) current = { read: 0, write: 0 };
    minute = entryMinute;
    const bytes = log.bytes[entry] ?? 0;
    if (operation === "get") {
      const consistency = log.consistencies?.[entry] ?? (isStrong ? "strong" : "eventual");
      current.read += readUnits(bytes, consistency) / windowSeconds;
    } else current.write += writeUnits(0, bytes) / windowSeconds;
    peak.read = Math.max(peak.read, current.read);
    peak.write = Math.max(peak.write, current.write);
  });
  return { read: Math.ceil(peak.read), write: Math.ceil(peak.write) };
}

interface Units {
  read: number;
  write: number;
}
