/** How large a value is to be, so that an item with its keys and attributes has the size that is wanted. */

import { sortBytes } from "../item-key.ts";
import type { AttributeChoice } from "./attributes.ts";
import type { KeyChoice } from "./keys.ts";
import type { SortChoice } from "./sort-keys.ts";
import type { DrawnWorkload } from "./workload.ts";

interface Beside {
  readonly sort?: SortChoice;
  readonly attributes?: readonly AttributeChoice[];
}

/** Keys of one size, or items would differ by the lengths of their names. */
const usualKey = 12;

/** The largest item that a load writes. */
export const sizeOf = ({ keyBytes = usualKey, valueBytes, ...load }: DrawnWorkload): number =>
  keyBytes + valueBytes + beside(load);

/** No item is larger than this; attributes of different lengths make some a few bytes smaller. */
export function sizesFor(itemBytes: number, load: Beside) {
  const keyBytes = Math.min(usualKey, itemBytes);
  return { keyBytes, valueBytes: Math.max(0, itemBytes - keyBytes - beside(load)) };
}

/** Sort key and attributes, in bytes at most. */
const beside = ({ sort, attributes = [] }: Beside): number =>
  attributes.reduce(
    (sum, { name, values }) => sum + name.length + longest(values),
    sort === undefined ? 0 : sortLength(sort),
  );

/** A ULID has 26 letters, a UUID 36; numbers take half a byte a digit. */
function sortLength(sort: SortChoice): number {
  if (sort.kind === "drawn") return sortBytes(sort.of);
  if (sort.kind === "time-sortable") return 26;
  return sort.kind === "random" ? 36 : sortBytes(1e9);
}

function longest(values: AttributeChoice["values"]): number {
  if (values.kind === "numbers") return sortBytes(values.below);
  if (values.kind === "instants") return sortBytes(1e9);
  return longestName(values);
}

function longestName(choice: KeyChoice): number {
  if (choice.kind === "prefixed") return choice.prefix.length + longestName(choice.keys);
  if (choice.kind === "sharded") {
    return longestName(choice.keys) + `.${choice.into - 1}`.length;
  }
  if (choice.kind === "hot-spot") {
    const hot = choice.of.map((name) => name.length);
    return Math.max(...hot, longestName(choice.others));
  }
  return "keys" in choice ? `key-${choice.keys}`.length : "key-1000000000".length;
}
