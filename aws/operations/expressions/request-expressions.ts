/**
 * The expression parameters of a request. They are parsed together, because they share attribute
 * names and values, all of which must be used.
 */

import {
  type Expressions,
  readExpressions,
} from "../../../sim/systems/dynamodb/documents/read-expressions.ts";
import type { DeferredValue } from "../shapes/deferred-value.ts";

interface Request {
  readonly UpdateExpression?: string;
  readonly ConditionExpression?: string;
  readonly KeyConditionExpression?: string;
  readonly FilterExpression?: string;
  readonly ProjectionExpression?: string;
  readonly ExpressionAttributeNames?: Readonly<Record<string, string>>;
  readonly ExpressionAttributeValues?: DeferredValue<unknown>;
}

const noExpressions: Expressions = {
  update: undefined,
  condition: undefined,
  keyCondition: undefined,
  filter: undefined,
  projection: undefined,
};

const parameters = [
  "UpdateExpression",
  "ConditionExpression",
  "KeyConditionExpression",
  "FilterExpression",
  "ProjectionExpression",
] as const;

/** The caller must already have rejected names and values that come without any expression. */
export function parseRequestExpressions(request: Request): Expressions {
  if (parameters.every((name) => request[name] === undefined)) return noExpressions;
  const values = request.ExpressionAttributeValues?.json as Record<string, unknown> | undefined;
  return readExpressions({ ...request, ExpressionAttributeValues: values });
}
