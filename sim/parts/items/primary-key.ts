/**
 * Primary keys and their encoding as strings that sort in storage order: by the hash of the
 * partition key, then the partition key, then the sort key (USENIX ATC '22, §3: the hash and sort
 * key determine where an item is stored).
 */

import { assert } from "../../kernel/assert.ts";
import { computeSaltedHash, memoizeBySalt, readKeySalt } from "./key-hash.ts";
import type { KeyRange } from "./key-range.ts";
import {
  decodeOrderedNumber,
  decodeOrderedText,
  encodeOrderedNumber,
  encodeOrderedText,
} from "./ordered-text.ts";

/** All sort keys in a table have the same type. Binary sort keys are not supported. */
export type SortKey = string | number;

export interface PrimaryKey {
  readonly partition: string;
  /** Undefined if the table has no sort key. */
  readonly sort: SortKey | undefined;
}

/** The names of a table's key attributes. */
export interface TableKeyNames {
  readonly partition: string;
  readonly sort?: string;
}

/** A Query's condition on the sort key. `between` includes both ends. */
export type SortRange =
  | { readonly kind: "all" }
  | { readonly kind: "equals" | "before" | "at-most" | "after" | "at-least"; readonly key: SortKey }
  | { readonly kind: "between"; readonly low: string; readonly high: string }
  | { readonly kind: "between"; readonly low: number; readonly high: number }
  | { readonly kind: "begins-with"; readonly prefix: string };

/** A range of item keys that has an upper bound. */
export interface Bounds extends KeyRange {
  readonly to: string;
}

export const hashDigits = 32;
/** Sorts before every encoded character, so that a shorter partition key comes first. */
const separator = "\0";
/** The tag after the separator gives the type of the sort key. */
const tags = { number: "n", string: "s" } as const;
/**
 * Sorts after every continuation of an encoded string, because no escape sequence has a second
 * U+FFFF.
 */
const maxSuffix = "\uffff\uffff";

/**
 * Encodes a primary key as the string under which its item is stored. Distinct keys have distinct
 * encodings, which sort in B-tree order.
 */
export function itemKey(partition: string, sort?: SortKey, salt?: string): string {
  const item = encodePartitionKey(partition, salt);
  return sort === undefined ? item : item + separator + encodeSortKey(sort);
}

/**
 * Encodes a partition key. Recent results are cached, because most requests repeat a key and
 * because replicas, logs and routers can then share one string.
 */
const encodePartitionKey = memoizeBySalt(1 << 17, (partition, salt) =>
  // `join` creates a flat string, whereas `+` would create a rope that retains its parts.
  [computeSaltedHash(partition, salt), encodeOrderedText(partition)].join(""),
);

/** The inverse of `itemKey`. */
export function parseItemKey(item: string): PrimaryKey {
  const end = item.indexOf(separator, hashDigits);
  const partition = decodeOrderedText(item.slice(hashDigits, end === -1 ? undefined : end));
  assert(
    item.startsWith(computeSaltedHash(partition, readKeySalt(item))),
    `invalid item key "${item}": expected it to start with the hash of its partition key`,
  );
  return { partition, sort: end === -1 ? undefined : decodeSortKey(item.slice(end + 1)) };
}

/** Returns the smallest item key that has the same partition key as `item`. */
export function getItemCollectionKey(item: string): string {
  const end = item.indexOf(separator, hashDigits);
  return end === -1 ? item : item.slice(0, end);
}

/** The key of an index entry: the index key, plus the key of the base table item. */
export interface EntryKey extends PrimaryKey {
  /** The encoded key of the base table item. */
  readonly of: string;
}

/**
 * Encodes an index entry's key. The item key follows the index key, so entries sort by index key
 * and are unique per item.
 */
export const entryKey = ({ partition, sort, of: baseKey }: EntryKey): string =>
  [itemKey(partition, sort, readKeySalt(baseKey)), baseKey].join(separator);

/** The inverse of `entryKey`. */
export function parseEntryKey(entry: string): EntryKey {
  const end = entry.indexOf(separator, hashDigits);
  assert(end !== -1, `invalid index entry key "${entry}": it does not contain an item key`);
  const partition = decodeOrderedText(entry.slice(hashDigits, end));
  // An item key starts with hex digits, whereas a sort key starts with its type tag.
  const tag = entry[end + 1];
  if (tag !== tags.number && tag !== tags.string) {
    return { partition, sort: undefined, of: entry.slice(end + 1) };
  }
  const sortEnd = entry.indexOf(separator, end + 1);
  return {
    partition,
    sort: decodeSortKey(entry.slice(end + 1, sortEnd)),
    of: entry.slice(sortEnd + 1),
  };
}

/**
 * Returns the key range of the items or index entries that have this partition key and satisfy
 * `range`. It is empty if none can match.
 */
export function computeQueryBounds(partition: string, range: SortRange, salt?: string): Bounds {
  const item = encodePartitionKey(partition, salt);
  const prefix = item + separator;
  switch (range.kind) {
    case "all":
      // Covers the item without a sort key and all items with one. U+0001 is the next character
      // after the separator.
      return { from: item, to: `${item}\x01` };
    case "between":
      return clampBounds(
        prefix + encodeSortKey(range.low),
        getKeySuccessor(prefix + encodeSortKey(range.high)),
      );
    case "begins-with": {
      const from = prefix + encodeSortKey(range.prefix);
      return { from, to: from + maxSuffix };
    }
    default:
      return computeComparisonBounds(prefix, range.kind, range.key);
  }
}

type Comparison = "equals" | "before" | "at-most" | "after" | "at-least";

function computeComparisonBounds(prefix: string, kind: Comparison, key: SortKey): Bounds {
  const exact = prefix + encodeSortKey(key);
  const typeStart = prefix + getTypeTag(key);
  const end = typeStart + maxSuffix;
  switch (kind) {
    case "equals":
      return { from: exact, to: getKeySuccessor(exact) };
    case "before":
      return { from: typeStart, to: exact };
    case "at-most":
      return { from: typeStart, to: getKeySuccessor(exact) };
    case "after":
      return { from: getKeySuccessor(exact), to: end };
    case "at-least":
      return { from: exact, to: end };
  }
}

/**
 * Returns an empty range if the bounds are reversed. DynamoDB rejects such a condition before it
 * gets here.
 */
const clampBounds = (from: string, to: string): Bounds => ({ from, to: to < from ? from : to });

/**
 * Returns a key that sorts after `text` and all index entries under it, but not after any other key
 * that extends `text`.
 */
export const getKeySuccessor = (text: string): string => `${text}\x01`;

const getTypeTag = (sort: SortKey): string =>
  typeof sort === "number" ? tags.number : tags.string;

const encodeSortKey = (sort: SortKey): string =>
  getTypeTag(sort) +
  (typeof sort === "number" ? encodeOrderedNumber(sort) : encodeOrderedText(sort));

const decodeSortKey = (text: string): SortKey =>
  text.startsWith(tags.number)
    ? decodeOrderedNumber(text.slice(1))
    : decodeOrderedText(text.slice(1));
