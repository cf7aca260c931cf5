/** Parses all expressions of one request, using its expression attribute names and values. */

import type { AttributeValue, Document } from "./document.ts";
import type { Condition, Path, UpdateAction } from "./expression.ts";
import { ExpressionReader } from "./expression-reader.ts";
import { documentSize } from "./item-size.ts";
import { parseCondition } from "./parse-condition.ts";
import { parseUpdate } from "./parse-update.ts";
import { findPathConflict } from "./path-conflicts.ts";
import { checkAttributeName, readValue, requireJsonMap, requireJsonString } from "./read-value.ts";
import { type Substitutions, substitutions } from "./substitutions.ts";
import { BareValidationError, ValidationError } from "./validation-error.ts";

/** The parameters as they appear in the request's JSON. Null is treated as absent. */
export interface ExpressionParameters {
  readonly UpdateExpression?: string | null | undefined;
  readonly ConditionExpression?: string | null | undefined;
  readonly KeyConditionExpression?: string | null | undefined;
  readonly FilterExpression?: string | null | undefined;
  readonly ProjectionExpression?: string | null | undefined;
  readonly ExpressionAttributeNames?: Readonly<Record<string, string>> | null | undefined;
  readonly ExpressionAttributeValues?: Readonly<Record<string, unknown>> | null | undefined;
}

export interface Expressions {
  readonly update: readonly UpdateAction[] | undefined;
  readonly condition: Condition | undefined;
  readonly keyCondition: Condition | undefined;
  readonly filter: Condition | undefined;
  readonly projection: readonly Path[] | undefined;
}

/**
 * Throws the API's error for the first problem. Names and values are checked first, then each
 * expression in turn.
 */
export function readExpressions(request: ExpressionParameters): Expressions {
  const definitions = substitutions(
    readNames(request.ExpressionAttributeNames),
    readValues(request.ExpressionAttributeValues),
  );
  const read = <Parsed>(
    parameter: ExpressionParameter,
    parse: (parameter: ExpressionParameter, text: string, definitions: Substitutions) => Parsed,
  ): Parsed | undefined => {
    const text = request[parameter];
    return typeof text === "string" ? parse(parameter, text, definitions) : undefined;
  };
  const expressions = {
    update: read("UpdateExpression", (_, text) => parseUpdate(text, definitions)),
    condition: read("ConditionExpression", parseCondition),
    keyCondition: read("KeyConditionExpression", parseCondition),
    filter: read("FilterExpression", parseCondition),
    projection: read("ProjectionExpression", (_, text) => parseProjection(text, definitions)),
  };
  rejectUnused("ExpressionAttributeNames", definitions.names, definitions.usedNames);
  rejectUnused("ExpressionAttributeValues", definitions.values, definitions.usedValues);
  return expressions;
}

type ExpressionParameter =
  | "UpdateExpression"
  | "ConditionExpression"
  | "KeyConditionExpression"
  | "FilterExpression"
  | "ProjectionExpression";

/** Limits from the developer guide (constraints, expression parameters). */
const maxPlaceholderBytes = 255;
const maxValuesBytes = 2_097_152;

type DefinitionParameter = "ExpressionAttributeNames" | "ExpressionAttributeValues";

function readNames(json: unknown): Readonly<Record<string, string>> | undefined {
  if (json === undefined || json === null) return undefined;
  const names: Record<string, string> = {};
  for (const [key, name] of readDefinitions("ExpressionAttributeNames", json, /^#[0-9a-zA-Z_]+$/)) {
    names[key] = requireJsonString(name);
    if (name === "") {
      throw new ValidationError(
        `ExpressionAttributeNames contains invalid value: Empty attribute name for key ${key}`,
      );
    }
    checkAttributeName(names[key]);
  }
  return names;
}

function readValues(json: unknown): Document | undefined {
  if (json === undefined || json === null) return undefined;
  const values: Record<string, AttributeValue> = {};
  for (const [key, value] of readDefinitions(
    "ExpressionAttributeValues",
    json,
    /^:[0-9a-zA-Z_]+$/,
  )) {
    values[key] = readPlaceholderValue(key, value);
  }
  if (documentSize(values) <= maxValuesBytes) return values;
  throw new ValidationError("ExpressionAttributeValues exceeds max size");
}

function readPlaceholderValue(key: string, json: unknown): AttributeValue {
  try {
    return readValue(json);
  } catch (error) {
    if (!(error instanceof ValidationError) || error instanceof BareValidationError) throw error;
    throw new ValidationError(
      `ExpressionAttributeValues contains invalid value: ${error.message} for key ${key}`,
    );
  }
}

function readDefinitions(
  parameter: DefinitionParameter,
  json: unknown,
  keyPattern: RegExp,
): [string, unknown][] {
  const entries = Object.entries(requireJsonMap(json));
  if (entries.length === 0) throw new ValidationError(`${parameter} must not be empty`);
  const longKey = entries.find(([name]) => name.length > maxPlaceholderBytes)?.[0];
  if (longKey !== undefined) {
    throw new ValidationError(
      `${parameter} contains invalid key: The expression attribute map contains a key that is too long; size of key: ${longKey.length}`,
    );
  }
  const invalidEntry = entries.find(([name]) => !keyPattern.test(name));
  if (invalidEntry === undefined) return entries;
  throw new ValidationError(
    `${parameter} contains invalid key: Syntax error; key: "${invalidEntry[0]}"`,
  );
}

function rejectUnused(
  parameter: DefinitionParameter,
  defined: object,
  used: ReadonlySet<string>,
): void {
  const unused = Object.keys(defined).filter((key) => !used.has(key));
  if (unused.length === 0) return;
  throw new ValidationError(
    `Value provided in ${parameter} unused in expressions: keys: {${unused.join(", ")}}`,
  );
}

/** Parses a `ProjectionExpression`: a comma-separated list of document paths. */
function parseProjection(text: string, definitions: Substitutions): Path[] {
  const reader = new ExpressionReader("ProjectionExpression", text, definitions);
  const paths = [reader.documentPath()];
  while (reader.took(",")) paths.push(reader.documentPath());
  if (!reader.sees("end")) reader.refuseToken();
  // Throw the errors recorded during parsing: reserved words first, then invalid paths.
  reader.refuseFirst("word");
  reader.refuseFirst("path");
  const conflict = findPathConflict(paths);
  if (conflict !== undefined) reader.refuse(conflict);
  return paths;
}
