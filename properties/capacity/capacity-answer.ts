/** Answers "can my table serve my workload?" in one paragraph: yes or no, the limit, and the cost. */

import { unservedWords } from "../../sim/client/unserved.ts";
import { toFlagName } from "../../sim/parts/text/flag-name.ts";
import {
  bytesText,
  countOf,
  countText,
  plainText,
  shareText,
} from "../../sim/parts/text/number-text.ts";
import { shellQuote } from "../../sim/parts/text/shell-quote.ts";
import { describeOverload } from "../outcome/load-text.ts";
import { describeThrottling, formatUnits } from "../outcome/throttling-text.ts";
import {
  type CapacityAnswer,
  type CapacityTargets,
  getAnswerWord,
  isNo,
} from "../results/capacity-result.ts";
import type { Overload } from "../results/case-facts.ts";
import type { ThrottlingFacts } from "../results/table-facts.ts";
import { describeShortfall, formatLongTime, formatStart } from "./capacity-limit-text.ts";
import type {
  CapacityPlan,
  FullCollection,
  PlanThrottling,
  ReachedLimit,
} from "./capacity-plan.ts";
import {
  describeMissingConsumers,
  describeSkippedCount,
  describeUnmodeled,
  omitUnknownStream,
  qualifyAnswer,
} from "./capacity-verdict.ts";
import { describeCost, describeCostRange, exceedsMaxCost, isCostUnknown } from "./cost-answer.ts";
import {
  describeAssumedCoverage,
  describeRecordedEvents,
  listLimitingDerivedIndexes,
} from "./recorded-metrics-text.ts";
import { describeLateConsumer, describeStreamDelay } from "./stream-text.ts";

/** The outcome of a plan in which one default is replaced by its plausible opposite. */
export interface TestedOpposite {
  /** The `flag` of the assumption. */
  readonly assumption: string;
  /** The opposite, such as "keys are evenly spread". */
  readonly condition: string;
  /** The flags that select the opposite, with names in camel case. */
  readonly load: Readonly<Record<string, string>>;
  /** The settings that select the opposite of a value that AWS does not publish. */
  readonly settings?: Readonly<Record<string, string>>;
  readonly throttledShare: number;
  readonly monthlyCost: number;
  readonly month12Cost?: number;
  readonly changesAnswer: boolean;
  /** The cost of the first month or of month 12 differs by more than 20%. */
  readonly changesCost: boolean;
  /** When an item collection is full, or null for never. Absent if both or neither plan has one. */
  readonly collectionFullAt?: number | null;
}

export const isDeciding = (opposite: TestedOpposite): boolean =>
  opposite.changesAnswer || opposite.changesCost || opposite.collectionFullAt !== undefined;

/** What happened to the requests of an event simulation. */
export interface RunOutcome {
  readonly length: number;
  readonly requests: number;
  readonly throttled: number;
  /** Those of the throttled requests that were items of a batch that succeeded. */
  readonly unprocessed?: number;
  /** The requests that failed for another reason. */
  readonly failed: number;
  /** The time from the start of the run to the first throttled attempt, in µs. */
  readonly firstThrottledAfter?: number | undefined;
  /** The most common reason for throttling, and the reasons for other failures. */
  readonly throttlingReason?: string | undefined;
  readonly failureReason?: string | undefined;
  /** Both reads and writes were throttled, so one limit does not explain the run. */
  readonly isThrottledBothWays?: boolean;
  /** The capacity limit that throttled the most attempts, even if their retries succeeded. */
  readonly mainLimit?: ThrottlingFacts | undefined;
  /** The limits that a plan of the run's own period reaches. */
  readonly limits: readonly ReachedLimit[];
  readonly overloads?: readonly Overload[] | undefined;
}

