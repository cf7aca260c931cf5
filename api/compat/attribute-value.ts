/**
 * Attribute values: DynamoDB's ten types as plain data, named as in its wire format. Numbers are
 * decimal text of up to 38 digits, more than a number of ours holds; binary is base64.
 */

import { assertNever } from "../../sim/kernel/assert.ts";
import { canonicalNumber, decimalOf } from "../../sim/parts/decimal.ts";
import { itemSizeLimit, keyLimits, nestingLimit, numberSize } from "../../sim/parts/item-size.ts";
import { utf8Length } from "../../sim/parts/utf8.ts";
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

/** Attributes by name; their order means nothing. */
export interface Item {
  readonly [name: string]: AttributeValue;
}

/** Why the text is no DynamoDB number (developer guide, ServiceQuotas); undefined: it is one. */
export function whyRefuseNumber(text: string): string | undefined {
  const decimal = decimalOf(text);
  if (decimal === undefined) return `"${text}" is not a number`;
  const { digits, exponent } = decimal;
  if (digits.length > 38) return `a number has at most 38 significant digits, not ${digits.length}`;
  if (digits !== "" && exponent > 126) return `${text} is beyond 9.99E+125 in magnitude`;
  if (digits !== "" && exponent < -129) return `${text} is below 1E-130 in magnitude`;
  return undefined;
}

/** Bytes of names and values: what capacity and the limit of 400 KB count. */
export function itemSize(item: Item): number {
  let bytes = 0;
  for (const [name, value] of Object.entries(item)) bytes += utf8Length(name) + valueSize(value);
  return bytes;
}

/** Bytes of a value, without its name. */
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

/** Why the item cannot be stored; undefined: it can. Says nothing of its keys. */
export function whyRefuseItem(item: Item): string | undefined {
  for (const [name, value] of Object.entries(item)) {
    const why = whyRefuseValue(value, 1);
    if (why !== undefined) return `attribute "${name}": ${why}`;
  }
  const size = itemSize(item);
  if (size <= itemSizeLimit) return undefined;
  return `an item has at most ${itemSizeLimit} bytes, names and values, not ${size}`;
}

/** Why the value cannot be a key; undefined: it can. Only S, N and B can. */
export function whyRefuseKey(
  value: AttributeValue,
  role: "partition" | "sort",
): string | undefined {
  const { kind } = value;
  if (kind !== "S" && kind !== "N" && kind !== "B")
    return `a ${role} key is S, N or B, not ${kind}`;
  const why = whyRefuseValue(value, 1);
  if (why !== undefined || kind === "N") return why;
  const size = valueSize(value);
  if (size > 0 && size <= keyLimits[role]) return undefined;
  return `a ${role} key has 1 to ${keyLimits[role]} bytes, not ${size}`;
}

function whyRefuseValue(value: AttributeValue, level: number): string | undefined {
  if (level > nestingLimit) return `values nest at most ${nestingLimit} levels deep`;
  switch (value.kind) {
    case "N":
      return whyRefuseNumber(value.value);
    case "B":
      return whyRefuseBinary(value.value);
    case "SS":
      return whyRefuseSet(
        value.values,
        () => undefined,
        (text) => text,
      );
    case "NS":
      return whyRefuseSet(value.values, whyRefuseNumber, canonicalNumber);
    case "BS":
      return whyRefuseSet(value.values, whyRefuseBinary, (text) => text);
    case "L":
    case "M":
      return first(Object.values(value.values), (inner) => whyRefuseValue(inner, level + 1));
    default:
      return undefined;
  }
}

const whyRefuseBinary = (text: string): string | undefined =>
  isBase64(text) ? undefined : `"${text}" is not base64`;

function whyRefuseSet(
  values: readonly string[],
  whyRefuse: (element: string) => string | undefined,
  canonical: (element: string) => string,
): string | undefined {
  if (values.length === 0) return "a set is never empty";
  const why = first(values, whyRefuse);
  if (why !== undefined || new Set(values.map(canonical)).size === values.length) return why;
  return "a set holds each element once";
}

function first<Value, Found>(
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
