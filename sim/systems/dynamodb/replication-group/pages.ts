/**
 * Serves queries and scans. A partition returns its items in the requested key range, in order,
 * until it reaches the limit or has read 1 MB (developer guide, Query). The router continues from
 * the end of the page, and from one partition to the next.
 */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { keepOrder, lookUp, visitBetween } from "../../../parts/collections/ordered-map.ts";
import { readUnits } from "../../../parts/items/capacity-units.ts";
import { readKeySalt } from "../../../parts/items/key-hash.ts";
import { contains, type KeyRange } from "../../../parts/items/key-range.ts";
import { parseEntryKey, parseItemKey } from "../../../parts/items/primary-key.ts";
import type { Value } from "../../../parts/requests/condition.ts";
import type { Done, PageItem, PageRequest } from "../../../parts/requests/operation.ts";
import { getLsiEntries } from "../index-propagation/local-indexes.ts";
import type { PagePart } from "../messages/internal-requests.ts";
import type { Item } from "../messages/records.ts";
import type { ReplicaEffects } from "../messages.ts";
import {
  getKeyJustBefore,
  getRemainingRange,
  isBackwards,
  maxPageBytes,
} from "../request-path/requests.ts";
import { isIndexTable, projectsAllAttributes } from "../tables.ts";
import { findReasonNotToServe, isRangeSplittingOff, rejectAsNotLeader } from "./lease.ts";
import { buggy, type ReplicaState } from "./state.ts";
import type { PendingPage } from "./state-types.ts";

export function onPage(
  state: ReplicaState,
  from: Address,
  page: PagePart,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  const { request, consistency } = page;
  const requestedRange = getRequestedRange(page);
  const cannotServe =
    consistency === "strong"
      ? findReasonNotToServe(state, at) !== undefined || isRangeSplittingOff(state, requestedRange)
      : state.role === "recovering";
  if (cannotServe) return rejectAsNotLeader(state, from, request, effects);
  if (!startsInRange(state.range, requestedRange, isBackwards(page))) {
    return effects.send(from, { kind: "out-of-range", request });
  }
  keepOrder(state.items);
  const ticket = state.nextTicket;
  state.nextTicket += 1;
  state.pages ??= new Map();
  state.pages.set(ticket, { from, page, remainingRange: requestedRange });
  effects.fetch(ticket);
}

/**
 * True if the page starts in this partition: at the first requested key or, for a backward read,
 * just before the end of the range.
 */
function startsInRange(range: KeyRange, requestedRange: KeyRange, backwards: boolean): boolean {
  if (!backwards) return contains(range, requestedRange.from);
  if (requestedRange.to === undefined) return range.to === undefined;
  return (
    requestedRange.to > range.from && (range.to === undefined || requestedRange.to <= range.to)
  );
}

/**
 * Returns the key range that remains to be read, first recovering the partition key from the full
 * key that the router sent.
 */
function getRequestedRange(page: PageRequest): KeyRange {
  if (page.kind === "scan" || page.table === undefined) return getRemainingRange(page);
  return getRemainingRange(
    { ...page, key: parseItemKey(page.key).partition },
    readKeySalt(page.key),
  );
}

export function sendPage(state: ReplicaState, pending: PendingPage, effects: ReplicaEffects): void {
  const { from, page, remainingRange: requestedRange } = pending;
  // The partition may have been split during the fetch.
  if (!startsInRange(state.range, requestedRange, isBackwards(page))) {
    return effects.send(from, { kind: "out-of-range", request: page.request });
  }
  const { units, result, responseBytes } = readPage(state, pending);
  const { request } = page;
  const done: Done = { kind: "done", request, value: undefined, version: 0, units, page: result };
  effects.send(from, done, responseBytes);
}