/** @param noun distinguishes the plan's requests from those of a run in the same output */
export function formatPlanAnswer(
  plan: CapacityPlan,
  targets: CapacityTargets = {},
  opposites: readonly TestedOpposite[] = [],
  noun = "request",
): CapacityAnswer {
  const conflicts = describeConflicts(plan);
  const isServed = !isThrottled(plan, targets.maxThrottled ?? 0);
  const sentences = [
    ...(isCollectionFull(plan) ? [explainFullCollection(plan.fullCollection!)] : []),
    describePlanOutcome(plan, conflicts.length > 0 || isCollectionFull(plan), noun),
    ...describeOtherPeriod(plan),
    ...describeWorstCase(plan),
    ...describeRecordedEvents(plan),
    ...conflicts,
    ...(isCollectionFull(plan) ? [] : describeLaterCollection(plan)),
    ...(plan.laggingIndexes ?? []).map(
      (name) => `GSI ${name} is falling behind, and would throttle writes if the load continued.`,
    ),
    ...describeStreamDelay(plan),
  ];
  const answer = composeAnswer(isServed && !isCollectionFull(plan), sentences, plan, targets);
  const deciding = opposites
    .filter(isDeciding)
    .sort((one, other) => Number(other.changesAnswer) - Number(one.changesAnswer))
    .map((opposite) => describeOpposite(opposite, !isNo(answer)));
  return { ...answer, sentence: [answer.sentence, ...deciding].join(" ") };
}

function describePlanOutcome(plan: CapacityPlan, hasOtherFailures: boolean, noun: string): string {
  const { requests, throttledShare, length, caveats, limits } = plan;
  const total = `${countOf(Math.round(requests), noun)} in ${formatLongTime(length)}`;
  const cause = describeMainLimit(limits);
  if (isThrottled(plan, 0))
    return `${shareText(throttledShare)} of ${total} are throttled${cause}.`;
  // A caveat can describe a failure that the plan does not count, so avoid "serves all".
  const outcome =
    caveats.length === 0 && !hasOtherFailures
      ? `The table serves all ${total}.`
      : `None of ${total} is throttled${caveats.length > 0 ? ", but read the caveats" : ""}.`;
  const needsRetries = plan.throttledAttempts >= minThrottledCount;
  return needsRetries ? `${outcome} Some need a retry${cause}.` : outcome;
}

/** For example: ", starting after 5 min: table orders needs 120 WCU and has 100 provisioned". */
export function describeMainLimit(limits: readonly ReachedLimit[]): string {
  const [main] = limits;
  if (main === undefined) return "";
  const first = formatStart(Math.min(...limits.map(({ from }) => from)));
  const worst = formatStart(main.worstFrom ?? main.from);
  return `, starting ${first}${worst === first ? "" : ` and mostly ${worst}`}: ${describeShortfall(main)}`;
}

const describeOtherPeriod = ({
  periods,
  length,
  throttledShare,
}: CapacityPlan): readonly string[] =>
  periods
    .filter((other) => shareText(other.throttledShare) !== shareText(throttledShare))
    .map((other) => {
      const period = `${other.length < length ? "In the first" : "If the load continues for"} ${formatLongTime(other.length)}`;
      return `${period}, ${other.throttledShare > 0 ? shareText(other.throttledShare) : "none"} are throttled.`;
    });

/** The model counts fractions of requests, so a count below 0.5 is treated as zero. */
const minThrottledCount = 0.5;
/** Any workload of transactions has some conflicts, so a smaller share is not reported. */
const notableConflictShare = 0.001;

const describeConflicts = ({
  conflictedRequests = 0,
  requests,
}: CapacityPlan): readonly string[] =>
  conflictedRequests > notableConflictShare * requests
    ? [
        `About ${shareText(conflictedRequests / requests)} of the requests are transactions that a conflict cancels.`,
      ]
    : [];

