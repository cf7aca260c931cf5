/** The wording of results that the system does not guarantee, or that rest on an assumption. */

import type { CaseFacts } from "../results/case-facts.ts";
import { getCheckLabel } from "../results/lead.ts";
import type { CaseResult, PropertyResult } from "../results/run-result.ts";
import { findAssumedLag } from "./lag-text.ts";

export const describeNoGuarantee = (reason: string): string => `not guaranteed, because ${reason}`;

/** For a limit on a lag, names the assumed settings that decide its result. */
export function describeAssumption(
  { metric }: PropertyResult,
  { facts, settings }: CaseResult,
): string | undefined {
  const names = facts && metric && findAssumedLag(facts, metric);
  if (!names) return undefined;
  const values = settings
    .filter(({ name }) => names.includes(name))
    .map(({ name, value }) => `${name}=${value}`);
  return `the delay is assumed (${values.join(", ")})`;
}

/** Says what limits the meaning of a check's result. Returns undefined if nothing does. */
export function qualifyCheck(check: PropertyResult, result: CaseResult): string | undefined {
  const { verdict, expected, aspect, notGuaranteed } = check;
  if (verdict === "unknown") return undefined;
  if (notGuaranteed === undefined) return describeAssumption(check, result);
  if (verdict === "broken")
    return expected === "broken"
      ? `allowed, because ${notGuaranteed}`
      : `required by the scenario, but ${describeNoGuarantee(notGuaranteed)}`;
  return aspect === "availability" || check.upperLimit
    ? `met, but ${describeNoGuarantee(notGuaranteed)}`
    : describeNoneSeen(notGuaranteed);
}

export const describeNoneSeen = (reason: string): string =>
  `none seen, but ${describeNoGuarantee(reason)}`;

export const describeStanding = ({ notGuaranteed }: Pick<PropertyResult, "notGuaranteed">) =>
  notGuaranteed && describeNoGuarantee(notGuaranteed);

/** Lists the checks that did not end as expected. Failures come first. */
export const listUnmet = (checks: readonly PropertyResult[]): readonly PropertyResult[] =>
  checks
    .filter(({ verdict, expected }) => verdict !== expected)
    .sort((one, other) => Number(one.verdict === "unknown") - Number(other.verdict === "unknown"));

/** @param hasFigure whether a missed limit is stated with its measured value */
export function describeUnmet(check: PropertyResult, facts: CaseFacts, hasFigure = true): string {
  const { verdict, limit, metric } = check;
  const label = `"${getCheckLabel(check)}"`;
  if (verdict === "unknown") return `${label} is unknown`;
  if (verdict === "holds") return `${label} was expected to fail but did not`;
  if (limit === undefined || !hasFigure) return `${label} fails`;
  const qualifier = findAssumedLag(facts, metric) ? " with an assumed delay" : "";
  return `${limit.subject}: ${limit.measured}${qualifier}, but must be ${limit.range}`;
}
