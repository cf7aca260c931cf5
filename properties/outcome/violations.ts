/** Rates how severe each failed check is for the application. */

import {
  type CheckedCase,
  describeViolation,
  hasInjectedBug,
  listViolatedChecks,
} from "../facts/violated-checks.ts";
import type { PropertyResult } from "../results/run-result.ts";
import type { CheckAspect } from "../results/verdict.ts";
import { bad, degraded, type Problem } from "./findings.ts";

export interface Violation extends Problem {
  readonly aspect: CheckAspect;
  readonly check: PropertyResult;
}

/**
 * Lists the guarantees that were violated, whether or not the scenario expected it. The most
 * informative violation comes first.
 */
export function listViolations(result: CheckedCase): readonly Violation[] {
  const checks = listViolatedChecks(result);
  // A level that does not promise linearizability must not look worse than a weaker level, whose
  // reads are not even checked for it. A bug, a broken invariant or a specific anomaly is worse.
  const isWeakByDesign =
    !hasInjectedBug(result) &&
    checks
      .filter(({ aspect, kind }) => aspect === "consistency" || kind === "invariant")
      .every(({ isGeneral, expected }) => isGeneral && expected === "broken");
  return checks.map((check) => {
    const { aspect: declared = "other", expected, count } = check;
    const aspect = declared === "consistency" && isWeakByDesign ? "staleness" : declared;
    const isTolerated =
      expected === "broken" && (aspect === "staleness" || aspect === "availability");
    const problem = (isTolerated ? degraded : bad)(describeViolation(check));
    return { ...problem, aspect, check, ...(count !== undefined && { count }) };
  });
}
