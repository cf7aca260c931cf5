/** The wording of results that the system does not guarantee, or that rest on an assumption. */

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
