/**
 * Builds index entries for items that are documents. Index keys are extracted from the stored JSON
 * text, so adding an index to a table does not change the stored data.
 */

import type { Value } from "../../../parts/requests/condition.ts";
import type { AttributeValue, Document } from "../documents/document.ts";
import { findIndexKeyViolation } from "../documents/index-key-rules.ts";
import { documentSize } from "../documents/item-size.ts";
import { encodeKeyAttributes } from "../documents/key-text.ts";
import { getAttribute, setAttribute } from "../documents/path.ts";
import { type DocumentKeys, getProjection, type IndexSpec, type KeyAttribute } from "../tables.ts";
import type { ProjectedEntry } from "./projected-entry.ts";

/**
 * Returns the document's index entry, or undefined if an index key attribute is missing or invalid.
 * An item can have an invalid one only if it was written before the index was added. `isLocal` is
 * true for an LSI.
 */
export function projectDocumentEntry(
  schema: DocumentKeys,
  isLocal: boolean,
  text: string,
  bytes: number,
): ProjectedEntry | undefined {
  const { partition, sort } = schema;
  const projection = getProjection(schema);
  const document = JSON.parse(text) as Document;
  if (findIndexKeyViolation("", schema, document) !== undefined) return undefined;
  const partitionKey = encodeKey(document, isLocal ? [] : partition);
  const sortKey = encodeKey(document, sort);
  if (partitionKey === undefined || sortKey === undefined) return undefined;
  const keys = {
    partition: isLocal ? undefined : partitionKey,
    sort: sort.length === 0 ? undefined : sortKey,
  };
  if (projection === "all") return { ...keys, value: text, bytes };
  const projected = projectAttributes(document, projection);
  return { ...keys, value: JSON.stringify(projected), bytes: documentSize(projected) };
}

function encodeKey(document: Document, attributes: readonly KeyAttribute[]): string | undefined {
  const values: AttributeValue[] = [];
  for (const { name } of attributes) {
    const value = getAttribute(document, name);
    if (value === undefined) return undefined;
    values.push(value);
  }
  return encodeKeyAttributes(values);
}

/**
 * Returns only the attributes named in `projection`. The item's attribute order is kept, so that an
 * unchanged entry always serializes to the same text.
 */
function projectAttributes(document: Document, projection: readonly string[]): Document {
  const projected: Record<string, AttributeValue> = {};
  for (const name of Object.keys(document)) {
    if (projection.includes(name)) setAttribute(projected, name, document[name]!);
  }
  return projected;
}

/**
 * Returns the API's error message if an updated item has an invalid index key, or undefined if all
 * index keys are valid.
 */
export function findIndexKeyError(
  indexes: readonly IndexSpec[],
  text: Value | undefined,
): string | undefined {
  if (text === undefined || indexes.every(({ documents }) => documents === undefined))
    return undefined;
  const document = JSON.parse(String(text)) as Document;
  for (const { name, documents } of indexes) {
    const violation = documents && findIndexKeyViolation(name, documents, document);
    if (violation === undefined) continue;
    return violation.kind === "type" ? unsupportedTypeMessage : violation.updateMessage;
  }
  return undefined;
}

const unsupportedTypeMessage =
  "The update expression attempted to update the secondary index key to unsupported type";
