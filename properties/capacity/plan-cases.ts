/** The short answers and the table with which the plan of several cases opens. */

import { dollarText, shareText } from "../../sim/parts/text/number-text.ts";
import { type CaseAnswer, mergeAnswers } from "../outcome/case-answers.ts";
import { capitalize } from "../outcome/findings.ts";
import { describeOverload, labelOverload } from "../outcome/load-text.ts";
import type { Scorecard } from "../outcome/scorecard.ts";
import {
  type CapacityTargets,
  getAnswerWord,
  getExplanation,
  isNo,
  rankAnswer,
} from "../results/capacity-result.ts";
import {
  describeFullCollection,
  formatPlanAnswer,
  isCollectionFull,
  isThrottled,
} from "./capacity-answer.ts";
import { describeShortfall, formatLongTime } from "./capacity-limit-text.ts";
import type { CapacityPlan, PlannedPeriod, StreamBacklog } from "./capacity-plan.ts";
import { missesTargets, omitUnknownStream } from "./capacity-verdict.ts";
import { exceedsMaxCost } from "./cost-answer.ts";
import { describeLateConsumer, describeStreamDelay } from "./stream-text.ts";

export interface PlannedCase {
  readonly name: string;
  readonly plan: CapacityPlan;
}

export interface UnplannedCase {
  readonly name: string;
  readonly reason: string;
}

export interface CaseSummary {
  readonly answers: readonly CaseAnswer[];
  readonly table: Scorecard;
  /** Introduces the rest of the output, which describes one case. */
  readonly heading: string;
}

/** Returns the first of those whose plan has the worst answer, then the most throttling and stream wait. */
export function findWorstPlan<Each extends { readonly plan: CapacityPlan }>(
  candidates: readonly Each[],
  targets: CapacityTargets,
): Each {
  const rank = ({ plan }: Each): number =>
    rankAnswer({
      ...formatPlanAnswer(plan, targets),
      missesTargets: missesTargets(targets, plan.throttledShare, plan),
    });
  return candidates.toSorted(
    (one, other) =>
      rank(one) - rank(other) ||
      other.plan.throttledShare - one.plan.throttledShare ||
      (other.plan.stream?.maxAge ?? 0) - (one.plan.stream?.maxAge ?? 0),
  )[0]!;
}

export const describeUnplanned = ({ reason }: UnplannedCase): string =>
  `Unknown. ${capitalize(reason)}.`;

export const summarizeCases = (
  cases: readonly (PlannedCase | UnplannedCase)[],
  worstName: string,
  targets: CapacityTargets,
): CaseSummary => ({
  answers: mergeAnswers(
    cases.map((each) =>
      "plan" in each
        ? describeCase(each, targets)
        : { name: each.name, tone: "unknown", text: describeUnplanned(each) },
    ),
  ),
  table: tabulateCases(cases.filter((each) => "plan" in each)),
  heading: `Details of the worst case, ${worstName}`,
});

function describeCase({ name, plan }: PlannedCase, targets: CapacityTargets): CaseAnswer {
  const answer = formatPlanAnswer(plan, targets);
  const word = `${getAnswerWord(answer)}.`;
  if (answer.isUnknown) {
    // An unknown answer starts with its reason.
    const [reason] = getExplanation(answer).split(/(?<=\.) (?=[A-Z\d])/);
    return { name, tone: "unknown", text: `${word} ${reason}` };
  }
  const { stream } = omitUnknownStream(plan);
  const problems = [
    isCollectionFull(plan) &&
      `Inserts fail, because ${describeFullCollection(plan.fullCollection!)}.`,
    describeThrottling(plan),
    stream?.fallsBehindAt !== undefined && describeConsumer(stream),
    exceedsMaxCost(plan, targets) &&
      `Serving this load costs more than the limit of ${dollarText(targets.maxCost!)} per month.`,
    ...describeStreamDelay(plan),
  ].filter(Boolean);
  const text = problems.join(" ") || `No request is throttled in ${formatLongTime(plan.length)}.`;
  const isMissed = missesTargets(targets, plan.throttledShare, plan);
  const tone = isMissed ? "bad" : isNo(answer) || problems.length > 0 ? "degraded" : "good";
  return { name, tone, text: `${word} ${text}` };
}

/** A shorter period is left out if it agrees with the longest. */
const selectPeriods = ({ periods }: CapacityPlan) =>
  periods.filter(
    (it, at) =>
      !periods[at + 1] ||
      shareText(it.throttledShare) !== shareText(periods[at + 1]!.throttledShare),
  );

function describeThrottling(plan: CapacityPlan): string | undefined {
  if (!isThrottled(plan, 0)) {
    const overload = plan.finalOverloads?.find(({ kind }) => kind !== "consumer");
    return overload && `${capitalize(labelOverload(overload))}.`;
  }
  const shares = selectPeriods(plan).map(
    ({ throttledShare, length }, at) =>
      `${shareText(throttledShare)}${at === 0 ? " of requests are throttled" : ""} in ${formatLongTime(length)}`,
  );
  const [limit] = plan.limits;
  return `${shares.join(" and ")}${limit ? `: ${describeShortfall(limit)}` : ""}.`;
}

function describeConsumer(stream: StreamBacklog): string {
  if (stream.worstShard === undefined) return describeLateConsumer(stream);
  const consumer = {
    kind: "consumer",
    resource: "The stream consumer",
    unit: "records/s",
  } as const;
  return `${capitalize(describeOverload({ ...consumer, ...stream.worstShard }))}.`;
}

function tabulateCases(cases: readonly PlannedCase[]): Scorecard {
  const lengths = new Set(
    cases.flatMap(({ plan }) => selectPeriods(plan).map(({ length }) => length)),
  );
  const forEachPeriod = (name: string, format: (period: PlannedPeriod) => string | undefined) =>
    [...lengths]
      .sort((one, other) => one - other)
      .map((length) => ({
        heading: `${name} in ${formatLongTime(length)}`,
        texts: cases.map(
          ({ plan }) => plan.periods.filter((it) => it.length === length).map(format)[0],
        ),
      }));
  const columns = [
    ...forEachPeriod("Throttled", ({ throttledShare }) => shareText(throttledShare)),
    ...forEachPeriod("Stream wait", ({ streamWait }) =>
      streamWait === undefined ? undefined : formatLongTime(streamWait),
    ).filter(({ texts }) => texts.some((text) => text && text !== formatLongTime(0))),
    { heading: "Cost per month", texts: cases.map(({ plan }) => dollarText(plan.monthlyCost)) },
  ];
  return {
    subject: "Case",
    columns: columns.map(({ heading }) => heading),
    requiredColumns: columns.length,
    rows: cases.map(({ name }, at) => ({
      name,
      cells: columns.map(({ texts }) => (texts[at] ? { text: texts[at] } : undefined)),
    })),
    notes: [],
  };
}