function describeWorstCase(plan: CapacityPlan): readonly string[] {
  const [main] = plan.limits;
  if (main === undefined || !isThrottled(plan, 0)) return [];
  // AWS says only that throttling can occur if traffic doubles within 30 minutes.
  if (main.kind === "previous-peak")
    return ["This is the worst case, because DynamoDB may scale sooner."];
  return main.demand <= (main.measuredLimit ?? 0)
    ? [
        `This is the worst case: AWS has measured ${plainText(main.measuredLimit!)} RCU of eventually consistent reads on one partition, but does not promise it.`,
      ]
    : [];
}

export const isCollectionFull = ({ fullCollection, periods }: CapacityPlan): boolean =>
  fullCollection !== undefined && fullCollection.at <= periods.at(-1)!.length;

export const describeFullCollection = ({ at, limit }: FullCollection): string =>
  `the busiest partition key reaches the ${bytesText(limit)} limit of a table with an LSI ${formatStart(at)}`;

const explainFullCollection = (collection: FullCollection): string =>
  `Inserts fail with ItemCollectionSizeLimitExceededException, because ${describeFullCollection(collection)}.`;

const describeLaterCollection = ({ fullCollection }: CapacityPlan): readonly string[] =>
  fullCollection === undefined
    ? []
    : [
        `If the load continues, ${describeFullCollection(fullCollection)}, and its inserts then fail.`,
      ];

/** @param effects what the opposite does to the answer and the cost */
export function formatOpposite(opposite: TestedOpposite, effects: readonly string[]): string {
  const { condition, load, settings = {}, collectionFullAt: at } = opposite;
  const flags = [
    ...Object.entries(load).map(([name, value]) => `${toFlagName(name)} ${shellQuote(value)}`),
    ...Object.entries(settings).map(([name, value]) => `--set ${name}=${value}`),
  ];
  const collection =
    at === null
      ? "no item collection is full within 12 months"
      : at !== undefined &&
        `the LSI's limit on an item collection rejects inserts ${formatStart(at)}`;
  const all = [...effects, ...(collection ? [collection] : [])];
  return `If ${condition}${flags.length === 0 ? "" : ` (${flags.join(" ")})`}, ${all.join(" and ")}.`;
}

function describeOpposite(opposite: TestedOpposite, isYes: boolean): string {
  const { changesAnswer, changesCost, throttledShare, collectionFullAt } = opposite;
  const throttling = throttledShare > 0 ? `, with ${shareText(throttledShare)} throttled` : "";
  const isCostTheCause = isYes && throttledShare === 0 && collectionFullAt === undefined;
  return formatOpposite(opposite, [
    ...(changesAnswer ? [`the answer is ${isYes ? "no" : "yes"}${throttling}`] : []),
    ...(changesCost || isCostTheCause ? [`it costs ${describeCostRange(opposite)}`] : []),
  ]);
}

/**
 * @param plan the same workload in the count-based model. If it is longer than the run, it shows
 * whether the load can last.
 */
export function formatRunAnswer(
  run: RunOutcome,
  plan: CapacityPlan | undefined,
  targets: CapacityTargets = {},
): CapacityAnswer {
  const { requests, throttled, failed, failureReason } = run;
  const { maxThrottled = 0 } = targets;
  const named = throttled > 0 ? matchLimits(run) : [];
  const sentences = throttled > 0 ? describeRunThrottling(run, named) : [];
  if (failed > 0)
    sentences.push(
      `${countText(failed)} of ${countOf(requests, "request")} were not served (${failureReason}).`,
    );
  if (sentences.length === 0) sentences.push(describeServedRun(run));
  const later = plan && selectLaterThrottling(plan, run.length);
  if (later) sentences.push(describeOutlook(later, named));
  if (plan !== undefined)
    sentences.push(...describeLaterCollection(plan), ...describeStreamDelay(plan));
  const isServed =
    !(plan !== undefined && plan.length > run.length && isCollectionFull(plan)) &&
    failed === 0 &&
    throttled <= maxThrottled * requests &&
    !(later && isThrottled(later, maxThrottled));
  return composeAnswer(isServed, sentences, plan, targets, run.overloads);
}

