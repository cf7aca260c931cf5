/** Whether acknowledged writes survived. */

import { countOf, countText } from "../../sim/parts/text/number-text.ts";
import { isCountedAsLoss, isSevereLoss } from "../facts/losses.ts";
import type { Loss, WriteFacts } from "../results/case-facts.ts";
import type { LossKind } from "../results/incident.ts";
import type { OutcomeEntry } from "../results/outcome-result.ts";
import type { MeasuredCase } from "../results/run-result.ts";
import { describeLoss } from "./fact-text.ts";
import { bad, degraded, type Problem, readMetric, summarizeProblems } from "./findings.ts";
import { describeNoGuarantee } from "./standing-text.ts";
import type { Violation } from "./violations.ts";

export const getLossTone = (kind: LossKind): Problem["tone"] =>
  isSevereLoss(kind) ? "bad" : "degraded";

/** A loss that also occurs outside the faults must not read as if they caused all of it. */
function explainLoss({ kind, cause }: Loss, { facts }: MeasuredCase): string | undefined {
  const incidents = facts?.incidents?.filter(({ scope }) => scope.loss === kind) ?? [];
  if (!incidents.some((each) => each.cause.isAlsoOutsideFaults && !each.cause.test)) return cause;
  const outside = incidents.reduce(
    (sum, { count, duringFaults = count }) => sum + count - duringFaults,
    0,
  );
  return [cause ?? [], `${countText(outside)} of them written while no fault was active`]
    .flat()
    .join("; ");
}

/** Lists what was lost, the largest count first. */
export function listLosses(
  result: MeasuredCase,
  { losses }: WriteFacts,
  violations: readonly Violation[],
): readonly Problem[] {
  const counted = losses.map((loss) =>
    (getLossTone(loss.kind) === "bad" ? bad : degraded)(
      describeLoss(loss),
      "loss",
      explainLoss(loss, result),
    ),
  );
  const failedChecks = violations.filter(
    ({ aspect, check }) => aspect === "loss" && !isCountedAsLoss(check.name, losses),
  );
  // The serializability check can find a lost update that no metric counts.
  const uncounted = violations.filter(
    ({ check }) => counted.length === 0 && check.anomaly?.name === "lost-update",
  );
  const setAside = readMetric(result, "streamRecordsDiscarded");
  const skipped =
    setAside > 0 ? [degraded(`${countOf(setAside, "stream record")} set aside`, "stream")] : [];
  return [...counted, ...failedChecks, ...uncounted, ...skipped].sort(
    (one, other) => Number(other.tone === "bad") - Number(one.tone === "bad"),
  );
}

/** The further counts are never a breakdown of the first, and some include the same writes. */
export function summarizeLosses(problems: readonly Problem[], { losses }: WriteFacts) {
  const mayOverlap =
    losses.length > 1 &&
    losses.some(({ kind }) => ["lost-updates", "lost-additions", "conflicts"].includes(kind));
  return summarizeProblems(
    problems,
    mayOverlap ? "other counts, which can overlap with this one: " : "also ",
  );
}

/** For a case without losses. Returns undefined if no acknowledged write was checked. */
export function describeSurvival(
  { acknowledged, checked }: WriteFacts,
  notGuaranteed?: string,
): OutcomeEntry | undefined {
  if (checked === 0) return undefined;
  const total = `of ${countOf(acknowledged, "write")}`;
  if (checked === acknowledged && notGuaranteed !== undefined)
    return {
      tone: "good",
      text: "None seen",
      detail: `${total}; ${describeNoGuarantee(notGuaranteed)}`,
    };
  return checked === acknowledged
    ? { tone: "good", text: "None lost", detail: total }
    : {
        tone: "unknown",
        text: "Partly checked",
        detail: `${countText(checked)} ${total}, all intact`,
      };
}
