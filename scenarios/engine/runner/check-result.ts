/** Converts the finding of a check into a row of the case's results. */

import type { Finding, Property } from "../../../properties/property.ts";
import type { PropertyResult } from "../../../properties/result.ts";

export function toPropertyResult(
  { name, kind, statement, source }: Pick<Property, "name" | "kind" | "statement" | "source">,
  finding: Finding,
  expectedVerdict: "holds" | "broken",
  because: string | undefined,
): PropertyResult {
  const { verdict, checked, reason, at, operations = [], order = [] } = finding;
  return {
    name,
    kind,
    statement,
    source,
    expected: expectedVerdict,
    because,
    verdict,
    checked,
    reason,
    at,
    operations,
    order,
    ...(finding.isIncomplete && { isIncomplete: true }),
  };
}
