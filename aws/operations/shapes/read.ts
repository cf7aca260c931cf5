/**
 * Parses a request's JSON against its schema. As in AWS, a value of the wrong type causes a
 * SerializationException. Unknown members and nulls are omitted.
 */

import { ApiError } from "../api-error.ts";
import { deferItem, deferValue } from "./deferred-value.ts";
import type { AnyShape, Members } from "./shape.ts";

type Json = Readonly<Record<string, unknown>>;

export function readRequest(shape: Members, json: unknown): Json {
  return read(shape, json) as Json;
}

function read(shape: AnyShape, json: unknown): unknown {
  switch (shape.kind) {
    case "string":
      return typeof json === "string" ? json : throwTypeError(json, "String");
    case "boolean":
      return typeof json === "boolean" ? json : parseBoolean(json);
    case "integer":
      return typeof json === "number" ? Math.floor(json) : throwTypeError(json, "Integer");
    case "list":
      if (!Array.isArray(json)) throw collectionTypeError(json);
      return json.filter(isPresent).map((element) => read(shape.element, element));
    case "map":
      return readMap(shape.value, json);
    case "members":
      return readMembers(shape, json);
    case "value":
      return deferValue(json);
    case "item":
      return deferItem(json);
  }
}

function readMembers({ memberEntries, name }: Members, json: unknown): Json {
  if (!isRecord(json))
    throw collectionTypeError(json, `class com.amazonaws.dynamodb.v20120810.${name}`);
  const parsed: Record<string, unknown> = {};
  for (const { name: member, shape } of memberEntries) {
    if (!Object.hasOwn(json, member)) continue;
    const memberValue = json[member];
    if (isPresent(memberValue)) parsed[member] = read(shape, memberValue);
  }
  return parsed;
}

/**
 * Parses each value of a map. The result is built with `Object.fromEntries` instead of assignment,
 * because the keys come from the caller and may include "__proto__".
 */
function readMap(valueShape: AnyShape, json: unknown): Json {
  if (!isRecord(json)) throw collectionTypeError(json, "java.util.Map");
  const entries = Object.entries(json);
  return Object.fromEntries(
    entries
      .filter(([, element]) => isPresent(element))
      .map(([name, element]) => [name, read(valueShape, element)]),
  );
}

const booleanStrings = new Map([
  ["TRUE", true],
  ["1", true],
  ["YES", true],
  ["FALSE", false],
  ["0", false],
  ["NO", false],
]);

/** AWS accepts certain strings as Booleans. */
function parseBoolean(json: unknown): boolean {
  if (typeof json !== "string") return throwTypeError(json, "Boolean");
  const parsed = booleanStrings.get(json.toUpperCase());
  if (parsed === undefined) throw serializationError("Unexpected token received from parser");
  return parsed;
}

function throwTypeError(json: unknown, expectedType: string): never {
  if (Array.isArray(json)) {
    throw serializationError(`Unrecognized collection type class java.lang.${expectedType}`);
  }
  if (typeof json === "object")
    throw serializationError("Start of structure or map found where not expected");
  throw serializationError(`${getTokenName(json)} cannot be converted to ${expectedType}`);
}

function getTokenName(json: unknown): string {
  if (typeof json === "string") return "STRING_VALUE";
  if (typeof json === "boolean") return json ? "TRUE_VALUE" : "FALSE_VALUE";
  return Number.isInteger(json) ? "NUMBER_VALUE" : "DECIMAL_VALUE";
}

/** Returns the error for a value that should have been a list, a map or a structure. */
function collectionTypeError(json: unknown, collection = ""): ApiError {
  if (Array.isArray(json)) return serializationError(`Unrecognized collection type ${collection}`);
  if (typeof json === "object")
    return serializationError("Start of structure or map found where not expected");
  return serializationError("Unexpected field type");
}

export const serializationError = (message: string): ApiError =>
  new ApiError("SerializationException", message);

const isPresent = (json: unknown): boolean => json !== null && json !== undefined;

const isRecord = (json: unknown): json is Json =>
  typeof json === "object" && json !== null && !Array.isArray(json);