/** Reads items until the page is full, and returns the page with its cost and its network size. */
function readPage(state: ReplicaState, { page, remainingRange: requestedRange }: PendingPage) {
  const items: PageItem[] = [];
  let itemsRead = 0;
  let bytes = 0;
  let responseBytes = 0;
  let fetchUnits = 0;
  let last: string | undefined;
  const { limit = Number.POSITIVE_INFINITY, gathered: earlierPartitionBytes = 0 } = page;
  const isFull = (): boolean => itemsRead >= limit || earlierPartitionBytes + bytes >= maxPageBytes;
  const readItem = (key: string, item: Item) => {
    if (item.value === undefined) return true;
    if (isFull()) return false;
    const baseItem = fetchBaseItem(state, page, key);
    if (baseItem !== undefined) fetchUnits += readUnits(baseItem.bytes, page.consistency);
    const { value, bytes: size } = baseItem ?? item;
    if (matchesFilter(page, baseItem ?? item)) {
      items.push(toPageItem(page, key, { ...item, bytes: size }, value ?? item.value));
      responseBytes += Math.min(size, page.projection ?? size);
    }
    itemsRead += 1;
    bytes += item.bytes;
    last = key;
    return true;
  };
  const backwards = isBackwards(page) && !buggy(state, "backwards-read-forwards");
  const sourceItems = page.index === undefined ? state.items : getLsiEntries(state, page.index);
  const end = clampRangeEnd(requestedRange, state.range);
  visitBetween(sourceItems, requestedRange.from, end, readItem, backwards);
  const returnsAllRead = page.filter === undefined && page.fetches === undefined;
  const counts = returnsAllRead ? {} : { read: { items: itemsRead, bytes } };
  const cursor = isFull() ? last : getPartitionEndCursor(page, requestedRange, state.range);
  const units = readUnits(bytes, page.consistency) + fetchUnits;
  return { units, result: { items, last: cursor, ...counts }, responseBytes };
}

const matchesFilter = ({ filter }: PageRequest, { extras }: Item): boolean =>
  filter === undefined || extras?.attributes?.[filter.attribute] === filter.equals;

/**
 * Fetches the base item of an LSI entry if the query needs attributes that are not projected. Each
 * fetch is charged separately (developer guide, LSI). Returns undefined if the entry is sufficient.
 */
function fetchBaseItem(state: ReplicaState, page: PageRequest, entry: string): Item | undefined {
  if (page.index === undefined || page.fetches !== true) return undefined;
  const index = state.setup.derived?.table.indexes?.find(({ name }) => name === page.index);
  if (index === undefined || projectsAllAttributes(index)) return undefined;
  return lookUp(state.items, parseEntryKey(entry).of);
}

/**
 * Converts a stored item to a page item. A single-table system stores keys unencoded. An index
 * entry also identifies its base item.
 */
function toPageItem(
  page: PageRequest,
  key: string,
  { bytes, lsn, extras }: Item,
  value: Value,
): PageItem {
  const { table } = page;
  if (table === undefined) return { key, sort: undefined, value, bytes };
  const isLsiQuery = page.index !== undefined;
  if (!isLsiQuery && !isIndexTable(table)) {
    const { partition, sort } = parseItemKey(key);
    return { key: partition, sort, value, bytes };
  }
  const { partition, sort, of: baseKey } = parseEntryKey(key);
  const item = parseItemKey(baseKey);
  // An entry's version is the log position of the table write that produced it.
  const version = extras?.source ?? lsn;
  const baseItemKey = { key: item.partition, sort: item.sort };
  return { key: partition, sort, value, bytes, of: baseItemKey, version };
}

/**
 * Returns a cursor at the end of this partition if the requested range continues past it. The
 * router needs this because its route may predate a split.
 */
function getPartitionEndCursor(
  page: PageRequest,
  requestedRange: KeyRange,
  { to }: KeyRange,
): string | undefined {
  if (to === undefined || isBackwards(page)) return undefined;
  return requestedRange.to === undefined || to < requestedRange.to
    ? getKeyJustBefore(to)
    : undefined;
}

function clampRangeEnd(requestedRange: KeyRange, range: KeyRange): string | undefined {
  if (requestedRange.to === undefined) return range.to;
  return range.to === undefined || requestedRange.to < range.to ? requestedRange.to : range.to;
}
