/**
 * Local secondary indexes (developer guide, LSI). An entry is stored under its item's partition key
 * in the same replica, so it is always as current as the item. Entries are derived from the items
 * and are never logged or copied. A replica builds them on first use, keeps them in `state.lsis`
 * and maintains them from then on.
 */

import {
  emptyOrderedMap,
  insert,
  keepOrder,
  listSortedEntries,
  lookUp,
  type OrderedMap,
  remove,
} from "../../../parts/collections/ordered-map.ts";
import { getItemCollectionKey } from "../../../parts/items/primary-key.ts";
import type { Item } from "../messages/records.ts";
import { evaluateDocumentChange } from "../replication-group/document-writes.ts";
import type { ReplicaState } from "../replication-group/state.ts";
import type { LsiState } from "../replication-group/state-types.ts";
import { listPreparedParts } from "../replication-group/transactions/prepared-parts.ts";
import { getValueLsn } from "../replication-group/transactions/write-timestamps.ts";
import { type IndexSpec, isGlobal } from "../tables.ts";
import { buildIndexEntryKey, type Image, projectAttributes, projectIndexEntry } from "./entries.ts";

const listLsis = ({ setup }: ReplicaState): readonly IndexSpec[] =>
  (setup.derived?.table.indexes ?? []).filter((index) => !isGlobal(index));

export const hasLsis = (state: ReplicaState): boolean => listLsis(state).length > 0;

/** Returns the entries of an LSI in index order. */
export function getLsiEntries(state: ReplicaState, index: string): OrderedMap<Item> {
  const entries = getOrBuildLsis(state).entries.get(index) ?? emptyOrderedMap<Item>();
  keepOrder(entries);
  return entries;
}

/** Returns the item collection's size, including LSI entries and uncommitted writes. */
export function computeCollectionBytes(state: ReplicaState, item: string): number {
  const collection = getItemCollectionKey(item);
  let bytes = getOrBuildLsis(state).collections.get(collection) ?? 0;
  for (const [key, uncommitted] of state.uncommittedItems ?? []) {
    if (getItemCollectionKey(key) !== collection) continue;
    const applied = lookUp(state.items, key);
    bytes += computeReservedBytes(state, key, uncommitted);
    if (applied !== undefined) bytes -= computeReservedBytes(state, key, applied);
  }
  return bytes;
}

/**
 * Returns the size of an item plus its LSI entries. If transactions have prepared writes to the
 * item, returns the largest size it could reach, which reserves space for them.
 */
export function computeReservedBytes(state: ReplicaState, item: string, image: Image): number {
  let maxBytes = computeStoredBytes(state, item, image);
  for (const { action } of listPreparedParts(image.extras)) {
    if (action.kind === "change-document") {
      const newImage = evaluateDocumentChange(action.change, image);
      if (newImage.kind === "write")
        maxBytes = Math.max(maxBytes, computeStoredBytes(state, item, newImage));
    }
    if (action.kind !== "put" && action.kind !== "update") continue;
    const { bytes } = action;
    const preparedImage =
      action.kind === "put"
        ? { value: action.value, bytes, extras: { attributes: action.attributes ?? {} } }
        : { value: image.value ?? 0, bytes, extras: image.extras };
    maxBytes = Math.max(maxBytes, computeStoredBytes(state, item, preparedImage));
  }
  return maxBytes;
}

function computeStoredBytes(state: ReplicaState, item: string, image: Image): number {
  let bytes = image.value === undefined ? 0 : image.bytes;
  for (const index of listLsis(state)) bytes += projectIndexEntry(index, item, image)?.bytes ?? 0;
  return bytes;
}

/** Updates the LSI entries of a changed item, if the LSIs have been built. */
function updateLsiEntries(
  state: ReplicaState,
  item: string,
  before: Item | undefined,
  after: Item | undefined,
): void {
  const { lsis } = state;
  if (lsis === undefined) return;
  if (before !== undefined) addOrRemoveItem(state, lsis, item, before, -1);
  if (after !== undefined) addOrRemoveItem(state, lsis, item, after, 1);
}

export function updateLsisBeforeWrite(state: ReplicaState, key: string, item: Item | undefined) {
  if (state.lsis !== undefined) updateLsiEntries(state, key, lookUp(state.items, key), item);
}

function getOrBuildLsis(state: ReplicaState): LsiState {
  if (state.lsis !== undefined) return state.lsis;
  const built: LsiState = { entries: new Map(), collections: new Map() };
  for (const { name } of listLsis(state)) built.entries.set(name, emptyOrderedMap());
  for (const [key, item] of listSortedEntries(state.items))
    addOrRemoveItem(state, built, key, item, 1);
  state.lsis = built;
  return built;
}

/** Adds (`sign` 1) or removes (`sign` -1) an item's LSI entries and its collection bytes. */
function addOrRemoveItem(
  state: ReplicaState,
  { entries, collections }: LsiState,
  key: string,
  item: Item,
  sign: 1 | -1,
): void {
  const collection = getItemCollectionKey(key);
  const bytes = (collections.get(collection) ?? 0) + sign * computeReservedBytes(state, key, item);
  collections.set(collection, bytes);
  for (const index of listLsis(state)) {
    const projected = projectIndexEntry(index, key, item);
    const indexEntries = entries.get(index.name);
    if (projected === undefined || indexEntries === undefined) continue;
    const entry = buildIndexEntryKey(index, projected, key);
    const { value, bytes: size } = projected;
    const source = getValueLsn(item);
    if (sign === -1) remove(indexEntries, entry);
    else
      insert(indexEntries, entry, {
        value,
        bytes: size,
        lsn: item.lsn,
        extras: { source, ...projectAttributes(index, item) },
      });
  }
}
