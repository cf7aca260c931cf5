/** Validates a table's key schema, attribute definitions and secondary indexes. */

import { type ApiError, invalid, invalidValue, limitExceeded } from "../api-error.ts";
import type { Accepts } from "../leniency.ts";
import type { GlobalIndexDefinition, KeySchema, LocalIndex, Table } from "./table.ts";

type Definitions = Table["definitions"];

interface Indexes {
  readonly lsis?: readonly LocalIndex[] | undefined;
  readonly gsis?: readonly GlobalIndexDefinition[] | undefined;
}

const maxLsis = 5;
const maxGsis = 20;
const maxProjectedAttributes = 100;
/** The maximum number of attributes in a GSI's partition key, and in its sort key. */
const maxKeyAttributes = 4;

export function checkKeys(
  keys: KeySchema,
  definitions: Definitions,
  indexes: Indexes,
  accepts: Accepts,
): void {
  const { lsis, gsis } = indexes;
  if (keys.length > definitions.length) {
    throw invalid("Invalid KeySchema: Some index key attribute have no definition");
  }
  checkSchema(keys, definitions);
  checkDistinctDefinitions(definitions);
  const names = new Set<string>();
  if (lsis !== undefined) checkLsis(lsis, keys, definitions, names);
  if (gsis !== undefined) checkGsis(gsis, definitions, names);
  const projected = [...(lsis ?? []), ...(gsis ?? [])].flatMap(
    ({ Projection }) => Projection.NonKeyAttributes ?? [],
  );
  if (projected.length > maxProjectedAttributes) {
    throw invalidValue(
      `Number of projected attributes in all indexes exceeds limit of ${maxProjectedAttributes}, number of projected attributes: ${projected.length}`,
    );
  }
  const used = new Set(
    [keys, ...[...(lsis ?? []), ...(gsis ?? [])].map(({ KeySchema }) => KeySchema)].flatMap(
      listAttributeNames,
    ),
  );
  if (definitions.every(({ AttributeName }) => used.has(AttributeName))) return;
  const hasNoIndexes = lsis === undefined && gsis === undefined;
  // DynamoDB Local also rejects an unused definition in a table without indexes.
  if (!hasNoIndexes && accepts("unusedDefinition")) return;
  throw invalidValue(
    hasNoIndexes
      ? "Number of attributes in KeySchema does not exactly match number of attributes defined in AttributeDefinitions"
      : `Some AttributeDefinitions are not used. AttributeDefinitions: [${listAttributeNames(definitions).join(", ")}], keys used: [${[...used].join(", ")}]`,
  );
}

/** Applies only to a new index, because a request cannot change an existing projection. */
export function checkDistinctProjection({ Projection }: LocalIndex): void {
  const names = Projection.NonKeyAttributes ?? [];
  const duplicate = names.find((name, index) => names.indexOf(name) !== index);
  if (duplicate === undefined) return;
  throw invalidValue(`Duplicate attribute in NonKeyAttributes: ${duplicate}`);
}

export function checkDistinctDefinitions(definitions: Definitions): void {
  const names = listAttributeNames(definitions);
  const duplicate = names.find((name, index) => names.indexOf(name) !== index);
  if (duplicate !== undefined) throw invalidValue(`Duplicate AttributeName: ${duplicate}`);
}

export function dropUnusedDefinitions(table: Table): Table {
  const { definitions, keys, locals: lsis, globals: gsis } = table;
  const schemas = [keys, ...[...lsis, ...gsis].map(({ KeySchema }) => KeySchema)];
  const used = new Set(schemas.flatMap(listAttributeNames));
  return {
    ...table,
    definitions: definitions.filter(({ AttributeName }) => used.has(AttributeName)),
  };
}

