/**
 * Rejects requests that mix expression parameters with legacy ones, or that have expression
 * attribute names or values but no expression.
 */

import { invalid } from "../api-error.ts";

type Request = Readonly<Record<string, unknown>>;

interface ParameterGroups {
  /** The names of the expression parameters, in the order in which AWS lists them in errors. */
  readonly expressions: readonly string[];
  readonly legacy?: readonly string[];
}

export function checkParameterMix(
  request: object,
  { expressions, legacy = [] }: ParameterGroups,
): void {
  const filterPresent = (names: readonly string[]): readonly string[] =>
    names.filter((name) => (request as Request)[name] !== undefined);
  const used = filterPresent(expressions);
  const usedLegacy = filterPresent(legacy);
  if (used.length > 0 && usedLegacy.length > 0) {
    throw invalid(
      `Can not use both expression and non-expression parameters in the same request: Non-expression parameters: {${usedLegacy.join(", ")}} Expression parameters: {${used.join(", ")}}`,
    );
  }
  const { ExpressionAttributeNames: names, ExpressionAttributeValues: values } = request as Request;
  if (names !== undefined && used.length === 0) {
    throw invalid("ExpressionAttributeNames can only be specified when using expressions");
  }
  if (values === undefined) return;
  const withValues = expressions.filter((name) => name !== "ProjectionExpression");
  if (filterPresent(withValues).length > 0) return;
  const verb = withValues.length > 1 ? "are" : "is";
  throw invalid(
    `ExpressionAttributeValues can only be specified when using expressions: ${withValues.join(" and ")} ${verb} null`,
  );
}