/** Returns the plan if it throttles after the end of a run, which has itself shown the time before. */
export const selectLaterThrottling = (plan: CapacityPlan, length: number) =>
  plan.length > length && isThrottled(plan, 0) && plan.limits.some(({ until }) => until > length)
    ? plan
    : undefined;

function describeServedRun({ requests, mainLimit }: RunOutcome): string {
  const served = `The table served all ${countOf(requests, "request")} of this run`;
  if (mainLimit === undefined) return `${served}.`;
  const { isUnfinished, demand = 0, capacity = demand, laterCapacity = capacity } = mainLimit;
  const outlook =
    isUnfinished && demand > laterCapacity ? " That rate cannot last at this capacity." : "";
  return `${served}, but only with retries: it throttled ${describeThrottling(mainLimit)}.${outlook}`;
}

/** Returns the plan's limit for most of the run's throttling, then one for the other direction. */
function matchLimits(run: RunOutcome): readonly ReachedLimit[] {
  const { mainLimit, limits } = run;
  const reached = limits.filter(({ direction }) => direction === (mainLimit?.access ?? direction));
  const main = reached.find(({ resource }) => resource === mainLimit?.resource.name) ?? reached[0];
  if (main === undefined) return [];
  const other = limits.find(({ direction }) => direction !== main.direction);
  return run.isThrottledBothWays && other !== undefined ? [main, other] : [main];
}

function describeRunThrottling(run: RunOutcome, [limit, other]: readonly ReachedLimit[]): string[] {
  const { throttled, unprocessed = 0 } = run;
  const words = [
    ...(unprocessed === 0 || unprocessed < throttled ? [unservedWords.throttled] : []),
    ...(unprocessed > 0 ? [unservedWords.unprocessed] : []),
  ];
  const count = `${countText(throttled)} of ${countOf(run.requests, "request")} were ${words.join(" or ")}`;
  if (limit === undefined) return [`${count} with ${run.throttlingReason}.`];
  // The plan names the limit, but only the run knows when its own throttling began.
  const start = formatStart(run.firstThrottledAfter ?? limit.from);
  return [
    `${count}, starting ${start}: ${describeShortfall(limit)}.`,
    ...describeLaterCapacity(run, limit),
    ...(other === undefined ? [] : [`In addition, ${describeShortfall(other)}.`]),
  ];
}

/** The plan has only one value of a limit. */
function describeLaterCapacity({ mainLimit }: RunOutcome, named: ReachedLimit): string[] {
  if (mainLimit?.laterCapacity === undefined) return [];
  const { limit, resource, laterCapacity } = mainLimit;
  return limit === named.kind && resource.name === named.resource && laterCapacity !== named.limit
    ? [`Throttling continued after that limit changed to ${formatUnits(laterCapacity, mainLimit)}.`]
    : [];
}

/** Describes the throttling of a plan that continues beyond the run. */
function describeOutlook(plan: CapacityPlan, named: readonly ReachedLimit[]): string {
  const { throttledShare, length, limits, finalOverloads = [] } = plan;
  const cannotLast = named.length === 0 && finalOverloads.some((each) => each.throttledShare);
  const isNamed = named.map(describeShortfall).includes(describeShortfall(limits[0]!));
  const cause = isNamed ? "" : describeMainLimit(limits);
  return `${cannotLast ? "This load cannot last:" : "If the load continues,"} ${shareText(throttledShare)} of requests are throttled in ${formatLongTime(length)}${cause}.`;
}

export const isThrottled = (plan: PlanThrottling, maxShare: number): boolean =>
  plan.throttledRequests >= minThrottledCount && plan.throttledShare > maxShare;

/** Returns an overload whose steady state misses the throttling target. */
export const findThrottlingOverload = (plan: CapacityPlan, { maxThrottled = 0 }: CapacityTargets) =>
  plan.finalOverloads?.find(({ throttledShare = 0 }) => throttledShare > maxThrottled);

/**
 * Lists the input that the plan leaves out, and that could make it miss a target which it meets.
 *
 * @param isServed whether the throttling target is met, if a run decides that instead of the plan
 */
