/**
 * Validates, copies and normalizes the attribute values of a request. Malformed JSON at any depth
 * is rejected with the same error as in the API.
 */

import { nestingLimit } from "../../../parts/items/item-size.ts";
import { utf8Length } from "../../../parts/items/utf8.ts";
import { isBase64 } from "./binary.ts";
import type { AttributeValue, Document } from "./document.ts";
import { normalizeNumber } from "./number.ts";
import { setAttribute } from "./path.ts";
import { BareValidationError, SerializationError, ValidationError } from "./validation-error.ts";
import type { ValueType } from "./value-comparison.ts";

const invalidPrefix = "One or more parameter values were invalid: ";

export const readValue = (json: unknown): AttributeValue => readNestedValue(json, 1);

/** Reads an item, a key or a map of expression attribute values. */
export const readDocument = (json: unknown): Document => readNestedDocument(json, 1);

function readNestedDocument(json: unknown, level: number): Document {
  const document: Record<string, AttributeValue> = {};
  for (const [name, value] of Object.entries(requireJsonMap(json))) {
    checkAttributeName(name);
    // A null attribute is treated as absent.
    if (value !== null) setAttribute(document, name, readNestedValue(value, level));
  }
  return document;
}

const nameLimitBytes = 65_536;

/** An attribute name, including a key of a nested map, has from 1 to 65,535 bytes. */
export function checkAttributeName(name: string): void {
  if (name === "") rejectInvalid("Empty attribute name");
  // One UTF-16 code unit takes at most three bytes in UTF-8.
  if (name.length * 3 < nameLimitBytes || utf8Length(name) < nameLimitBytes) return;
  throw new ValidationError(
    `Attribute name is too large, must be less than ${nameLimitBytes} bytes`,
  );
}

export function requireJsonMap(json: unknown): object {
  if (typeof json !== "object" || json === null) {
    throw new SerializationError("Unexpected field type");
  }
  if (!Array.isArray(json)) return json;
  throw new SerializationError(
    "Unrecognized collection type java.util.Map<java.lang.String, com.amazonaws.dynamodb.v20120810.AttributeValue>",
  );
}

function readNestedValue(json: unknown, level: number): AttributeValue {
  if (typeof json !== "object" || json === null) {
    throw new SerializationError("Unexpected value type in payload");
  }
  if (Array.isArray(json)) {
    throw new SerializationError(
      "Unrecognized collection type class com.amazonaws.dynamodb.v20120810.AttributeValue",
    );
  }
  let parsed: AttributeValue | undefined;
  let typeCount = 0;
  for (const type of Object.keys(json)) {
    const raw = (json as Readonly<Record<string, unknown>>)[type];
    const read = Object.hasOwn(readers, type) ? readers[type as ValueType] : undefined;
    if (read === undefined || raw === null || raw === undefined) continue;
    parsed = read(raw, level);
    typeCount += 1;
  }
  if (parsed === undefined) {
    throw new ValidationError(
      "Supplied AttributeValue is empty, must contain exactly one of the supported datatypes",
    );
  }
  if (typeCount === 1) return parsed;
  throw new ValidationError(
    "Supplied AttributeValue has more than one datatypes set, must contain exactly one of the supported datatypes",
  );
}

const readers: Readonly<Record<ValueType, (raw: unknown, level: number) => AttributeValue>> = {
  S: (raw) => ({ S: requireJsonString(raw) }),
  N: (raw) => ({ N: readNumber(raw) }),
  B: (raw) => ({ B: readBinary(raw) }),
  BOOL: (raw) => ({ BOOL: readBoolean(raw) }),
  NULL: (raw) => {
    if (readBoolean(raw)) return { NULL: true };
    throw new BareValidationError(
      `${invalidPrefix}Null attribute value types must have the value of true`,
    );
  },
  SS: (raw) => {
    const elements = requireJsonList(raw).map(requireJsonString);
    if (elements.length === 0) rejectInvalid("An string set  may not be empty");
    if (hasDuplicates(elements)) {
      rejectInvalid(`Input collection [${elements.join(", ")}] contains duplicates.`);
    }
    return { SS: elements };
  },
  NS: (raw) => {
    const elements = requireJsonList(raw).map(readNumber);
    if (elements.length === 0) rejectInvalid("An number set  may not be empty");
    if (hasDuplicates(elements)) throw new ValidationError("Input collection contains duplicates");
    return { NS: elements };
  },
  BS: (raw) => {
    const elements = requireJsonList(raw).map(readBinary);
    if (elements.length === 0) rejectInvalid("Binary sets should not be empty");
    if (hasDuplicates(elements)) {
      rejectInvalid(`Input collection [${elements.join(", ")}]of type BS contains duplicates.`);
    }
    return { BS: elements };
  },
  L: (raw, level) => {
    checkNestingDepth(level);
    return { L: requireJsonList(raw).map((element) => readNestedValue(element, level + 1)) };
  },
  M: (raw, level) => {
    checkNestingDepth(level);
    return { M: readNestedDocument(raw, level + 1) };
  },
};

