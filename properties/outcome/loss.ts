/**
 * Words the part of a run's summary that says whether acknowledged writes survived.
 *
 * A loss is a count of lost writes of one kind, such as rolled back (facts/losses.ts). A violation
 * is a failed check. Both become problems: phrases with a tone, which is "bad" or the milder
 * "degraded". An incident is a group of related events, with the fault that may have caused them.
 */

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

/** Lists the problems that concern lost data. Severe ones come first, and then larger counts. */
export function listLosses(
  result: MeasuredCase,
  { losses }: WriteFacts,
  violations: readonly Violation[],
): readonly Problem[] {
  const problems = [
    ...losses.map((loss) => createLossProblem(loss, result)),
    ...listUncountedViolations(violations, losses),
    ...listDiscardedStreamRecords(result),
  ];
  // The sort is stable, and `losses` is already in order of count.
  return problems.sort((one, other) => Number(other.tone === "bad") - Number(one.tone === "bad"));
}

function createLossProblem(loss: Loss, result: MeasuredCase): Problem {
  const createProblem = isSevereLoss(loss.kind) ? bad : degraded;
  return createProblem(describeLoss(loss), "loss", explainLoss(loss, result));
}

/** A loss that also occurs outside the faults must not read as if they caused all of it. */
function explainLoss(loss: Loss, { facts }: MeasuredCase): string | undefined {
  const incidents = facts.incidents?.filter(({ scope }) => scope.loss === loss.kind) ?? [];
  // `cause.test` is the result of reruns without the faults, which is better evidence than timing.
  const mayNotNeedFaults = incidents.some(({ cause }) => cause.isAlsoOutsideFaults && !cause.test);
  if (!mayNotNeedFaults) return loss.cause;
  let lostOutsideFaults = 0;
  for (const { count, duringFaults = count } of incidents)
    lostOutsideFaults += count - duringFaults;
  const note = `${countText(lostOutsideFaults)} of them written while no fault was active`;
  return loss.cause === undefined ? note : `${loss.cause}; ${note}`;
}

/** Omits the failed checks that would report the same writes as `losses` a second time. */
function listUncountedViolations(
  violations: readonly Violation[],
  losses: readonly Loss[],
): readonly Violation[] {
  const lossViolations = violations.filter(
    ({ aspect, check }) => aspect === "loss" && !isCountedAsLoss(check.name, losses),
  );
  if (losses.length > 0) return lossViolations;
  // The serializability check can find a lost update that no metric counts.
  const lostUpdates = violations.filter(({ check }) => check.anomaly?.name === "lost-update");
  return [...lossViolations, ...lostUpdates];
}

/** The table still has these writes, but a stream consumer never processed them. */
function listDiscardedStreamRecords(result: MeasuredCase): readonly Problem[] {
  const count = readMetric(result, "streamRecordsDiscarded");
  return count > 0 ? [degraded(`${countOf(count, "stream record")} discarded`, "stream")] : [];
}

/** These kinds come from metrics, so another kind can count the same writes. */
const overlappingKinds: readonly LossKind[] = ["lost-updates", "lost-additions", "conflicts"];

/** States the first problem, and words the others so that they do not read as a breakdown of it. */
export function summarizeLosses(problems: readonly Problem[], { losses }: WriteFacts) {
  const mayOverlap =
    losses.length > 1 && losses.some(({ kind }) => overlappingKinds.includes(kind));
  const othersPrefix = mayOverlap ? "other counts, which can overlap with this one: " : "also ";
  return summarizeProblems(problems, othersPrefix);
}

/**
 * Describes a run that lost nothing. Returns undefined if no acknowledged write was checked.
 *
 * @param noGuaranteeReason why the system could have lost writes, if it does not guarantee them
 */
export function describeSurvival(
  { acknowledged, checked }: WriteFacts,
  noGuaranteeReason?: string,
): OutcomeEntry | undefined {
  if (checked === 0) return undefined;
  const ofAllWrites = `of ${countOf(acknowledged, "write")}`;
  if (checked !== acknowledged) {
    const detail = `${countText(checked)} ${ofAllWrites}, all intact`;
    return { tone: "unknown", text: "Partly checked", detail };
  }
  if (noGuaranteeReason === undefined)
    return { tone: "good", text: "None lost", detail: ofAllWrites };
  const detail = `${ofAllWrites}; ${describeNoGuarantee(noGuaranteeReason)}`;
  return { tone: "good", text: "None seen", detail };
}
