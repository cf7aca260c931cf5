/**
 * Values as a request has them: checked, copied, and brought to one spelling. JSON of another shape than the
 * API's is refused as it is there, at whatever depth.
 */

import { nestingLimit } from "../../../parts/item-size.ts";
import { isBase64 } from "./binary.ts";
import type { AttributeValue, Document } from "./document.ts";
import { spelledNumber } from "./number.ts";
import { setAttribute } from "./path.ts";
import { BareValidationError, SerializationError, ValidationError } from "./validation-error.ts";

const invalid = "One or more parameter values were invalid: ";

export const readValue = (json: unknown): AttributeValue => valueIn(json, 1);

/** An item, a key, or values for expressions. */
export const readDocument = (json: unknown): Document => documentIn(json, 1);

function documentIn(json: unknown, level: number): Document {
  const document: Record<string, AttributeValue> = {};
  for (const [name, value] of Object.entries(mapOf(json))) {
    // As if it had not been given.
    if (value !== null) setAttribute(document, name, valueIn(value, level));
  }
  return document;
}

export function mapOf(json: unknown): object {
  if (typeof json !== "object" || json === null) {
    throw new SerializationError("Unexpected field type");
  }
  if (!Array.isArray(json)) return json;
  throw new SerializationError(
    "Unrecognized collection type java.util.Map<java.lang.String, com.amazonaws.dynamodb.v20120810.AttributeValue>",
  );
}

function valueIn(json: unknown, level: number): AttributeValue {
  if (typeof json !== "object" || json === null) {
    throw new SerializationError("Unexpected value type in payload");
  }
  if (Array.isArray(json)) {
    throw new SerializationError(
      "Unrecognized collection type class com.amazonaws.dynamodb.v20120810.AttributeValue",
    );
  }
  let found: AttributeValue | undefined;
  let count = 0;
  for (const type of Object.keys(json)) {
    const given = (json as Readonly<Record<string, unknown>>)[type];
    const read = Object.hasOwn(readers, type) ? readers[type as Type] : undefined;
    if (read === undefined || given === null || given === undefined) continue;
    found = read(given, level);
    count += 1;
  }
  if (found === undefined) {
    throw new ValidationError(
      "Supplied AttributeValue is empty, must contain exactly one of the supported datatypes",
    );
  }
  if (count === 1) return found;
  throw new ValidationError(
    "Supplied AttributeValue has more than one datatypes set, must contain exactly one of the supported datatypes",
  );
}

type Type = "S" | "N" | "B" | "BOOL" | "NULL" | "SS" | "NS" | "BS" | "L" | "M";

const readers: Readonly<Record<Type, (given: unknown, level: number) => AttributeValue>> = {
  S: (given) => ({ S: textOf(given) }),
  N: (given) => ({ N: numberOf(given) }),
  B: (given) => ({ B: binaryOf(given) }),
  BOOL: (given) => ({ BOOL: truthOf(given) }),
  NULL: (given) => {
    if (truthOf(given)) return { NULL: true };
    throw new BareValidationError(
      `${invalid}Null attribute value types must have the value of true`,
    );
  },
  SS: (given) => {
    const elements = listOf(given).map(textOf);
    if (elements.length === 0) refuse("An string set  may not be empty");
    if (hasTwins(elements)) {
      refuse(`Input collection [${elements.join(", ")}] contains duplicates.`);
    }
    return { SS: elements };
  },
  NS: (given) => {
    const elements = listOf(given).map(numberOf);
    if (elements.length === 0) refuse("An number set  may not be empty");
    if (hasTwins(elements)) throw new ValidationError("Input collection contains duplicates");
    return { NS: elements };
  },
  BS: (given) => {
    const elements = listOf(given).map(binaryOf);
    if (elements.length === 0) refuse("Binary sets should not be empty");
    if (hasTwins(elements)) {
      refuse(`Input collection [${elements.join(", ")}]of type BS contains duplicates.`);
    }
    return { BS: elements };
  },
  L: (given, level) => {
    refuseTooDeep(level);
    return { L: listOf(given).map((element) => valueIn(element, level + 1)) };
  },
  M: (given, level) => {
    refuseTooDeep(level);
    return { M: documentIn(given, level + 1) };
  },
};

function refuse(message: string): never {
  throw new ValidationError(invalid + message);
}

/** Whatever a list or map holds is one level below it. */
function refuseTooDeep(level: number): void {
  if (level < nestingLimit) return;
  throw new BareValidationError(
    "Nesting Levels have exceeded supported limits: Attributes in the item have nested levels beyond supported limit",
  );
}

const hasTwins = (elements: readonly string[]): boolean =>
  new Set(elements).size !== elements.length;

function listOf(given: unknown): readonly unknown[] {
  if (Array.isArray(given)) return given;
  throw new SerializationError(
    typeof given === "object"
      ? "Start of structure or map found where not expected"
      : "Unexpected field type",
  );
}

export function textOf(given: unknown): string {
  if (typeof given === "string") return given;
  throw new SerializationError(whyNoScalar(given, "String"));
}

function whyNoScalar(given: unknown, wanted: string): string {
  if (typeof given === "boolean") {
    return `${given ? "TRUE_VALUE" : "FALSE_VALUE"} cannot be converted to ${wanted}`;
  }
  if (typeof given === "number") {
    const kind = Number.isInteger(given) ? "NUMBER_VALUE" : "DECIMAL_VALUE";
    return `${kind} cannot be converted to ${wanted}`;
  }
  return Array.isArray(given)
    ? `Unrecognized collection type class java.lang.${wanted}`
    : "Start of structure or map found where not expected";
}

function numberOf(given: unknown): string {
  const number = spelledNumber(textOf(given));
  if (number.kind === "number") return number.text;
  throw new ValidationError(number.message);
}

function binaryOf(given: unknown): string {
  if (typeof given !== "string") {
    throw new SerializationError(
      typeof given === "object"
        ? whyNoScalar(given, "String").replace("java.lang.String", "java.nio.ByteBuffer")
        : "only base-64-encoded strings are convertible to bytes",
    );
  }
  if (given.length % 4 !== 0) {
    throw new SerializationError(
      `Base64 encoded length is expected a multiple of 4 bytes but found: ${given.length}`,
    );
  }
  if (isBase64(given) && !hasLooseBits(given)) return given;
  throw new SerializationError("Invalid last non-pad Base64 character dectected");
}

/** Whether the last character says more than its bytes hold: two texts would be one value. */
const hasLooseBits = (base64: string): boolean =>
  base64.endsWith("==")
    ? !/[AQgw]==$/.test(base64)
    : base64.endsWith("=") && !/[AEIMQUYcgkosw048]=$/.test(base64);

const truths: Readonly<Record<string, boolean>> = {
  TRUE: true,
  YES: true,
  "1": true,
  FALSE: false,
  NO: false,
  "0": false,
};

/** Some texts pass for booleans. */
function truthOf(given: unknown): boolean {
  if (typeof given === "boolean") return given;
  if (typeof given !== "string") throw new SerializationError(whyNoScalar(given, "Boolean"));
  const word = given.toUpperCase();
  if (Object.hasOwn(truths, word)) return truths[word]!;
  throw new SerializationError("Unexpected token received from parser");
}
