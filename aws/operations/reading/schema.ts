/** The key schema that a query or scan uses: that of the table or of one of its indexes. */

import { entryKey, itemKey } from "../../../sim/parts/items/primary-key.ts";
import type { Document } from "../../../sim/systems/dynamodb/documents/document.ts";
import { encodeKeyAttributes } from "../../../sim/systems/dynamodb/documents/key-text.ts";
import { getAttribute } from "../../../sim/systems/dynamodb/documents/path.ts";
import { invalid } from "../api-error.ts";
import { getDeclaredType, getValueType, locateKey } from "../items/keys.ts";
import type { KeySchema, LocalIndex, Table } from "../tables/table.ts";

export interface ReadSchema {
  readonly table: Table;
  /** The attribute names of the partition key and the sort key. */
  readonly partition: readonly string[];
  readonly sort: readonly string[];
  readonly index?: {
    readonly name: string;
    readonly isGlobal: boolean;
    readonly projection: LocalIndex["Projection"];
  };
}

export function resolveReadSchema(table: Table, index: string | undefined): ReadSchema {
  if (index === undefined) return { table, ...splitKeySchema(table.keys) };
  const local = table.locals.find(({ IndexName }) => IndexName === index);
  const global = table.globals.find(({ IndexName }) => IndexName === index);
  const indexDefinition = local ?? global;
  if (indexDefinition === undefined) {
    throw invalid(`The table does not have the specified index: ${index}`);
  }
  if (global?.pendingOperation?.status === "CREATING") {
    throw invalid(`Cannot read from backfilling global secondary index: ${index}`);
  }
  return {
    table,
    ...splitKeySchema(indexDefinition.KeySchema),
    index: { name: index, isGlobal: local === undefined, projection: indexDefinition.Projection },
  };
}

export function splitKeySchema(keys: KeySchema): Pick<ReadSchema, "partition" | "sort"> {
  const namesOfType = (type: string): string[] =>
    keys.filter(({ KeyType }) => KeyType === type).map(({ AttributeName }) => AttributeName);
  return { partition: namesOfType("HASH"), sort: namesOfType("RANGE") };
}

/**
 * Returns the attributes that identify an entry: the index keys and then the table keys, without
 * duplicates.
 */
const listEntryKeyNames = ({ table, partition, sort }: ReadSchema): readonly string[] => [
  ...new Set([...partition, ...sort, ...table.keys.map(({ AttributeName }) => AttributeName)]),
];

/** Returns the attributes of an index whose projection type is not ALL. */
export const listProjectedNames = (schema: ReadSchema): readonly string[] => [
  ...new Set([...listEntryKeyNames(schema), ...(schema.index?.projection.NonKeyAttributes ?? [])]),
];

/** Returns the `LastEvaluatedKey` of a page that ends with this item. */
export const extractLastEvaluatedKey = (schema: ReadSchema, item: Document): Document =>
  Object.fromEntries(listEntryKeyNames(schema).map((name) => [name, getAttribute(item, name)!]));

const invalidStartKey = "The provided starting key is invalid";

/** Converts an `ExclusiveStartKey` to the Region's internal key. */
export function encodeStartKey(schema: ReadSchema, start: Document): string {
  const { table, partition, sort, index } = schema;
  const names = listEntryKeyNames(schema);
  if (Object.keys(start).length !== names.length) {
    throw invalid(
      index === undefined
        ? `${invalidStartKey}: The provided key element does not match the schema`
        : invalidStartKey,
    );
  }
  for (const name of names) {
    const value = getAttribute(start, name);
    if (value === undefined || getValueType(value) !== getDeclaredType(table, name)) {
      throw invalid(`${invalidStartKey}: The provided key element does not match the schema`);
    }
  }
  const tableKey = table.keys.map(({ AttributeName: name }) => [name, getAttribute(start, name)!]);
  const location = locateKey(table, Object.fromEntries(tableKey));
  const item = itemKey(location.key, location.sort);
  if (index === undefined) return item;
  const encodeKey = (attributes: readonly string[]): string =>
    encodeKeyAttributes(attributes.map((name) => getAttribute(start, name)!));
  return entryKey({
    partition: encodeKey(partition),
    sort: sort.length === 0 ? undefined : encodeKey(sort),
    of: item,
  });
}
