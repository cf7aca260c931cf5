/** The keys that a query selects: one partition key and a range of sort keys. */

import { encodeOrderedText } from "../../../sim/parts/items/ordered-text.ts";
import type { SortKeyCondition } from "../../../sim/parts/requests/operation.ts";
import type { AttributeValue } from "../../../sim/systems/dynamodb/documents/document.ts";
import {
  encodeKeyAttribute,
  encodeKeyAttributes,
} from "../../../sim/systems/dynamodb/documents/key-text.ts";
import { compareValues } from "../../../sim/systems/dynamodb/documents/value-comparison.ts";
import { invalid, invalidValue } from "../api-error.ts";
import { checkKeyValue, getDeclaredType, getValueType } from "../items/keys.ts";
import type { KeyCondition } from "./key-conditions.ts";
import type { ReadSchema } from "./schema.ts";

export interface QueryKeyRange {
  readonly key: string;
  readonly wanted: SortKeyCondition;
}

export function computeKeyRange(
  schema: ReadSchema,
  conditions: readonly KeyCondition[],
): QueryKeyRange {
  const { table, partition, sort } = schema;
  const byName = new Map(conditions.map((condition) => [condition.name, condition]));
  const partitionConditions = partition.map((name) => {
    const condition = byName.get(name);
    if (condition === undefined) throw missingKeyError(name);
    return condition;
  });
  const keyNames = [...partition, ...sort];
  const missing = sort.find((name) => !byName.has(name));
  if (conditions.some(({ name }) => !keyNames.includes(name))) {
    throw missing === undefined
      ? invalid("Query key condition not supported")
      : missingKeyError(missing);
  }
  for (const { name, values: operands } of conditions) {
    if (operands.every((value) => getValueType(value) === getDeclaredType(table, name))) continue;
    throw invalidValue("Condition parameter type does not match schema type");
  }
  if (partitionConditions.some(({ operator }) => operator !== "=")) {
    throw invalid("Query key condition not supported");
  }
  for (const { name, values: operands } of partitionConditions)
    checkKeyValue(name, operands[0]!, "HASH");
  const key = encodeKeyAttributes(partitionConditions.map(({ values: [value] }) => value!));
  return { key, wanted: computeSortRange(sort, byName) };
}

const missingKeyError = (name: string): Error =>
  invalid(`Query condition missed key schema element: ${name}`);

/**
 * The attributes of a composite sort key must be specified from left to right, and all but the last
 * must use "=".
 */
function computeSortRange(
  sort: readonly string[],
  byName: ReadonlyMap<string, KeyCondition>,
): SortKeyCondition {
  const specified = sort.map((name) => byName.get(name));
  const count = specified.filter((condition) => condition !== undefined).length;
  const conditions = specified.slice(0, count);
  if (conditions.includes(undefined)) throw missingKeyError(sort[specified.indexOf(undefined)]!);
  const last = conditions.pop();
  if (last === undefined) return { kind: "all" };
  if (last.operator === "between" && (compareValues(last.values[0]!, last.values[1]!) ?? 0) > 0) {
    throw invalid(
      "Invalid KeyConditionExpression: The BETWEEN operator requires upper bound to be greater than or equal to lower bound; lower bound operand: AttributeValue: " +
        `${formatValue(last.values[0]!)}, upper bound operand: AttributeValue: ${formatValue(last.values[1]!)}`,
    );
  }
  if (sort.length === 1) return toSortRange(last);
  if (conditions.some((condition) => condition?.operator !== "=")) {
    throw invalid("Query key condition not supported");
  }
  const precedingValues = conditions.map((condition) => condition!.values[0]!);
  return computeCompositeRange(precedingValues, last, count === sort.length);
}

const formatValue = (value: AttributeValue): string =>
  `{${getValueType(value)}:${Object.values(value)[0]}}`;

const rangeKinds = {
  "=": "equals",
  "<": "before",
  "<=": "at-most",
  ">": "after",
  ">=": "at-least",
} as const;

function toSortRange({ operator, values }: KeyCondition): SortKeyCondition {
  const [first, second] = values.map(encodeKeyAttribute);
  if (operator === "between") return { kind: "between", low: first!, high: second! };
  if (operator === "begins_with") return { kind: "begins-with", prefix: first! };
  return { kind: rangeKinds[operator], value: first! };
}

/** Sorts after any key text, so appending it to a prefix gives the prefix's upper bound. */
const maxChar = "\u{10ffff}";
const separator = "\0";

/**
 * Returns the range for a condition on one attribute of a composite sort key.
 *
 * @param precedingValues the values of the preceding attributes
 * @param isLast whether this is the last attribute, so that the key ends with its text
 */
function computeCompositeRange(
  precedingValues: readonly AttributeValue[],
  { operator, values }: KeyCondition,
  isLast: boolean,
): SortKeyCondition {
  const textWith = (value: AttributeValue): string => encodeComposite([...precedingValues, value]);
  const encoded = textWith(values[0]!);
  const prefixText =
    precedingValues.length === 0 ? "" : `${encodeComposite(precedingValues)}${separator}`;
  const inclusiveEnd = (text: string): string => (isLast ? text : `${text}${separator}${maxChar}`);
  switch (operator) {
    case "=":
      return isLast
        ? { kind: "equals", value: encoded }
        : { kind: "begins-with", prefix: `${encoded}${separator}` };
    case "begins_with":
      return { kind: "begins-with", prefix: encoded };
    case "between":
      return { kind: "between", low: encoded, high: inclusiveEnd(textWith(values[1]!)) };
    case "<=":
      return { kind: "between", low: prefixText, high: inclusiveEnd(encoded) };
    case "<":
      return { kind: "between", low: prefixText, high: justBefore(encoded) };
    case ">=":
      return { kind: "between", low: encoded, high: `${prefixText}${maxChar}` };
    case ">":
      // "\x01" is the first character after the separator, so this skips keys with an equal value.
      return { kind: "between", low: `${encoded}\x01`, high: `${prefixText}${maxChar}` };
  }
}

/** Encodes values as `encodeKeyAttributes` does for a composite key, even if there is only one. */
const encodeComposite = (values: readonly AttributeValue[]): string =>
  values.map((value) => encodeOrderedText(encodeKeyAttribute(value))).join(separator);

/** Returns a string that sorts just before the text, with no possible key in between. */
const justBefore = (text: string): string =>
  `${text.slice(0, -1)}${String.fromCharCode(text.charCodeAt(text.length - 1) - 1)}${maxChar}`;
