/** Checks `--max-throttled` and `--max-cost` as expectations, with one result for each. */

import { dollarText, noBreak, shareText } from "../../sim/parts/text/number-text.ts";
import { describeOverload } from "../outcome/load-text.ts";
import type { CapacityAnswer, CapacityTargets } from "../results/capacity-result.ts";
import type { PropertyResult } from "../results/run-result.ts";
import type { Verdict } from "../results/verdict.ts";
import { findThrottlingOverload, listUnmodeled } from "./capacity-answer.ts";
import { formatLongTime } from "./capacity-limit-text.ts";
import type { CapacityPlan } from "./capacity-plan.ts";
import { missesMaxCost, missesMaxThrottled } from "./capacity-verdict.ts";
import { computeLimitedCost, isCostUnknown } from "./cost-answer.ts";

interface Measurement {
  readonly name: string;
  readonly subject: string;
  readonly statement: string;
  readonly limit: string;
  readonly measured: string | undefined;
  readonly isMissed: boolean;
  /** What the plan leaves out, and could change the measured value. */
  readonly gaps: readonly string[];
}

/**
 * @param throttledShare the larger share of the run and of its plan, or undefined if it is not known
 */
export function checkLimits(
  targets: CapacityTargets,
  { isYes, isUnknown }: Pick<CapacityAnswer, "isYes" | "isUnknown">,
  throttledShare: number | undefined,
  plan: CapacityPlan | undefined,
): { readonly missesTargets: boolean; readonly limits?: readonly PropertyResult[] } {
  const all = [measureThrottling(targets, throttledShare, plan), measureCost(targets, plan)].filter(
    (each) => each !== undefined,
  );
  const isOpen = ({ gaps }: Measurement): boolean => plan === undefined || gaps.length > 0;
  const missesTargets = all.some(({ isMissed }) => isMissed);
  const isInDoubt = isUnknown || missesTargets || (!isYes && plan !== undefined);
  // Unknown costs leave the limit on throttling decided, but some limit must show an unknown answer.
  const isUndecided = (each: Measurement) =>
    all.some(isOpen) ? isInDoubt && isOpen(each) : isUnknown;
  const limits = all.map((each) =>
    toResult(each, each.isMissed ? "broken" : isUndecided(each) ? "unknown" : "holds"),
  );
  return { missesTargets, ...(limits.length > 0 && { limits }) };
}

/** Lists what could make a plan miss a target that it meets. See `listUnmodeled` for `isServed`. */
export function listLimitGaps(plan: CapacityPlan, targets: CapacityTargets, isServed: boolean) {
  const overload = isServed && findThrottlingOverload(plan, targets);
  return [
    ...listUnmodeled(plan, targets, isServed),
    ...(overload ? [`the steady state, in which ${describeOverload(overload)}`] : []),
  ];
}

function measureThrottling(
  targets: CapacityTargets,
  share: number | undefined,
  plan: CapacityPlan | undefined,
): Measurement | undefined {
  const { maxThrottled } = targets;
  if (maxThrottled === undefined) return undefined;
  const limit = `${Number((100 * maxThrottled).toPrecision(12))}${noBreak}%`;
  const isMissed = share !== undefined && missesMaxThrottled(targets, share, plan);
  const period = plan && share === plan.throttledShare ? ` in ${formatLongTime(plan.length)}` : "";
  const format = (value: number) => formatAgainst(value, maxThrottled, shareText);
  const measured =
    isMissed && plan?.isTableUnresolved
      ? `${format(plan.minThrottledShare!)} or more`
      : share === undefined
        ? undefined
        : format(share) + period;
  return {
    name: "max-throttled",
    subject: "requests throttled",
    statement: `At most ${limit} of the requests are throttled after their retries, in the run and if its load continues.`,
    limit,
    measured,
    isMissed,
    gaps: plan ? listLimitGaps(plan, { maxThrottled }, !isMissed) : [],
  };
}

function measureCost(
  targets: CapacityTargets,
  plan: CapacityPlan | undefined,
): Measurement | undefined {
  if (targets.maxCost === undefined) return undefined;
  const limit = dollarText(targets.maxCost);
  // Without a limit on throttling, the cost includes the capacity that the table lacks.
  const scope = targets.maxThrottled === undefined ? "Serving every request" : "The table";
  const isUnthrottled = plan?.unthrottledCost !== undefined && targets.maxThrottled === undefined;
  return {
    name: "max-cost",
    subject: "monthly cost",
    statement: `${scope} costs at most ${limit} in each of the first 12 months.`,
    limit,
    measured:
      plan &&
      formatAgainst(computeLimitedCost(plan, targets), targets.maxCost, dollarText) +
        (isUnthrottled ? " without throttling" : ""),
    isMissed: missesMaxCost(targets, plan),
    gaps: [
      // Further throttling is the concern of its own limit, if it has one.
      ...(plan
        ? listLimitGaps(plan, targets, targets.maxThrottled === undefined && !isUnthrottled)
        : []),
      ...(plan && isCostUnknown(plan, targets) ? plan.missingCosts! : []),
    ],
  };
}

/** Rounding must not make an exceeded limit look met. */
const formatAgainst = (value: number, limit: number, format: (value: number) => string): string =>
  value > limit && format(value) === format(limit) ? `just over ${format(limit)}` : format(value);

function toResult(measurement: Measurement, verdict: Verdict): PropertyResult {
  const { name, subject, statement, measured, gaps } = measurement;
  const range = `at most ${measurement.limit}`;
  const gap = gaps.length > 0 ? `the plan leaves out ${gaps.join(", and ")}` : undefined;
  const doubt = { holds: gap, unknown: gap ?? "the capacity answer is unknown", broken: undefined };
  const comparison = measured && `measured ${measured}`;
  return {
    name,
    kind: "figure",
    label: `${subject} ${range} (--${name})`,
    statement,
    source: `--${name}`,
    expected: "holds",
    because: undefined,
    verdict,
    expectation: verdict,
    checked: measured === undefined ? 0 : 1,
    reason: [comparison, doubt[verdict]].filter(Boolean).join(", but "),
    at: undefined,
    operations: [],
    order: [],
    limit: { subject: `${subject} (--${name})`, range, measured: measured ?? "–" },
  };
}
