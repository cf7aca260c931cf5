/**
 * Computes the index entry expected for an item, independently of the code that maintains indexes.
 */

import { isKeyInSample } from "../../../../sim/parts/items/key-hash.ts";
import { parseItemKey } from "../../../../sim/parts/items/primary-key.ts";
import type { Value } from "../../../../sim/parts/requests/condition.ts";
import type { Attributes, SortKey } from "../../../../sim/parts/requests/operation.ts";
import type { Item } from "../../../../sim/systems/dynamodb/messages/records.ts";
import type { IndexSpec } from "../../../../sim/systems/dynamodb/tables.ts";
import { type ExpectedEntry, formatEntryLocation, formatEntryValue } from "./entry-place.ts";
import { computeExpectedDocumentEntry } from "./expected-document-entry.ts";

export { type ExpectedEntry, formatEntryLocation } from "./entry-place.ts";

/** Returns undefined if the item should have no entry. */
export function computeExpectedEntry(
  index: IndexSpec,
  item: string,
  { value, bytes, extras }: Pick<Item, "value" | "bytes" | "extras">,
): ExpectedEntry | undefined {
  if (value === undefined) return undefined;
  if (index.documents !== undefined)
    return computeExpectedDocumentEntry(index, index.documents, item, value);
  const attributes = extras?.attributes ?? {};
  const keys = computeEntryKeys(index, item, attributes);
  if (keys === undefined) return undefined;
  const place = formatEntryLocation(keys.key, keys.sort, item);
  switch (index.projection ?? "all") {
    case "keys-only":
      return { place, projected: "", content: "" };
    case "all":
      return {
        place,
        projected: value,
        content: `${formatEntryValue(value)} ${bytes} ${formatSortedAttributes(attributes)}`,
      };
    default:
      return { place, projected: value, content: formatEntryValue(value) };
  }
}

/** Returns undefined if a sparse index omits the item. */
export function computeEntryKeys(index: IndexSpec, item: string, attributes: Attributes) {
  const { name, coverage } = index;
  if (coverage !== undefined && !isKeyInSample(`${name} ${item}`, coverage)) return undefined;
  const keys = index.tableKeys === undefined ? attributes : listKeyValues(index, item, attributes);
  const isLocal = index.kind === "local";
  const partition = isLocal ? parseItemKey(item).partition : getKeyValue(index.key, keys);
  const sort = getKeyValue(index.sort, keys);
  if (partition === undefined || (index.sort !== undefined && sort === undefined)) return undefined;
  return { key: String(partition), sort };
}

/** Every item has the table's key attributes. Without a sort key, its partition key is both. */
function listKeyValues({ tableKeys }: IndexSpec, item: string, attributes: Attributes): Attributes {
  const { partition, sort } = parseItemKey(item);
  const values: Record<string, SortKey> = { ...attributes };
  if (tableKeys?.partition !== undefined) values[tableKeys.partition] = partition;
  if (tableKeys?.sort !== undefined) values[tableKeys.sort] = sort ?? partition;
  return values;
}

/** An item has a multi-attribute key only if it has all of the key's attributes. */
function getKeyValue(key: IndexSpec["key"], attributes: Attributes): SortKey | undefined {
  if (key === undefined || typeof key === "string") return attributes[key ?? ""];
  return key.every((name) => name in attributes)
    ? key.map((name) => String(attributes[name])).join("\t")
    : undefined;
}

function formatSortedAttributes(attributes: Readonly<Record<string, Value>>): string {
  const names = Object.keys(attributes);
  if (names.length > 1) names.sort((left, right) => (left < right ? -1 : left > right ? 1 : 0));
  return names.map((name) => `${name}:${formatEntryValue(attributes[name]!)}`).join();
}
