/**
 * DynamoDB's ten attribute types as plain data, named as in the wire format. Numbers are decimal
 * strings because their 38 digits exceed the precision of a double. Binary values are base64.
 */

import { assertNever } from "../../sim/kernel/assert.ts";
import { canonicalNumber, parseDecimal } from "../../sim/parts/items/decimal.ts";
import {
  itemSizeLimit,
  keyLimits,
  nestingLimit,
  numberSize,
} from "../../sim/parts/items/item-size.ts";
import { utf8Length } from "../../sim/parts/items/utf8.ts";
import { base64Bytes, isBase64 } from "../../sim/systems/dynamodb/documents/binary.ts";

export type AttributeValue =
  | { readonly kind: "S"; readonly value: string }
  | { readonly kind: "N"; readonly value: string }
  | { readonly kind: "B"; readonly value: string }
  | { readonly kind: "BOOL"; readonly value: boolean }
  | { readonly kind: "NULL" }
  | { readonly kind: "SS" | "NS" | "BS"; readonly values: readonly string[] }
  | { readonly kind: "L"; readonly values: readonly AttributeValue[] }
  | { readonly kind: "M"; readonly values: Item };

/** Attributes by name. Their order is not significant. */
export interface Item {
  readonly [name: string]: AttributeValue;
}

/**
 * Returns the reason that the text is not a valid DynamoDB number (developer guide, ServiceQuotas),
 * or undefined if it is valid.
 */
export function findNumberError(text: string): string | undefined {
  const decimal = parseDecimal(text);
  if (decimal === undefined) return `"${text}" is not a number`;
  const { digits, exponent } = decimal;
  if (digits.length > 38)
    return `a number can have at most 38 significant digits, got ${digits.length}`;
  // Empty `digits` means zero, which has no magnitude limit.
  if (digits !== "" && exponent > 126) return `${text} exceeds the maximum magnitude of 9.99E+125`;
  if (digits !== "" && exponent < -129) return `${text} is below the minimum magnitude of 1E-130`;
  return undefined;
}

/**
 * Returns the total bytes of attribute names and values, as used for capacity units and the 400 KB
 * limit.
 */
export function itemSize(item: Item): number {
  let bytes = 0;
  for (const [name, value] of Object.entries(item)) bytes += utf8Length(name) + valueSize(value);
  return bytes;
}

/**
 * Returns the size of a value in bytes, excluding its attribute name. A list or map has an overhead
 * of 3 bytes, plus 1 byte per element.
 */
export function valueSize(value: AttributeValue): number {
  switch (value.kind) {
    case "S":
      return utf8Length(value.value);
    case "N":
      return numberSize(value.value);
    case "B":
      return base64Bytes(value.value);
    case "BOOL":
    case "NULL":
      return 1;
    case "SS":
      return sum(value.values, utf8Length);
    case "NS":
      return sum(value.values, numberSize);
    case "BS":
      return sum(value.values, base64Bytes);
    case "L":
      return 3 + sum(value.values, (element) => 1 + valueSize(element));
    case "M":
      return 3 + Object.keys(value.values).length + itemSize(value.values);
    default:
      return assertNever(value);
  }
}

/**
 * Returns the reason that the item cannot be stored, or undefined if it is valid. Key attributes
 * are checked separately.
 */
export function findItemError(item: Item): string | undefined {
  for (const [name, value] of Object.entries(item)) {
    const error = findValueError(value, 1);
    if (error !== undefined) return `attribute "${name}": ${error}`;
  }
  const size = itemSize(item);
  if (size <= itemSizeLimit) return undefined;
  return `an item can be at most ${itemSizeLimit} bytes, including attribute names, got ${size}`;
}

/**
 * Returns the reason that the value cannot be a key, or undefined if it can. Only types S, N and B
 * are allowed.
 */
export function findKeyError(
  value: AttributeValue,
  role: "partition" | "sort",
): string | undefined {
  const { kind } = value;
  if (kind !== "S" && kind !== "N" && kind !== "B")
    return `a ${role} key must be of type S, N or B, got ${kind}`;
  const error = findValueError(value, 1);
  if (error !== undefined || kind === "N") return error;
  const size = valueSize(value);
  if (size > 0 && size <= keyLimits[role]) return undefined;
  return `a ${role} key must be 1 to ${keyLimits[role]} bytes, got ${size}`;
}

function findValueError(value: AttributeValue, level: number): string | undefined {
  if (level > nestingLimit) return `values can be nested at most ${nestingLimit} levels deep`;
  switch (value.kind) {
    case "N":
      return findNumberError(value.value);
    case "B":
      return findBinaryError(value.value);
    case "SS":
      return findSetError(value.values);
    case "NS":
      return findSetError(value.values, findNumberError, canonicalNumber);
    case "BS":
      return findSetError(value.values, findBinaryError);
    case "L":
    case "M":
      return findFirstDefined(Object.values(value.values), (inner) =>
        findValueError(inner, level + 1),
      );
    default:
      return undefined;
  }
}

const findBinaryError = (text: string): string | undefined =>
  isBase64(text) ? undefined : `"${text}" is not base64`;

function findSetError(
  values: readonly string[],
  findElementError: (element: string) => string | undefined = () => undefined,
  canonical: (element: string) => string = (element) => element,
): string | undefined {
  if (values.length === 0) return "a set is never empty";
  const error = findFirstDefined(values, findElementError);
  if (error !== undefined || new Set(values.map(canonical)).size === values.length) return error;
  return "a set cannot contain duplicates";
}

function findFirstDefined<Value, Found>(
  values: readonly Value[],
  find: (value: Value) => Found | undefined,
): Found | undefined {
  for (const value of values) {
    const found = find(value);
    if (found !== undefined) return found;
  }
  return undefined;
}

const sum = <Value>(values: readonly Value[], size: (value: Value) => number): number =>
  values.reduce((total, value) => total + size(value), 0);
