/** Computes the value size that gives an item, including its keys and attributes, a target size. */

import { sortKeyBytes } from "../../parts/requests/item-key.ts";
import type { AttributeChoice } from "./attributes.ts";
import type { KeyChoice } from "./keys.ts";
import type { SortChoice } from "./sort-keys.ts";

interface ItemExtras {
  readonly sort?: SortChoice;
  readonly attributes?: readonly AttributeChoice[];
}

/** Keys get a fixed size, so that item sizes do not vary with the length of key names. */
const defaultKeyBytes = 12;

export const computeMaxItemSize = ({
  keyBytes = defaultKeyBytes,
  valueBytes,
  ...load
}: ItemExtras & { readonly keyBytes?: number; readonly valueBytes: number }): number =>
  keyBytes + valueBytes + computeExtraBytes(load);

/**
 * Returns key and value sizes for items of at most `itemBytes`. Shorter attribute values make some
 * items a few bytes smaller.
 */
export function computeKeyAndValueSizes(itemBytes: number, load: ItemExtras) {
  const keyBytes = Math.min(defaultKeyBytes, itemBytes);
  return { keyBytes, valueBytes: Math.max(0, itemBytes - keyBytes - computeExtraBytes(load)) };
}

/** Returns the maximum size of the sort key and attributes, in bytes. */
const computeExtraBytes = ({ sort, attributes = [] }: ItemExtras): number =>
  attributes.reduce(
    (sum, { name, values }) => sum + name.length + maxValueBytes(values),
    sort === undefined ? 0 : maxSortKeyBytes(sort),
  );

/** A ULID has 26 characters and a UUID has 36. Numbers take half a byte per digit. */
function maxSortKeyBytes(sort: SortChoice): number {
  if (sort.kind === "drawn") return sortKeyBytes(sort.of);
  if (sort.kind === "time-sortable") return 26;
  return sort.kind === "random" ? 36 : sortKeyBytes(1e9);
}

function maxValueBytes(values: AttributeChoice["values"]): number {
  if (values.kind === "numbers") return sortKeyBytes(values.below);
  if (values.kind === "instants") return sortKeyBytes(1e9);
  return maxKeyLength(values);
}

function maxKeyLength(choice: KeyChoice): number {
  if (choice.kind === "prefixed") return choice.prefix.length + maxKeyLength(choice.keys);
  if (choice.kind === "sharded") {
    return maxKeyLength(choice.keys) + `.${choice.into - 1}`.length;
  }
  if (choice.kind === "hot-spot") {
    // `of` lists the names of the hot keys.
    const hot = choice.of.map((name) => name.length);
    return Math.max(...hot, maxKeyLength(choice.others));
  }
  return "keys" in choice ? `key-${choice.keys}`.length : "key-1000000000".length;
}