function checkLsis(
  lsis: readonly LocalIndex[],
  keys: KeySchema,
  definitions: Definitions,
  names: Set<string>,
): void {
  if (lsis.length === 0) throw invalidValue("List of LocalSecondaryIndexes is empty");
  if (keys.length !== 2) {
    throw invalidValue(
      "Table KeySchema does not have a range key, which is required when specifying a LocalSecondaryIndex",
    );
  }
  for (const { IndexName, KeySchema, Projection } of lsis) {
    checkSchema(KeySchema, definitions);
    if (KeySchema.length !== 2) {
      throw invalidValue(`Index KeySchema does not have a range key for index: ${IndexName}`);
    }
    const [indexHashKey, tableHashKey] = [KeySchema[0]!.AttributeName, keys[0]!.AttributeName];
    if (indexHashKey !== tableHashKey) {
      throw invalidValue(
        `Index KeySchema does not have the same leading hash key as table KeySchema for index: ${IndexName}. index hash key: ${indexHashKey}, table hash key: ${tableHashKey}`,
      );
    }
    checkProjection(Projection);
    reserveIndexName(IndexName, names);
  }
  if (lsis.length <= maxLsis) return;
  throw invalidValue(`Number of LocalSecondaryIndexes exceeds per-table limit of ${maxLsis}`);
}

function checkGsis(
  gsis: readonly GlobalIndexDefinition[],
  definitions: Definitions,
  names: Set<string>,
): void {
  if (gsis.length === 0) throw invalidValue("List of GlobalSecondaryIndexes is empty");
  for (const { IndexName, KeySchema, Projection } of gsis) {
    checkSchema(KeySchema, definitions, maxKeyAttributes);
    checkProjection(Projection);
    reserveIndexName(IndexName, names);
  }
  if (gsis.length <= maxGsis) return;
  throw invalidValue(`GlobalSecondaryIndex count exceeds the per-table limit of ${maxGsis}`);
}

/**
 * Validates one key schema. The HASH attributes must come before the RANGE attributes.
 *
 * @param maxPerKey the maximum number of attributes of each key type
 */
function checkSchema(keys: KeySchema, definitions: Definitions, maxPerKey = 1): void {
  const [used, defined] = [listAttributeNames(keys), listAttributeNames(definitions)];
  if (used.some((name) => !defined.includes(name))) {
    throw invalidValue(
      `Some index key attributes are not defined in AttributeDefinitions. Keys: [${used.join(", ")}], AttributeDefinitions: [${defined.join(", ")}]`,
    );
  }
  if (new Set(used).size < used.length) {
    throw invalid(
      "Both the Hash Key and the Range Key element in the KeySchema have the same name",
    );
  }
  if (keys[0]!.KeyType !== "HASH") {
    throw invalid("Invalid KeySchema: The first KeySchemaElement is not a HASH key type");
  }
  const firstRangeIndex = keys.findIndex(({ KeyType }) => KeyType === "RANGE");
  const rangeCount = firstRangeIndex === -1 ? 0 : keys.length - firstRangeIndex;
  const isInOrder = keys
    .slice(keys.length - rangeCount)
    .every(({ KeyType }) => KeyType === "RANGE");
  if (isInOrder && rangeCount <= maxPerKey && keys.length - rangeCount <= maxPerKey) return;
  throw invalid("Invalid KeySchema: The second KeySchemaElement is not a RANGE key type");
}

function checkProjection({ ProjectionType, NonKeyAttributes }: LocalIndex["Projection"]): void {
  if (ProjectionType === undefined) throw invalidValue("Unknown ProjectionType: null");
  if (NonKeyAttributes === undefined) {
    if (ProjectionType !== "INCLUDE") return;
    throw invalidValue("ProjectionType is INCLUDE, but NonKeyAttributes is not specified");
  }
  if (ProjectionType === "INCLUDE") return;
  throw invalidValue(`ProjectionType is ${ProjectionType}, but NonKeyAttributes is specified`);
}

function reserveIndexName(name: string, names: Set<string>): void {
  if (names.has(name)) throw invalidValue(`Duplicate index name: ${name}`);
  names.add(name);
}

const listAttributeNames = (elements: readonly { readonly AttributeName: string }[]): string[] =>
  elements.map(({ AttributeName }) => AttributeName);

/** Only one index can be created or deleted at a time. */
export const concurrentIndexChangeError = (): ApiError =>
  limitExceeded(
    "Subscriber limit exceeded: Only 1 online index can be created or deleted simultaneously per table",
  );
