/** Describes failed checks in plain words, from the fields that the checks declare. */

import type { CheckAspect } from "../property.ts";
import type { CaseResult, PropertyResult } from "../result.ts";
import { getCheckLabel } from "../results/lead.ts";
import { bad, degraded, type Problem } from "./findings.ts";
import { countOf } from "./number-text.ts";
import { addStoredDescription } from "./stored-checks.ts";

export interface Violation extends Problem {
  readonly aspect: CheckAspect;
  readonly check: PropertyResult;
}

type CheckedCase = Pick<CaseResult, "properties"> & Partial<Pick<CaseResult, "settings">>;

/** A prediction says what the scenario expects of a metric or an event. It guarantees nothing. */
export const isPrediction = ({ kind }: Pick<PropertyResult, "kind">): boolean =>
  kind === "figure" || kind === "sometimes";

export const hasInjectedBug = ({ settings = [] }: Pick<CheckedCase, "settings">): boolean =>
  settings.some(({ name }) => name === "bug");

/**
 * Lists the guarantees that were violated, whether or not the scenario expected it. The most
 * informative violation comes first.
 */
export function listViolations(result: CheckedCase): readonly Violation[] {
  const checks = result.properties
    .filter((check) => check.verdict === "broken" && !isPrediction(check))
    .map(addStoredDescription)
    .sort((one, other) => rankViolation(one) - rankViolation(other));
  // A level that does not promise linearizability must not look worse than a weaker level, whose
  // reads are not even checked for it. A bug, a broken invariant or a specific anomaly is worse.
  const isWeakByDesign =
    !hasInjectedBug(result) &&
    checks
      .filter(({ aspect, kind }) => aspect === "consistency" || kind === "invariant")
      .every(({ isGeneral, expected }) => isGeneral && expected === "broken");
  return checks.map((check) => {
    const { aspect: declared = "other", expected } = check;
    const aspect = declared === "consistency" && isWeakByDesign ? "staleness" : declared;
    const isTolerated =
      expected === "broken" && (aspect === "staleness" || aspect === "availability");
    return { ...(isTolerated ? degraded : bad)(describeViolation(check)), aspect, check };
  });
}

/** What clients observed says more than the internal state that caused it. */
function rankViolation({ kind, anomaly, isGeneral }: PropertyResult): number {
  if (kind !== "history") return kind === "invariant" ? 3 : 4;
  if (isGeneral) return 2;
  return anomaly === undefined ? 1 : 0;
}

export function describeViolation(check: PropertyResult): string {
  const { anomaly, count, violation = `check "${getCheckLabel(check)}" failed` } = check;
  if (anomaly?.commonName !== undefined) return anomaly.commonName;
  if (typeof violation === "string") return violation;
  const { noun, predicate } = violation;
  return `${count === undefined ? `${noun}s` : countOf(count, noun)} ${predicate}`;
}
