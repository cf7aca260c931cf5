import { dynamodbChecks } from "../../../../properties/dynamodb/checks.ts";
import type { Property } from "../../../../properties/property.ts";

/**
 * Finds the check that a bug refers to by name, among the given post-run checks and DynamoDB's
 * invariants.
 */
export function findCheckByName(name: string, postRunChecks: readonly Property[] = []): Property {
  const check = [...postRunChecks, ...dynamodbChecks.invariants].find((each) => each.name === name);
  if (check === undefined) throw new RangeError(`unknown check "${name}"`);
  return check;
}
