/**
 * An index key is one attribute, or several attributes that an item must all have (developer guide,
 * multi-attribute keys).
 */

import { parseItemKey } from "../../../parts/items/primary-key.ts";
import type { Attributes, SortKey } from "../../../parts/requests/operation.ts";
import type { IndexSpec } from "../tables.ts";

type KeyAttributeNames = IndexSpec["key"];

export const listKeyAttributes = (names: KeyAttributeNames): readonly string[] =>
  typeof names === "string" ? [names] : (names ?? []);

/**
 * Adds the item's primary key to its attributes. An item from a request log may have no sort key,
 * in which case its one key stands for both.
 */
export function withTableKeys(
  attributes: Attributes,
  names: NonNullable<IndexSpec["tableKeys"]>,
  item: string,
): Attributes {
  const { partition, sort = partition } = parseItemKey(item);
  return {
    ...attributes,
    [names.partition]: partition,
    ...(names.sort !== undefined && { [names.sort]: sort }),
  };
}

/**
 * Returns the key value, joining multiple attributes into one string. Returns undefined if an
 * attribute is missing.
 */
export function extractIndexKey(
  names: KeyAttributeNames,
  attributes: Attributes,
): SortKey | undefined {
  if (names === undefined) return undefined;
  if (typeof names === "string") return attributes[names];
  const values = names.map((name) => attributes[name]);
  return values.includes(undefined) ? undefined : values.join("\t");
}

/**
 * Returns the key size in bytes. A number takes about one byte per two digits (developer guide,
 * item sizes).
 */
export const computeIndexKeyBytes = (names: KeyAttributeNames, attributes: Attributes): number =>
  listKeyAttributes(names).reduce((sum, name) => sum + computeValueBytes(attributes[name]), 0);

function computeValueBytes(key: SortKey | undefined): number {
  if (key === undefined) return 0;
  return typeof key === "string" ? key.length : 1 + Math.ceil(String(Math.abs(key)).length / 2);
}
