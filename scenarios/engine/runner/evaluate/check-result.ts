/** Converts the findings of checks into the rows of a case's results, and orders those rows. */

import type { Finding, Property } from "../../../../properties/contracts/property.ts";
import { stripKeyHashes } from "../../../../properties/recorders/readable-keys.ts";
import type { PropertyResult } from "../../../../properties/results/run-result.ts";
import type { CheckDescription } from "../../../../properties/results/verdict.ts";
import { removeInternalIds } from "../../source-text.ts";

export function toPropertyResult(
  check: CheckDescription & Pick<Property, "name" | "kind" | "statement" | "source">,
  finding: Finding,
  expectedVerdict: "holds" | "broken",
  expectedReason: string | undefined,
  notGuaranteed?: string,
): PropertyResult {
  const { name, kind, statement, source, label, aspect, violation } = check;
  const { verdict, checked, reason, count, anomaly, at, operations = [], order = [] } = finding;
  const isNumeric = kind === "figure" || ("isNumeric" in check && check.isNumeric === true);
  return {
    name,
    kind,
    statement,
    // A check that is written in JavaScript may have no source.
    source: source && removeInternalIds(source),
    expected: expectedVerdict,
    because: expectedReason,
    verdict,
    checked,
    reason: stripKeyHashes(reason),
    at,
    operations,
    order,
    ...(notGuaranteed !== undefined && { notGuaranteed }),
    ...(label !== undefined && { label }),
    ...(aspect !== undefined && { aspect }),
    ...(violation !== undefined && { violation }),
    ...(isNumeric && verdict === "broken" && { isNumeric }),
    ...(check.isGeneral && { isGeneral: true }),
    ...(check.metric !== undefined && { metric: check.metric }),
    ...(check.upperLimit !== undefined && notGuaranteed && { upperLimit: check.upperLimit }),
    ...(count !== undefined && { count }),
    ...(anomaly !== undefined && { anomaly }),
    ...(finding.limit && { limit: finding.limit }),
    ...(finding.compared && { compared: finding.compared }),
    ...(finding.lateBy !== undefined && { lateBy: finding.lateBy }),
    ...(finding.isIncomplete && { isIncomplete: true }),
  };
}

/**
 * Ranks the kinds of check by how close a failure is to its cause. An invariant sees the faulty
 * step itself, while the other checks see only its effects. Failure times cannot be used for this:
 * a lost write is dated by its acknowledgment, not by its loss.
 */
const distanceFromCause: Readonly<Record<PropertyResult["kind"], number>> = {
  invariant: 0,
  history: 1,
  final: 2,
  figure: 3,
  sometimes: 3,
};

const isUnexpectedFailure = ({ expected, verdict }: PropertyResult): boolean =>
  expected === "holds" && verdict === "broken";

/** Moves unexpected failures to the front, starting with the one nearest to the cause. */
export function orderByCause(rows: readonly PropertyResult[]): readonly PropertyResult[] {
  const time = ({ at = Number.MAX_SAFE_INTEGER }: PropertyResult): number => at;
  // An assertion ends the run, so it cannot have caused a violation in the history.
  const distance = ({ name, kind }: PropertyResult): number =>
    distanceFromCause[name === "assertions" ? "final" : kind];
  const failures = rows
    .filter(isUnexpectedFailure)
    .sort((one, other) => distance(one) - distance(other) || time(one) - time(other));
  return [...failures, ...rows.filter((row) => !isUnexpectedFailure(row))];
}
