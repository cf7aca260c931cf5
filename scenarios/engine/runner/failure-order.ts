/** Orders the results of a case so that the likely root cause is reported first. */

import type { PropertyResult } from "../../../properties/result.ts";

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
  const failures = rows
    .filter(isUnexpectedFailure)
    .sort(
      (one, other) =>
        distanceFromCause[one.kind] - distanceFromCause[other.kind] || time(one) - time(other),
    );
  return [...failures, ...rows.filter((row) => !isUnexpectedFailure(row))];
}
