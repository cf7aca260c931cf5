/** Counts the checks of a run by their results. */

import { countOf, countText } from "../../sim/parts/text/number-text.ts";
import { survivalCheck } from "../facts/losses.ts";
import { getCheckLabel, isAllowedFailure } from "../results/lead.ts";
import type { CaseResult, RunResult } from "../results/run-result.ts";
import type { SkipCause, SkippedCheck } from "../results/verdict.ts";

const skipWordings: Readonly<Record<SkipCause | "long-wait", string>> = {
  "not-guaranteed": "not guaranteed here",
  "control-run": "in control runs",
  "nothing-to-check": "had nothing to check",
  "modified-scenario": "only for the unmodified scenario",
  "too-large": "with a history that is too long",
  "long-wait": "with a recovery that may take too long",
};

const classifySkip = ({ cause, needsLongWait }: SkippedCheck) =>
  needsLongWait ? "long-wait" : cause;

/**
 * For example, "17 checks passed, 2 skipped.".
 *
 * @param hasDetails adds the reasons for the skips, and names a predicted failure
 */
export function countChecks(
  { cases, limits = [] }: Pick<RunResult, "cases" | "limits">,
  hasDetails = false,
): string {
  const all = [...limits, ...cases.flatMap(({ properties }) => properties)];
  const checks = all.filter((each) => !isAllowedFailure(each));
  const allowed = all.length - checks.length;
  const unguaranteed = checks.filter(
    (each) => each.expected === "holds" && each.verdict === "holds" && each.notGuaranteed,
  ).length;
  const count = (expected: string, verdict: string): number =>
    checks.filter((each) => each.expected === expected && each.verdict === verdict).length;
  const [held, predicted, failed] = [
    count("holds", "holds"),
    count("broken", "broken"),
    count("holds", "broken"),
  ];
  const unknown = checks.length - held - predicted - failed;
  const results = [
    `${countOf(held, "check")} passed${unguaranteed > 0 ? ` (${countText(unguaranteed)} not guaranteed)` : ""}`,
    allowed > 0 && `${countText(allowed)} failed as the database allows`,
    predicted > 0 &&
      `${countText(predicted)} failed as predicted${hasDetails && predicted === 1 ? ` ("${getCheckLabel(checks.find((each) => each.verdict === "broken" && each.expected === "broken")!)}")` : ""}`,
    failed > 0 && `${countText(failed)} failed unexpectedly`,
    unknown > 0 && `${countText(unknown)} unknown`,
  ].filter((text) => text !== false);
  const skipped = cases.flatMap(listUnmeasured);
  const causes = Object.entries(skipWordings)
    .map(([cause, text]) => ({
      text,
      count: skipped.filter((each) => classifySkip(each) === cause).length,
    }))
    .filter(({ count }) => count > 0);
  const reasons = causes.map(({ text, count }) =>
    causes.length === 1 ? text : `${countText(count)} ${text}`,
  );
  const details = hasDetails && reasons.length > 0 ? ` (${reasons.join(", ")})` : "";
  const skips = skipped.length === 0 ? "none skipped" : `${countText(skipped.length)} skipped`;
  return `${[...results, skips].join(", ")}${details}.`;
}

/** Lost writes are counted even where the system does not guarantee that there are none. */
function listUnmeasured(result: CaseResult) {
  const { acknowledged, checked } = result.facts.writes;
  const isLossMeasured = acknowledged > 0 && checked === acknowledged;
  const skipped = result.evidence?.skipped ?? [];
  return skipped.filter(({ name }) => name !== survivalCheck || !isLossMeasured);
}
