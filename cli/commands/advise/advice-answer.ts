/**
 * The headline of capacity advice. An "opposite" is a trial with one assumption about the workload
 * reversed, and it is "deciding" if that changes the answer or the cost.
 */

import {
  describeFullCollection,
  formatOpposite,
  isDeciding,
} from "../../../properties/capacity/capacity-answer.ts";
import { describeShortfall } from "../../../properties/capacity/capacity-limit-text.ts";
import { describeCostRange } from "../../../properties/capacity/cost-answer.ts";
import type { CapacityAdvice, TestedFix, TrialOutcome } from "../../../scenarios/advice/advice.ts";
import type { AdviceOpposite } from "../../../scenarios/advice/advice-opposites.ts";
import { isCurrent } from "../../../scenarios/advice/trials.ts";
import { dollarText, shareText } from "../../../sim/parts/text/number-text.ts";

export function formatAdviceAnswer(advice: CapacityAdvice): string {
  const { asItIs: current, cures: recommendations, opposites, maxThrottled } = advice;
  const [best] = recommendations;
  const cheapest = recommendations.find(({ role }) => role === "cheapest");
  const describe = (outcome: TrialOutcome): string => describeOutcome(outcome, maxThrottled);
  const kept = current.meetsTarget
    ? "Keep the current configuration"
    : "No configuration that was tried serves more requests";
  const cause =
    current.meetsTarget || !current.limit || current.fullCollection
      ? ""
      : `: ${describeShortfall(current.limit)}`;
  const verdict = best?.meetsTarget
    ? "Recommended:"
    : "No configuration that was tried meets the target. The closest is";
  // The recommendation's own sentence gives its throttling with a hidden peak.
  const isStated = ({ assumption, configuration, throttledShare }: AdviceOpposite): boolean =>
    assumption === "--workload" &&
    configuration === "recommended" &&
    throttledShare > maxThrottled &&
    throttledShare === (best ?? current).withHiddenPeak &&
    (best ?? current).withMoreTraffic! <= maxThrottled;
  return [
    ...(best === undefined || isCurrent(best)
      ? [`${kept}. ${current.meetsTarget ? "It" : "The current one"} ${describe(current)}.`]
      : [
          `${verdict} ${describeFix(best)}. It ${describe(best)}.`,
          `The current configuration ${hasHeadroom(current, maxThrottled) ? describeCost(current) : describe(current)}${cause}.`,
        ]),
    ...(cheapest === undefined ? [] : [describeCheapest(cheapest, maxThrottled)]),
    ...opposites
      .filter((one) => isDeciding(one) && !isStated(one))
      .map((opposite) => describeOpposite(opposite, maxThrottled)),
  ].join(" ");
}

export const describeFix = ({
  what,
  changesApplication,
}: Pick<TestedFix, "what" | "changesApplication">): string =>
  changesApplication ? `${what} (changes the application)` : what;

export const formatTarget = (maxThrottled: number): string =>
  `${Number((maxThrottled * 100).toPrecision(6))}%`;

const describeShare = (share: number): string =>
  share === 0 ? "no requests" : `${shareText(share)} of requests`;

const describeCost = ({ month = 0 }: TrialOutcome): string =>
  `costs ${dollarText(month)} per month`;

const hasHeadroom = (outcome: TrialOutcome, maxThrottled: number): boolean =>
  outcome.meetsTarget &&
  Math.max(
    outcome.withMoreTraffic ?? Number.POSITIVE_INFINITY,
    outcome.withMovedPeak ?? 0,
    outcome.withHiddenPeak ?? 0,
  ) <= maxThrottled;

function describeOutcome(outcome: TrialOutcome, maxThrottled: number): string {
  const { throttledShare, meetsTarget, withMoreTraffic, withMovedPeak } = outcome;
  const cost = describeCost(outcome);
  if (outcome.fullCollection !== undefined) {
    return `${cost} and throttles ${describeShare(throttledShare)}, but rejects inserts once ${describeFullCollection(outcome.fullCollection)}`;
  }
  if (!meetsTarget || withMoreTraffic === undefined) {
    return `${cost} and throttles ${describeShare(throttledShare)}`;
  }
  if (withMoreTraffic > maxThrottled) {
    return `${cost} and meets the target, but throttles ${describeShare(withMoreTraffic)} with 20% more traffic`;
  }
  if ((outcome.withHiddenPeak ?? 0) > maxThrottled) {
    return `${cost} and meets the target, but throttles ${describeShare(outcome.withHiddenPeak!)} if the metrics hide a peak`;
  }
  const variation = `20% more traffic${withMovedPeak === undefined ? "" : " and the peak at another time"}`;
  return (withMovedPeak ?? 0) > maxThrottled
    ? `${cost} and meets the target, but throttles ${describeShare(withMovedPeak!)} with ${variation}`
    : `${cost} and meets the target, also with ${variation}`;
}

const describeCheapest = (cheapest: TestedFix, maxThrottled: number): string =>
  hasHeadroom(cheapest, maxThrottled)
    ? `The cheapest fit ${describeCost(cheapest)} and meets the target with 20% more traffic, but has less spare capacity for a sudden increase.`
    : `The cheapest fit ${describeOutcome(cheapest, maxThrottled)}.`;

function describeOpposite(opposite: AdviceOpposite, maxThrottled: number): string {
  const { configuration, throttledShare } = opposite;
  const throttling =
    throttledShare <= maxThrottled
      ? "meets the target"
      : `throttles ${describeShare(throttledShare)}`;
  const effects = [
    ...(opposite.changesAnswer ? [throttling] : []),
    ...(opposite.changesCost ? [`costs ${describeCostRange(opposite)}`] : []),
  ];
  const effect = {
    recommended: effects.length > 0 && `the recommended configuration ${effects.join(" and ")}`,
    current: `the current configuration ${throttling}`,
    "unchanged-application": "the application needs no change",
  }[configuration];
  return formatOpposite(opposite, effect ? [effect] : []);
}
