/** The standard columns of a scorecard, which describe any case of any scenario. */

import { countOf, countText, lengthText, shareText } from "../../sim/parts/text/number-text.ts";
import { listNotableLags } from "../facts/notable-lags.ts";
import { getCaseFacts } from "../facts/stored-facts.ts";
import { getMetrics } from "../results/metric-aliases.ts";
import type { OutcomeEntry } from "../results/outcome-result.ts";
import type { MeasuredCase } from "../results/run-result.ts";
import { describeOutageCell, describeServedBySide } from "./availability-cells.ts";
import { classifyCap } from "./cap.ts";
import { describeCaseOutcome } from "./case-outcome.ts";
import { guaranteeNames } from "./consistency.ts";
import {
  countFailures,
  describeReadOutage,
  describeStaleness,
  describeUnsent,
  groupFailures,
} from "./fact-text.ts";
import { capitalize, formatProblem, lowerFirst } from "./findings.ts";
import { isAssumed } from "./lag-text.ts";
import type { ScorecardCell, ScorecardColumn } from "./scorecard.ts";
import { describeThrottlingCauses } from "./throttling-text.ts";

type Describe = ScorecardColumn<MeasuredCase>["describe"];

const describeServed: Describe = (result) => {
  const facts = getCaseFacts(result);
  if (facts.requests === undefined) return undefined;
  const { served, total, failures } = facts.requests;
  const shares = groupFailures(failures, "cause").map(
    ({ name, count }) => `${shareText(count / total)} ${name}`,
  );
  const { machine, saturated } = facts.busiestResource ?? {};
  const problems = [
    describeReadOutage(facts),
    describeUnsent(facts.requests),
    saturated && `${machine} saturated`,
  ].filter(Boolean);
  return {
    tone: served < total || problems.length > 0 ? "degraded" : "good",
    text: shareText(served / total),
    detail: [`of ${countText(total)}`, ...shares, ...problems].join("; "),
  };
};

/** Only a guaranteed pass gets the tone of a good result. */
function withStanding({ notGuaranteed, ...entry }: OutcomeEntry): ScorecardCell {
  if (notGuaranteed === undefined) return entry;
  const explanation = entry.detail ?? notGuaranteed;
  return entry.tone === "good"
    ? {
        text: entry.text,
        detail: "not guaranteed",
        explanation,
        legend: '"Seen" means not guaranteed.',
      }
    : { ...entry, detail: "not guaranteed", explanation };
}

const describeReads: Describe = (result) => {
  const { consistency } = describeCaseOutcome(result);
  const { staleness } = getCaseFacts(result);
  const cell = consistency && withStanding(consistency);
  if (cell?.tone === "good") {
    const brief = formatProblem({ text: lowerFirst(cell.text), cause: cell.detail! });
    return { ...cell, brief: brief.replace(guaranteeNames["strong-reads"], "no stale reads") };
  }
  return staleness && cell?.text === capitalize(describeStaleness(staleness))
    ? { ...cell, brief: `${shareText(staleness.share)} stale` }
    : cell;
};

const describeLoss: Describe = (result) => {
  const { loss } = describeCaseOutcome(result);
  const cell = loss && withStanding(loss);
  if (cell?.tone === "good") return { ...cell, text: "None" };
  const [only, ...others] = getCaseFacts(result).writes.losses;
  const isCount = cell?.tone === "bad" && only && !only.isLowerBound && others.length === 0;
  return isCount ? { ...cell, brief: countText(only.count) } : cell;
};

const findLongestLag = (result: MeasuredCase) =>
  (getCaseFacts(result).lags ?? [])
    .filter(({ count }) => count > 0)
    .sort((one, other) => other.max - one.max)[0];

const lagMetrics = { index: "indexLagMax", region: "replicationLagMax", stream: "streamLagMax" };

/** True if the standard lag column shows this metric for every case. */
export const isLongestLag = (metric: string, cases: readonly MeasuredCase[]): boolean =>
  Object.values(lagMetrics).includes(metric) &&
  cases.every((each) => {
    const lag = findLongestLag(each);
    return lag ? lagMetrics[lag.kind] === metric : !Object.hasOwn(getMetrics(each), metric);
  });

const describeLag: Describe = (result) => {
  const facts = getCaseFacts(result);
  const lag = findLongestLag(result);
  if (lag === undefined) return undefined;
  const subject = { index: `GSI ${lag.name}`, region: `to ${lag.name}`, stream: "stream" }[
    lag.kind
  ];
  return {
    ...(listNotableLags(facts).includes(lag) && { tone: "degraded" }),
    text: `${lag.pending || lag.isLowerBound ? "≥\u00a0" : ""}${lengthText(lag.max)}`,
    detail: isAssumed(lag, facts) ? `${subject}, with an assumed delay` : subject,
  };
};

const describeThrottling: Describe = (result) => {
  const { requests, throttling, failsCapacity } = getCaseFacts(result);
  if (requests === undefined) return undefined;
  const { total, throttledAttempts } = requests;
  if (throttledAttempts > 0) {
    const count = countFailures(requests, "throttled");
    const text = count > 0 ? shareText(count / total) : countOf(throttledAttempts, "attempt");
    return { tone: "degraded", text, detail: describeThrottlingCauses(throttling) };
  }
  if (failsCapacity === "later")
    return { tone: "degraded", text: "Not yet", detail: "the table cannot sustain this load" };
  // Only a system with capacity units can throttle.
  return "writeUnits" in getMetrics(result) ? { tone: "good", text: "None" } : undefined;
};

export const describeCap: Describe = (result) => classifyCap(getCaseFacts(result));

export const sideColumn = { heading: "Served while partitioned", describe: describeServedBySide };

/** A column whose key is the name of a metric replaces that metric's column. */
export const standardColumns = {
  requestsServed: {
    heading: "Requests served",
    describe: describeServed,
    problem: "unserved requests",
  },
  longestOutage: {
    heading: "Longest write outage",
    describe: describeOutageCell,
    problem: "a write outage",
  },
  consistency: {
    heading: "Consistency",
    describe: describeReads,
    problem: "consistency anomalies",
  },
  lost: { heading: "Lost writes", describe: describeLoss, problem: "lost writes" },
  lag: { heading: "Max lag", describe: describeLag, problem: "a long lag" },
  throttling: { heading: "Throttled", describe: describeThrottling, problem: "throttling" },
} as const;
