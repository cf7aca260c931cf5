/** Decides which expectations apply to a changed scenario, for every command and library call. */

import { isImplicit } from "../../../properties/results/verdict.ts";
import type { Expectation } from "../expectation.ts";
import type { Case } from "../scenario-types.ts";

/**
 * How a run differs from the case as it was written. "setup" is a setting or control of a
 * demonstration, "workload" includes its length, and a "baseline" has no faults.
 */
export type Change = NonNullable<NonNullable<Case["modified"]>["change"]>;

export type Applicability =
  /** The check runs, and the verdict is unknown if it has nothing to examine. */
  | "required"
  /** The check runs, and is skipped if it has nothing to examine. */
  | "applies"
  /** The check is also skipped if the system's guarantee of it does not cover the run. */
  | "if-guaranteed"
  | "skipped";

export function decideExpectation(expectation: Expectation, change: Change): Applicability {
  const { property, isRequired, origin } = expectation;
  if (change === "none") return "required";
  // A limit describes the run with faults, but a baseline must serve requests too.
  if (isRequired && (change !== "baseline" || isImplicit(property))) return "required";
  if (origin === undefined && change === "setup") return "required";
  if (change === "system" || isPrediction(expectation)) return "skipped";
  return origin === undefined && change === "workload" ? "applies" : "if-guaranteed";
}

/** An expected failure, a bound or a count of events describes one workload and one set of faults. */
function isPrediction({ property, expected }: Expectation): boolean {
  if (expected === "broken" || property.kind === "figure" || property.kind === "sometimes")
    return true;
  return property.kind !== "invariant" && property.isNumeric === true;
}

export function getChange({ modified, isUnderAnotherLoad }: Case): Change {
  if (modified === undefined) return isUnderAnotherLoad ? "workload" : "none";
  return modified.change ?? (modified.faults ? "faults" : "workload");
}

/** True if the case has an expectation that is required after the change, so the case must run. */
export const isRequiredCase = ({ expect }: Case, change: Change = "faults"): boolean =>
  expect.some((each) => decideExpectation(each, change) === "required");
