/**
 * Compares attribute values as the API does: types must match, numbers compare by value, and
 * strings and binary values compare by bytes.
 */

import { inKeyOrder } from "../../../parts/items/key-range.ts";
import { encodeOrderedText } from "../../../parts/items/ordered-text.ts";
import { decodeBase64 } from "./binary.ts";
import type { AttributeValue } from "./document.ts";
import { compareNumbers } from "./number.ts";
import { getAttribute } from "./path.ts";

export type ValueType = "S" | "N" | "B" | "BOOL" | "NULL" | "SS" | "NS" | "BS" | "L" | "M";

export function getValueType(value: AttributeValue): ValueType {
  for (const type in value) return type as ValueType;
  throw new TypeError("expected an attribute value with a type, got an empty object");
}

/** Sets and maps are unordered. Numbers and base64 values are already in canonical form. */
export function areEqual(left: AttributeValue, right: AttributeValue): boolean {
  const type = getValueType(left);
  if (!(type in right)) return false;
  switch (type) {
    case "L":
      return areEqualLists(getList(left), getList(right));
    case "M":
      return areEqualMaps(left as MapValue, right as MapValue);
    case "SS":
    case "NS":
    case "BS":
      return areEqualSets(getSetElements(left)!, getSetElements(right)!);
    default:
      return getScalar(left) === getScalar(right);
  }
}

/** Compares two stored items. Reordering a map or set does not change the length of its JSON. */
export const areEqualItemTexts = (left: string, right: string): boolean =>
  left === right ||
  (left.length === right.length && areEqualMaps({ M: JSON.parse(left) }, { M: JSON.parse(right) }));

type MapValue = Extract<AttributeValue, { M: unknown }>;

const getList = (value: AttributeValue): readonly AttributeValue[] => ("L" in value ? value.L : []);

const getScalar = (value: AttributeValue): unknown => Object.values(value)[0];

/** Returns the elements of a set, or undefined if the value is not a set. */
export function getSetElements(value: AttributeValue): readonly string[] | undefined {
  if ("SS" in value) return value.SS;
  if ("NS" in value) return value.NS;
  return "BS" in value ? value.BS : undefined;
}

const areEqualLists = (
  left: readonly AttributeValue[],
  right: readonly AttributeValue[],
): boolean =>
  left.length === right.length && left.every((value, index) => areEqual(value, right[index]!));

function areEqualMaps({ M: left }: MapValue, { M: right }: MapValue): boolean {
  const names = Object.keys(left);
  if (names.length !== Object.keys(right).length) return false;
  return names.every((name) => {
    const other = getAttribute(right, name);
    return other !== undefined && areEqual(left[name]!, other);
  });
}

function areEqualSets(left: readonly string[], right: readonly string[]): boolean {
  if (left.length !== right.length) return false;
  const elements = new Set(left);
  return right.every((element) => elements.has(element));
}

/**
 * Returns a negative number, 0 or a positive number. Returns undefined if the types differ or have
 * no order.
 */
export function compareValues(left: AttributeValue, right: AttributeValue): number | undefined {
  if ("S" in left && "S" in right) {
    return left.S === right.S
      ? 0
      : inKeyOrder(encodeOrderedText(left.S), encodeOrderedText(right.S));
  }
  if ("N" in left && "N" in right) return compareNumbers(left.N, right.N);
  if ("B" in left && "B" in right) return inKeyOrder(decodeBase64(left.B), decodeBase64(right.B));
  return undefined;
}
