/** The expressions of one request, with what it defines for them. */

import type { AttributeValue, Document } from "./document.ts";
import type { Condition, Path, UpdateAction } from "./expression.ts";
import { ExpressionReader } from "./expression-reader.ts";
import { parseCondition } from "./parse-condition.ts";
import { parseUpdate } from "./parse-update.ts";
import { clashOf } from "./paths-apart.ts";
import { mapOf, readValue, textOf } from "./read-value.ts";
import { type Substitutions, substitutions } from "./substitutions.ts";
import { BareValidationError, ValidationError } from "./validation-error.ts";

/** As the request's JSON has them; absent and null are alike. */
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

/** Throws what the API says of the first problem: names and values first, then each expression in turn. */
export function readExpressions(request: ExpressionParameters): Expressions {
  const given = substitutions(
    readNames(request.ExpressionAttributeNames),
    readValues(request.ExpressionAttributeValues),
  );
  const read = <Parsed>(
    parameter: ExpressionParameter,
    parse: (parameter: ExpressionParameter, text: string, given: Substitutions) => Parsed,
  ): Parsed | undefined => {
    const text = request[parameter];
    return typeof text === "string" ? parse(parameter, text, given) : undefined;
  };
  const expressions = {
    update: read("UpdateExpression", (_, text) => parseUpdate(text, given)),
    condition: read("ConditionExpression", parseCondition),
    keyCondition: read("KeyConditionExpression", parseCondition),
    filter: read("FilterExpression", parseCondition),
    projection: read("ProjectionExpression", (_, text) => parseProjection(text, given)),
  };
  refuseUnused("ExpressionAttributeNames", given.names, given.usedNames);
  refuseUnused("ExpressionAttributeValues", given.values, given.usedValues);
  return expressions;
}

export type ExpressionParameter =
  | "UpdateExpression"
  | "ConditionExpression"
  | "KeyConditionExpression"
  | "FilterExpression"
  | "ProjectionExpression";

type Defined = "ExpressionAttributeNames" | "ExpressionAttributeValues";

function readNames(json: unknown): Readonly<Record<string, string>> | undefined {
  if (json === undefined || json === null) return undefined;
  const names: Record<string, string> = {};
  for (const [key, name] of definitions("ExpressionAttributeNames", json, /^#[0-9a-zA-Z_]+$/)) {
    names[key] = textOf(name);
    if (name !== "") continue;
    throw new ValidationError(
      `ExpressionAttributeNames contains invalid value: Empty attribute name for key ${key}`,
    );
  }
  return names;
}

function readValues(json: unknown): Document | undefined {
  if (json === undefined || json === null) return undefined;
  const values: Record<string, AttributeValue> = {};
  for (const [key, value] of definitions("ExpressionAttributeValues", json, /^:[0-9a-zA-Z_]+$/)) {
    values[key] = readValueFor(key, value);
  }
  return values;
}

function readValueFor(key: string, json: unknown): AttributeValue {
  try {
    return readValue(json);
  } catch (error) {
    if (!(error instanceof ValidationError) || error instanceof BareValidationError) throw error;
    throw new ValidationError(
      `ExpressionAttributeValues contains invalid value: ${error.message} for key ${key}`,
    );
  }
}

function definitions(parameter: Defined, json: unknown, key: RegExp): [string, unknown][] {
  const entries = Object.entries(mapOf(json));
  if (entries.length === 0) throw new ValidationError(`${parameter} must not be empty`);
  const wrong = entries.find(([name]) => !key.test(name));
  if (wrong === undefined) return entries;
  throw new ValidationError(`${parameter} contains invalid key: Syntax error; key: "${wrong[0]}"`);
}

function refuseUnused(parameter: Defined, defined: object, used: ReadonlySet<string>): void {
  const unused = Object.keys(defined).filter((key) => !used.has(key));
  if (unused.length === 0) return;
  throw new ValidationError(
    `Value provided in ${parameter} unused in expressions: keys: {${unused.join(", ")}}`,
  );
}

/** `ProjectionExpression`: document paths with commas between them. */

export function parseProjection(text: string, given: Substitutions): Path[] {
  const reader = new ExpressionReader("ProjectionExpression", text, given);
  const paths = [reader.documentPath()];
  while (reader.took(",")) paths.push(reader.documentPath());
  if (!reader.sees("end")) reader.refuseToken();
  reader.refuseFirst("word");
  reader.refuseFirst("path");
  const clash = clashOf(paths);
  if (clash !== undefined) reader.refuse(clash);
  return paths;
}