function rejectInvalid(message: string): never {
  throw new ValidationError(invalidPrefix + message);
}

/** The contents of a list or map are one level deeper than the container. */
function checkNestingDepth(level: number): void {
  if (level < nestingLimit) return;
  throw new BareValidationError(
    "Nesting Levels have exceeded supported limits: Attributes in the item have nested levels beyond supported limit",
  );
}

const hasDuplicates = (elements: readonly string[]): boolean =>
  new Set(elements).size !== elements.length;

function requireJsonList(raw: unknown): readonly unknown[] {
  if (Array.isArray(raw)) return raw;
  throw new SerializationError(
    typeof raw === "object"
      ? "Start of structure or map found where not expected"
      : "Unexpected field type",
  );
}

export function requireJsonString(raw: unknown): string {
  if (typeof raw === "string") return raw;
  throw new SerializationError(describeScalarMismatch(raw, "String"));
}

function describeScalarMismatch(raw: unknown, expectedType: string): string {
  if (typeof raw === "boolean") {
    return `${raw ? "TRUE_VALUE" : "FALSE_VALUE"} cannot be converted to ${expectedType}`;
  }
  if (typeof raw === "number") {
    const kind = Number.isInteger(raw) ? "NUMBER_VALUE" : "DECIMAL_VALUE";
    return `${kind} cannot be converted to ${expectedType}`;
  }
  return Array.isArray(raw)
    ? `Unrecognized collection type class java.lang.${expectedType}`
    : "Start of structure or map found where not expected";
}

function readNumber(raw: unknown): string {
  const number = normalizeNumber(requireJsonString(raw));
  if (number.kind === "number") return number.text;
  throw new ValidationError(number.message);
}

function readBinary(raw: unknown): string {
  if (typeof raw !== "string") {
    throw new SerializationError(
      typeof raw === "object"
        ? describeScalarMismatch(raw, "String").replace("java.lang.String", "java.nio.ByteBuffer")
        : "only base-64-encoded strings are convertible to bytes",
    );
  }
  if (raw.length % 4 !== 0) {
    throw new SerializationError(
      `Base64 encoded length is expected a multiple of 4 bytes but found: ${raw.length}`,
    );
  }
  if (isBase64(raw) && !hasNonzeroPaddingBits(raw)) return raw;
  throw new SerializationError("Invalid last non-pad Base64 character dectected");
}

/** True if the padding bits are nonzero, which would give one value two encodings. */
const hasNonzeroPaddingBits = (base64: string): boolean =>
  base64.endsWith("==")
    ? !/[AQgw]==$/.test(base64)
    : base64.endsWith("=") && !/[AEIMQUYcgkosw048]=$/.test(base64);

const booleanWords: Readonly<Record<string, boolean>> = {
  TRUE: true,
  YES: true,
  "1": true,
  FALSE: false,
  NO: false,
  "0": false,
};

/** The API accepts some strings as booleans. */
function readBoolean(raw: unknown): boolean {
  if (typeof raw === "boolean") return raw;
  if (typeof raw !== "string") throw new SerializationError(describeScalarMismatch(raw, "Boolean"));
  const word = raw.toUpperCase();
  if (Object.hasOwn(booleanWords, word)) return booleanWords[word]!;
  throw new SerializationError("Unexpected token received from parser");
}
