import { computeWilsonInterval } from "../../reports/statistics/wilson.ts";
import { shareText } from "../../sim/parts/text/number-text.ts";

export interface FailureRateInterval {
  readonly low: number;
  readonly high: number;
}

/**
 * Returns a 95% confidence interval (Wilson) for the fraction of all seeds that fail, given that
 * `failed` of `runs` failed. If none failed, uses the rule of three: the upper bound is 3 / `runs`
 * (Hanley and Lippman-Hand 1983).
 */
export function estimateFailureRate(failed: number, runs: number): FailureRateInterval {
  const interval = computeWilsonInterval(failed, runs);
  if (interval === undefined) return { low: 0, high: 1 };
  if (failed === 0) return { low: 0, high: Math.min(1, 3 / runs) };
  // Wilson's lower bound is several times too high for one failure, where a search usually stops.
  return { low: failed === 1 ? 0.025 / runs : interval.low, high: interval.high };
}

/** Formats an interval: "fewer than 0.3 %" if no run failed, otherwise "1.2 % to 4 %". */
export function formatFailureRate(broken: number, { low, high }: FailureRateInterval): string {
  if (broken > 0) return `${shareText(low)} to ${shareText(high)}`;
  if (high >= 1) return "too few runs";
  // After very many runs, two decimal places would round the bound to zero.
  const bound = high < 0.0001 ? `${Number((100 * high).toPrecision(1))} %` : shareText(high);
  return `fewer than ${bound}`;
}

/** States the failure rate in a sentence. Up to three runs without a failure give no bound. */
export const describeFailureRate = (broken: number, interval: FailureRateInterval): string =>
  broken > 0 || interval.high < 1
    ? `with 95 % confidence, ${formatFailureRate(broken, interval)} of all seeds fail a check`
    : "these runs are too few to estimate how many seeds fail a check";