export function listUnmodeled(
  plan: CapacityPlan,
  targets: CapacityTargets,
  isServed = !isThrottled(plan, targets.maxThrottled ?? 0),
): readonly string[] {
  const { unmodeled = [], withSkippedLines: complete } = plan;
  const linesMatter =
    complete !== undefined &&
    ((isServed && isThrottled(complete, targets.maxThrottled ?? 0)) ||
      (exceedsMaxCost(complete, targets) && !exceedsMaxCost(plan, targets)) ||
      (complete.consumerFallsBehind && plan.stream?.fallsBehindAt === undefined));
  return [...unmodeled, ...(linesMatter ? [describeSkippedCount(complete.lines)] : [])];
}

export const describePlacementRisk = (share: number): string =>
  `Throttling depends on which keys share a partition: about ${Math.round(100 * share)}% of the possible placements overload a partition at the peak rate, until it splits.`;

/** @param overloads those of the plan, and those that only a run shows */
function composeAnswer(
  meetsTarget: boolean,
  outcome: readonly string[],
  plan: CapacityPlan | undefined,
  targets: CapacityTargets,
  overloads = plan?.finalOverloads ?? [],
): CapacityAnswer {
  if (plan?.missingConsumers) {
    const ofTable = composeAnswer(
      meetsTarget,
      outcome,
      omitUnknownStream(plan),
      targets,
      overloads,
    );
    return qualifyAnswer(ofTable, describeMissingConsumers(plan.missingConsumers));
  }
  // The plan's stream has a sentence of its own.
  const overload = overloads.find(
    ({ kind, throttledShare = 1 }) =>
      !(plan && kind === "consumer") && throttledShare > (targets.maxThrottled ?? 0),
  );
  const isServed = meetsTarget && overload === undefined;
  const sentences =
    meetsTarget && overload
      ? [...outcome, `This load cannot last: ${describeOverload(overload)}.`]
      : outcome;
  const fallsBehindAt = plan?.stream?.fallsBehindAt;
  const isTooExpensive = plan !== undefined && exceedsMaxCost(plan, targets);
  const isYes = isServed && fallsBehindAt === undefined && !isTooExpensive;
  const cost = plan === undefined ? [] : describeCost(plan, targets);
  // The reason for a "No" comes first.
  const isCostFirst = isTooExpensive && isServed && fallsBehindAt === undefined;
  const parts = [`${getAnswerWord({ isYes })}.`, ...(isCostFirst ? cost : []), ...sentences];
  if (fallsBehindAt !== undefined) parts.push(describeLateConsumer(plan!.stream!));
  if (plan?.placementRisk !== undefined) parts.push(describePlacementRisk(plan.placementRisk));
  if (!isCostFirst) parts.push(...cost);
  if (isTooExpensive) parts.push(...describeAssumedCoverage(plan.derivedIndexes ?? []));
  else if (plan && !isServed)
    parts.push(...describeAssumedCoverage(listLimitingDerivedIndexes(plan)));
  const answer = { isYes, sentence: parts.join(" ") };
  if (plan === undefined) return answer;
  const { minThrottledShare = 0 } = plan;
  if (!isServed && minThrottledShare > (targets.maxThrottled ?? 0)) {
    const gap = `This assumes the lowest limits of auto scaling. With the highest, ${shareText(minThrottledShare)} are throttled.`;
    return qualifyAnswer(answer, gap);
  }
  // A missed throttling target decides the answer at any cost.
  const needsCost =
    isCostUnknown(plan, targets) && (isServed || targets.maxThrottled === undefined);
  const gaps = [
    ...listUnmodeled(plan, targets, isServed),
    ...(needsCost ? plan.missingCosts! : []),
  ];
  if (gaps.length === 0) return answer;
  return qualifyAnswer(answer, describeUnmodeled(gaps), plan.isTableUnresolved || needsCost);
}
