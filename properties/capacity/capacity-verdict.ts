/** The first word of a capacity answer, and the targets that turn it into an exit code. */

import type { CapacityPlan } from "./capacity-plan.ts";
import { exceedsMaxCost, isCostUnknown } from "./cost-answer.ts";

export interface CapacityAnswer {
  readonly isYes: boolean;
  /** Set instead of `isYes` if nothing failed, but something that could fail was not checked. */
  readonly isUnknown?: true;
  /** Starts with "Yes.", "No." or "Unknown.". */
  readonly sentence: string;
}

export const getAnswerWord = ({ isYes, isUnknown }: Omit<CapacityAnswer, "sentence">): string =>
  isYes ? "Yes" : isUnknown ? "Unknown" : "No";

export const isNo = ({ isYes, isUnknown }: CapacityAnswer): boolean => !isYes && !isUnknown;

/** Returns the sentences after the answer's first word, for outputs that show that word apart. */
export const getExplanation = (answer: CapacityAnswer): string =>
  answer.sentence.slice(getAnswerWord(answer).length + 2);

/**
 * @param gap a sentence about what was not checked, which turns a Yes into an unknown answer
 * @param affectsNo whether the gap also turns a No into one
 */
export const qualifyAnswer = (
  answer: CapacityAnswer,
  gap: string,
  affectsNo = false,
): CapacityAnswer =>
  answer.isYes || affectsNo
    ? { isYes: false, isUnknown: true, sentence: `Unknown. ${gap} ${getExplanation(answer)}` }
    : { ...answer, sentence: `${answer.sentence} ${gap}` };

export const describeUnmodeled = (parts: readonly string[]): string =>
  `The plan leaves out ${parts.join(", and ")}, which could change the answer.`;

/** The limits that a user accepts. Without `maxThrottled`, no request may be throttled. */
export interface CapacityTargets {
  /** The fraction of requests that may still be throttled after their retries. */
  readonly maxThrottled?: number | undefined;
  /** Dollars per month. */
  readonly maxCost?: number | undefined;
}

/** The answer that decides among several ranks lowest: a missed target, No, Unknown and then Yes. */
export const rankAnswer = (answer: CapacityAnswer & { readonly missesTargets: boolean }): number =>
  answer.missesTargets ? 0 : answer.isYes ? 3 : answer.isUnknown ? 2 : 1;

export const hasTargets = ({ maxThrottled, maxCost }: CapacityTargets = {}): boolean =>
  (maxThrottled ?? maxCost) !== undefined;

export const missesTargets = (
  targets: CapacityTargets,
  throttledShare: number,
  plan: CapacityPlan | undefined,
): boolean =>
  !plan?.isTableUnresolved &&
  (throttledShare > (targets.maxThrottled ?? 1) ||
    (plan !== undefined && exceedsMaxCost(plan, targets) && !isCostUnknown(plan, targets)));
