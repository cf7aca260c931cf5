/**
 * Validates a request against the constraints of its shape, such as required members, lengths and
 * patterns, and reports violations in DynamoDB's wording.
 */

import { invalid } from "../api-error.ts";
import { isTableArn } from "../table-arn.ts";
import { formatLikeJava, lowerFirst } from "./java-text.ts";
import type { AnyShape, Limits, Members } from "./shape.ts";

/** A parsed request or one of its structures. */
type Json = Readonly<Record<string, unknown>>;

const maxViolations = 10;

export function validateConstraints(shape: Members, request: Json): void {
  for (const { name, shape: member } of shape.memberEntries) {
    if (member.presence !== "required-by-name" || request[name] !== undefined) continue;
    throw invalid(`The parameter '${name}' is required but was not present in the request`);
  }
  const violations: string[] = [];
  // An invalid table name is reported on its own.
  const { TableName } = shape.members;
  if (TableName !== undefined)
    check(TableName, request.TableName, "TableName", rootPath, violations);
  if (violations.length === 0) checkMembers(shape, request, rootPath, violations);
  if (violations.length === 0) return;
  const count = `${violations.length} validation error${violations.length === 1 ? "" : "s"} detected: `;
  throw invalid(count + violations.join("; "));
}

/** The path of a member, both in Java's naming and as it was sent. */
interface Path {
  readonly java: string;
  readonly sent: string;
}

const rootPath: Path = { java: "", sent: "" };

const childPath = ({ java, sent }: Path, name: string, key?: string | number): Path => {
  const suffix = key === undefined ? "." : `.${key}.`;
  return { java: java + lowerFirst(name) + suffix, sent: sent + name + suffix };
};

function checkMembers(
  { memberEntries }: Members,
  value: Json,
  parent: Path,
  violations: string[],
): void {
  for (const { name, shape } of memberEntries) {
    const sent = value[name];
    // Skip absent optional members, which are the majority in most requests.
    if (sent !== undefined || shape.presence === "required")
      check(shape, sent, name, parent, violations);
  }
}

function check(
  shape: AnyShape,
  value: unknown,
  name: string,
  parent: Path,
  violations: string[],
): void {
  if (violations.length >= maxViolations) return;
  const report = (constraint: string): void => {
    if (violations.length >= maxViolations) return;
    const valueText = value === undefined ? "null" : `'${formatLikeJava(shape, value)}'`;
    // For `isTerse` constraints, DynamoDB omits the value and uses the member's name as it was
    // sent.
    const where =
      shape.limits?.isTerse === true
        ? `at '${parent.sent}${name}'`
        : `${valueText} at '${parent.java}${lowerFirst(name)}'`;
    violations.push(`Value ${where} failed to satisfy constraint: ${constraint}`);
  };
  if (value === undefined) {
    if (shape.presence === "required") report("Member must not be null");
    return;
  }
  for (const constraint of listViolations(shape.limits, value)) report(constraint);
  switch (shape.kind) {
    case "members":
      return checkMembers(shape, value as Json, childPath(parent, name), violations);
    case "list":
      for (const [index, element] of (value as readonly unknown[]).entries()) {
        if (violations.length >= maxViolations) return;
        check(shape.element, element, "member", childPath(parent, name, index + 1), violations);
      }
      return;
    case "map": {
      for (const [key, element] of Object.entries(value as Json)) {
        if (violations.length >= maxViolations) return;
        const [keyViolation, valueViolation] = [
          describeIfViolated(shape.keys, key),
          describeIfViolated(shape.lengths, element),
        ];
        if (keyViolation !== undefined)
          report(`Map keys must satisfy constraint: [${keyViolation}]`);
        if (valueViolation !== undefined)
          report(`Map value must satisfy constraint: [${valueViolation}]`);
        check(shape.value, element, "member", childPath(parent, name, key), violations);
      }
    }
  }
}

/** If any constraint is violated, lists all of them, as AWS does for map keys and values. */
function describeIfViolated(limits: Limits | undefined, value: unknown): string | undefined {
  if (limits === undefined || listViolations(limits, value).length === 0) return undefined;
  const { min, max, pattern } = limits;
  return [
    ...(max === undefined ? [] : [`Member must have length less than or equal to ${max}`]),
    ...(min === undefined ? [] : [`Member must have length greater than or equal to ${min}`]),
    ...(pattern === undefined
      ? []
      : [`Member must satisfy regular expression pattern: ${pattern}`]),
  ].join(", ");
}

function listViolations(limits: Limits | undefined, value: unknown): readonly string[] {
  if (limits === undefined || (limits.acceptsTableArn && isTableArn(value))) return [];
  const violations: string[] = [];
  const { min = Number.NEGATIVE_INFINITY, max = Number.POSITIVE_INFINITY } = limits;
  const size = typeof value === "number" ? value : getLength(value);
  const quantity = typeof value === "number" ? "value" : "length";
  if (limits.values !== undefined && !limits.values.includes(value as string)) {
    violations.push(`Member must satisfy enum value set: [${limits.values.join(", ")}]`);
  }
  if (
    limits.pattern !== undefined &&
    size >= min &&
    !compilePattern(limits.pattern).test(String(value))
  ) {
    violations.push(`Member must satisfy regular expression pattern: ${limits.pattern}`);
  }
  if (size < min) violations.push(`Member must have ${quantity} greater than or equal to ${min}`);
  if (size > max) violations.push(`Member must have ${quantity} less than or equal to ${max}`);
  return violations;
}

const getLength = (value: unknown): number =>
  typeof value === "string" || Array.isArray(value)
    ? value.length
    : Object.keys(value as object).length;

const patterns = new Map<string, RegExp>();

function compilePattern(pattern: string): RegExp {
  const compiled = patterns.get(pattern) ?? new RegExp(`^(?:${pattern})$`);
  patterns.set(pattern, compiled);
  return compiled;
}
