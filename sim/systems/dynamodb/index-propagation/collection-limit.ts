/**
 * The size limit on an item collection (all items with one partition key) in a table with LSIs
 * (developer guide, LSI).
 */

import { itemSizeLimit } from "../../../parts/items/item-size.ts";
import { getItemCollectionKey } from "../../../parts/items/primary-key.ts";
import { buggy, type ReplicaState } from "../replication-group/state.ts";
import type { Image } from "./entries.ts";
import { computeCollectionBytes, computeReservedBytes, hasLsis } from "./local-indexes.ts";

/** Returns the limit of a table with LSIs that the write would exceed, if any. */
export function findExceededLsiLimit(
  state: ReplicaState,
  item: string,
  oldImage: Image,
  newImage: Image,
  otherGrowth = 0,
): "item-too-large" | "item-collection-size-limit" | undefined {
  if (!hasLsis(state)) return undefined;
  // An item and its LSI entries share the item size limit (developer guide, constraints).
  if (computeReservedBytes(state, item, newImage) > itemSizeLimit) return "item-too-large";
  const isFull = isCollectionFull(state, item, oldImage, newImage, otherGrowth);
  return isFull ? "item-collection-size-limit" : undefined;
}

/**
 * True if the write grows the collection and leaves it above the limit.
 *
 * @param otherGrowth bytes that other writes in the same transaction add to the collection
 */
function isCollectionFull(
  state: ReplicaState,
  item: string,
  oldImage: Image,
  newImage: Image,
  otherGrowth = 0,
): boolean {
  if (!hasLsis(state)) return false;
  const growth = computeCollectionGrowth(state, item, oldImage, newImage);
  if (growth <= 0 || buggy(state, "collection-grows-on")) return false;
  return (
    computeCollectionBytes(state, item) + otherGrowth + growth >
    state.setup.config.maxItemCollectionBytes
  );
}

export const computeCollectionGrowth = (
  state: ReplicaState,
  item: string,
  oldImage: Image,
  newImage: Image,
): number =>
  computeReservedBytes(state, item, newImage) - computeReservedBytes(state, item, oldImage);

/**
 * Returns the split key to use near `at`. A table with LSIs can only be split between item
 * collections.
 */
export const alignSplitKey = (state: ReplicaState, at: string): string =>
  hasLsis(state) && !buggy(state, "split-inside-a-collection") ? getItemCollectionKey(at) : at;
