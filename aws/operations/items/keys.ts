/** An item's table and key attributes. The keys are encoded as strings that sort in key order. */

import { isKeyTooLong } from "../../../sim/parts/items/item-size.ts";
import { base64Bytes } from "../../../sim/systems/dynamodb/documents/binary.ts";
import type { AttributeValue, Document } from "../../../sim/systems/dynamodb/documents/document.ts";
import { findIndexKeyViolation } from "../../../sim/systems/dynamodb/documents/index-key-rules.ts";
import { encodeKeyAttribute } from "../../../sim/systems/dynamodb/documents/key-text.ts";
import { getAttribute } from "../../../sim/systems/dynamodb/documents/path.ts";
import { getTableKey } from "../account.ts";
import { ApiError, invalid, invalidValue } from "../api-error.ts";
import type { AttributeType, KeySchema, Table } from "../tables/table.ts";

export interface ItemLocation {
  readonly table: string;
  readonly key: string;
  readonly sort?: string;
}

/** Unlike other invalid keys, an empty key rejects a transaction instead of canceling it. */
export class EmptyKeyError extends ApiError {
  constructor(message: string) {
    super("ValidationException", message);
  }
}

const mismatch = "The provided key element does not match the schema";

/** Validates the table and index keys of a complete item, and returns its location. */
export function locateItem(table: Table, item: Document): ItemLocation {
  for (const { AttributeName: name, KeyType } of table.keys) {
    const value = getAttribute(item, name);
    if (value === undefined) throw invalidValue(`Missing the key ${name} in the item`);
    const expected = getDeclaredType(table, name);
    const actual = getValueType(value);
    if (actual !== expected) {
      throw invalidValue(`Type mismatch for key ${name} expected: ${expected} actual: ${actual}`);
    }
    checkKeyValue(name, value, KeyType);
  }
  checkIndexKeys(table, item, "putMessage");
  return encodeLocation(table, item);
}

/** Validates a key, which must contain only the key attributes, and returns its location. */
export function locateKey(table: Table, key: Document): ItemLocation {
  if (Object.keys(key).length !== table.keys.length) throw invalid(mismatch);
  for (const { AttributeName: name, KeyType } of table.keys) {
    const value = getAttribute(key, name);
    if (value === undefined || getValueType(value) !== getDeclaredType(table, name))
      throw invalid(mismatch);
    checkKeyValue(name, value, KeyType);
  }
  return encodeLocation(table, key);
}

function encodeLocation(table: Table, item: Document): ItemLocation {
  const name = getTableKey(table);
  const hash = table.keys[0]!;
  const range = table.keys[1];
  const key = encodeKeyAttribute(getAttribute(item, hash.AttributeName)!);
  if (range === undefined) return { table: name, key };
  return { table: name, key, sort: encodeKeyAttribute(getAttribute(item, range.AttributeName)!) };
}

export function checkKeyValue(
  name: string,
  value: AttributeValue,
  role: KeySchema[number]["KeyType"],
): void {
  if ("N" in value) return;
  const isText = "S" in value;
  const content = isText ? value.S : "B" in value ? value.B : "";
  if (content === "") {
    const typeName = isText ? "string" : "binary";
    throw new EmptyKeyError(
      `One or more parameter values are not valid. The AttributeValue for a key attribute cannot contain an empty ${typeName} value. Key: ${name}`,
    );
  }
  const isHash = role === "HASH";
  const isTooLong = isText
    ? isKeyTooLong(isHash ? "partition" : "sort", content)
    : base64Bytes(content) > (isHash ? 2048 : 1024);
  if (!isTooLong) return;
  throw invalidValue(
    isHash
      ? "Size of hashkey has exceeded the maximum size limit of2048 bytes"
      : "Aggregated size of all range keys has exceeded the size limit of 1024 bytes",
  );
}

/**
 * Validates an item's LSI and GSI keys. An item may omit an index's key attributes, but they must
 * not be empty, too long or of the wrong type.
 */
export function checkIndexKeys(
  table: Table,
  item: Document,
  wording: "putMessage" | "updateMessage",
): void {
  for (const { IndexName, KeySchema } of [...table.globals, ...table.locals]) {
    const listKeys = (role: string) =>
      KeySchema.filter(({ KeyType }) => KeyType === role).map(({ AttributeName: name }) => ({
        name,
        type: getDeclaredType(table, name)!,
      }));
    const keys = { partition: listKeys("HASH"), sort: listKeys("RANGE") };
    const violation = findIndexKeyViolation(IndexName, keys, item);
    if (violation === undefined) continue;
    const message = violation[wording];
    throw violation.kind === "empty" ? new EmptyKeyError(message) : invalid(message);
  }
}

export const getDeclaredType = ({ definitions }: Table, name: string): AttributeType | undefined =>
  definitions.find(({ AttributeName }) => AttributeName === name)?.AttributeType;

export const getValueType = (value: AttributeValue): string => Object.keys(value)[0]!;
