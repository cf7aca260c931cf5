/**
 * Computes the index entry expected for an item written through the DynamoDB API, from the item's
 * JSON alone.
 */

import { parseItemKey } from "../../../../sim/parts/items/primary-key.ts";
import type { Value } from "../../../../sim/parts/requests/condition.ts";
import { encodeKeyAttributes } from "../../../../sim/systems/dynamodb/documents/key-text.ts";
import {
  type DocumentKeys,
  getProjection,
  type IndexSpec,
  type KeyAttribute,
} from "../../../../sim/systems/dynamodb/tables.ts";
import { documentSize } from "../rules/document-size.ts";
import { type ExpectedEntry, formatEntryLocation } from "./entry-place.ts";

type Attributes = ReadonlyMap<string, Readonly<Record<string, string>>>;

const parseAttributes = (text: Value): Attributes =>
  new Map(Object.entries(JSON.parse(String(text)) as object));

/** Returns undefined if the item should have no entry. */
export function computeExpectedDocumentEntry(
  { kind }: IndexSpec,
  keys: DocumentKeys,
  item: string,
  text: Value,
): ExpectedEntry | undefined {
  const attributes = parseAttributes(text);
  const required = [...(kind === "local" ? [] : keys.partition), ...keys.sort];
  if (!required.every(({ name, type }) => attributes.get(name)?.[type] !== undefined)) {
    return undefined;
  }
  // An item that predates the index is left out if a key attribute is empty or a key is too long.
  const fits = (keyAttributes: readonly KeyAttribute[], maxBytes: number): boolean => {
    const sizes = keyAttributes.map(({ name }) =>
      documentSize(JSON.stringify({ "": attributes.get(name) })),
    );
    return !sizes.includes(0) && sizes.reduce((sum, size) => sum + size, 0) <= maxBytes;
  };
  if (!fits(keys.sort, 1_024) || (kind !== "local" && !fits(keys.partition, 2_048)))
    return undefined;
  const formatKey = (keyAttributes: readonly KeyAttribute[]): string =>
    encodeKeyAttributes(
      keyAttributes.map(({ name, type }) => ({ [type]: attributes.get(name)![type]! }) as never),
    );
  const partition = kind === "local" ? parseItemKey(item).partition : formatKey(keys.partition);
  const sort = keys.sort.length === 0 ? undefined : formatKey(keys.sort);
  const projected = projectDocument(keys, text);
  return {
    place: formatEntryLocation(partition, sort, item),
    projected,
    content: projected,
  };
}

/**
 * Returns the JSON of the projected attributes. `projection` is either "all" or a list of attribute
 * names.
 */
function projectDocument(keys: DocumentKeys, text: Value): string {
  const projection = getProjection(keys);
  if (projection === "all") return String(text);
  const projectedAttributes = [...parseAttributes(text)].filter(([name]) =>
    projection.includes(name),
  );
  return JSON.stringify(Object.fromEntries(projectedAttributes));
}

export const computeProjectedSize = (keys: DocumentKeys, text: Value): number =>
  documentSize(projectDocument(keys, text));
