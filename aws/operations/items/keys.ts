/** Where an item lies: its key attributes, held against the table's schema, as the texts that order them. */

import { isTooLongFor } from "../../../sim/parts/item-size.ts";
import { base64Bytes } from "../../../sim/systems/dynamodb/documents/binary.ts";
import type { AttributeValue, Document } from "../../../sim/systems/dynamodb/documents/document.ts";
import { keyText } from "../../../sim/systems/dynamodb/documents/key-text.ts";
import { attributeOf } from "../../../sim/systems/dynamodb/documents/path.ts";
import { invalid, invalidValue } from "../api-error.ts";
import type { AttributeType, KeySchema, Table } from "../tables/table.ts";

export interface Place {
  readonly table: string;
  readonly key: string;
  readonly sort?: string;
}

const mismatch = "The provided key element does not match the schema";

/** Of a whole item. */
export function placeOfItem(table: Table, item: Document): Place {
  for (const { AttributeName: name, KeyType } of table.keys) {
    const value = attributeOf(item, name);
    if (value === undefined) throw invalidValue(`Missing the key ${name} in the item`);
    const [wanted, actual] = [typeIn(table, name), typeOf(value)];
    if (actual !== wanted) {
      throw invalidValue(`Type mismatch for key ${name} expected: ${wanted} actual: ${actual}`);
    }
    checkContent(name, value, KeyType, "One or more parameter values are not valid. ");
  }
  checkIndexKeys(table, item);
  return placeOf(table, item);
}

/** Of a key by itself, which has nothing else in it. */
export function placeOfKey(table: Table, key: Document): Place {
  if (Object.keys(key).length !== table.keys.length) throw invalid(mismatch);
  for (const { AttributeName: name, KeyType } of table.keys) {
    const value = attributeOf(key, name);
    if (value === undefined || typeOf(value) !== typeIn(table, name)) throw invalid(mismatch);
    checkContent(name, value, KeyType, "One or more parameter values were invalid: ");
  }
  return placeOf(table, key);
}

function placeOf({ name, keys }: Table, item: Document): Place {
  const [hash, range] = keys;
  const key = keyText(attributeOf(item, hash!.AttributeName)!);
  if (range === undefined) return { table: name, key };
  return { table: name, key, sort: keyText(attributeOf(item, range.AttributeName)!) };
}

function checkContent(
  name: string,
  value: AttributeValue,
  role: KeySchema[number]["KeyType"],
  beginning: string,
): void {
  if ("N" in value) return;
  const isText = "S" in value;
  const content = isText ? value.S : "B" in value ? value.B : "";
  if (content === "") {
    const what = isText ? "string" : "binary";
    throw invalid(
      `${beginning}The AttributeValue for a key attribute cannot contain an empty ${what} value. Key: ${name}`,
    );
  }
  const isHash = role === "HASH";
  const isTooLong = isText
    ? isTooLongFor(isHash ? "partition" : "sort", content)
    : base64Bytes(content) > (isHash ? 2048 : 1024);
  if (!isTooLong) return;
  throw invalidValue(
    isHash
      ? "Size of hashkey has exceeded the maximum size limit of2048 bytes"
      : "Aggregated size of all range keys has exceeded the size limit of 1024 bytes",
  );
}

/** An item may lack an index's attributes, but not have them with another type, or empty. */
export function checkIndexKeys(table: Table, item: Document): void {
  for (const { IndexName, KeySchema } of [...table.globals, ...table.locals]) {
    for (const { AttributeName: name } of KeySchema) {
      const value = attributeOf(item, name);
      if (value === undefined) continue;
      const [wanted, actual] = [typeIn(table, name), typeOf(value)];
      if (actual !== wanted) {
        throw invalidValue(
          `Type mismatch for Index Key ${name} Expected: ${wanted} Actual: ${actual} IndexName: ${IndexName}`,
        );
      }
      if (("S" in value && value.S === "") || ("B" in value && value.B === "")) {
        const what = actual === "S" ? "string" : "binary";
        throw invalid(
          `One or more parameter values are not valid. A value specified for a secondary index key is not supported. The AttributeValue for a key attribute cannot contain an empty ${what} value. IndexName: ${IndexName}, IndexKey: ${name}`,
        );
      }
    }
  }
}

export const typeIn = ({ definitions }: Table, name: string): AttributeType | undefined =>
  definitions.find(({ AttributeName }) => AttributeName === name)?.AttributeType;

export const typeOf = (value: AttributeValue): string => Object.keys(value)[0]!;
