/**
 * Computes an item's index entry and how a write changes it. An item has at most one entry per
 * index, and none if it lacks the index key attributes (developer guide, sparse indexes).
 */

import { indexWriteUnits } from "../../../parts/items/capacity-units.ts";
import { isKeyInSample } from "../../../parts/items/key-hash.ts";
import { entryKey, hashDigits, parseItemKey } from "../../../parts/items/primary-key.ts";
import type { Attributes } from "../../../parts/requests/operation.ts";
import { areEqualItemTexts } from "../documents/value-comparison.ts";
import { haveSameAttributes, type Item } from "../messages/records.ts";
import { type IndexSpec, isGlobal } from "../tables.ts";
import { projectDocumentEntry } from "./document-entries.ts";
import { computeIndexKeyBytes, extractIndexKey, withTableKeys } from "./index-keys.ts";
import type { ProjectedEntry } from "./projected-entry.ts";

export type { ProjectedEntry } from "./projected-entry.ts";

/** An item before or after a write. `value` is undefined if the item does not exist. */
export interface Image extends Pick<Item, "value" | "bytes"> {
  readonly extras?: Item["extras"] | undefined;
}

export interface EntryChange {
  readonly before: ProjectedEntry | undefined;
  readonly after: ProjectedEntry | undefined;
  /** How the entry changed, if it exists both before and after the write. */
  readonly change: "none" | "content" | "key";
}

/** Returns the item's entry in the index, or undefined if it has none. */
export function projectIndexEntry(
  { name, kind, key, sort, projection = "all", documents, tableKeys, coverage }: IndexSpec,
  storedKey: string,
  image: Image | undefined,
): ProjectedEntry | undefined {
  if (image?.value === undefined) return undefined;
  if (documents !== undefined) {
    return projectDocumentEntry(documents, kind === "local", String(image.value), image.bytes);
  }
  if (coverage !== undefined && !isKeyInSample(`${name} ${storedKey}`, coverage)) return undefined;
  const storedAttributes: Attributes = image.extras?.attributes ?? {};
  const attributes =
    tableKeys === undefined
      ? storedAttributes
      : withTableKeys(storedAttributes, tableKeys, storedKey);
  const partition = kind === "local" ? undefined : extractIndexKey(key, attributes);
  const sortKey = extractIndexKey(sort, attributes);
  if (sort !== undefined && sortKey === undefined) return undefined;
  if (kind !== "local" && partition === undefined) return undefined;
  const { value } = image;
  if (projection === "all") return { partition, sort: sortKey, value, bytes: image.bytes };
  // An index key that is also a table key is stored once, and the hash in a full key is not counted.
  const partitionKeyBytes = kind === "local" ? 0 : computeIndexKeyBytes(key, storedAttributes);
  const totalKeyBytes =
    storedKey.length -
    hashDigits +
    partitionKeyBytes +
    computeIndexKeyBytes(sort, storedAttributes);
  const isKeysOnly = projection === "keys-only";
  // The size of the projected attributes is an estimate, and an entry is a part of its item.
  const bytes = Math.min(image.bytes, totalKeyBytes + (isKeysOnly ? 0 : projection.bytes));
  return { partition, sort: sortKey, value: isKeysOnly ? "" : value, bytes };
}

/** Returns the fields of an entry that a filter can test. */
export function projectAttributes(
  { isFilterable, projection, key, sort }: IndexSpec,
  { extras }: Image,
): { readonly attributes: Attributes } | undefined {
  if (!isFilterable || extras?.attributes === undefined) return undefined;
  const projected = Object.entries(extras.attributes).filter(
    ([name]) => projection !== "keys-only" || [key, sort].flat().includes(name),
  );
  return { attributes: Object.fromEntries(projected) };
}

export function computeEntryChange(
  index: IndexSpec,
  storedKey: string,
  before: Image | undefined,
  after: Image | undefined,
): EntryChange {
  const oldEntry = projectIndexEntry(index, storedKey, before);
  const newEntry = projectIndexEntry(index, storedKey, after);
  if (oldEntry === undefined || newEntry === undefined)
    return { before: oldEntry, after: newEntry, change: "none" };
  if (oldEntry.partition !== newEntry.partition || oldEntry.sort !== newEntry.sort) {
    return { before: oldEntry, after: newEntry, change: "key" };
  }
  const isSame =
    (index.documents === undefined
      ? oldEntry.value === newEntry.value
      : areEqualItemTexts(String(oldEntry.value), String(newEntry.value))) &&
    oldEntry.bytes === newEntry.bytes &&
    ((index.projection ?? "all") !== "all" ||
      haveSameAttributes(before?.extras?.attributes, after?.extras?.attributes));
  return { before: oldEntry, after: newEntry, change: isSame ? "none" : "content" };
}

/** Returns the number of entries to write or remove, from 0 to 2. */
export function countEntryWrites({ before, after, change }: EntryChange): number {
  if (before !== undefined && after !== undefined) {
    return change === "none" ? 0 : change === "content" ? 1 : 2;
  }
  return before === undefined && after === undefined ? 0 : 1;
}

/** Returns the WCU consumed. A GSI uses its own capacity, and an LSI uses the table's. */
export const computeEntryWriteUnits = ({ before, after, change }: EntryChange): number =>
  indexWriteUnits(before?.bytes, after?.bytes, change);

export const buildIndexEntryKey = (
  index: IndexSpec,
  { partition, sort }: ProjectedEntry,
  storedKey: string,
): string =>
  entryKey({
    partition: isGlobal(index) ? String(partition) : parseItemKey(storedKey).partition,
    sort,
    of: storedKey,
  });
