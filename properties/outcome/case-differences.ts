/** Finds what distinguishes cases whose answers would read alike. */

import { dollarText, lengthText, plainText, shareText } from "../../sim/parts/text/number-text.ts";
import { getMetricLabel } from "../metrics/metric-labels.ts";
import type { OutageFacts } from "../results/incident.ts";
import type { CaseResult } from "../results/run-result.ts";
import { hasFigure } from "./findings.ts";

interface Figure {
  readonly label: string;
  readonly read: (result: CaseResult) => number | undefined;
  readonly format: (value: number) => string;
  /** Differences below this are noise, however large their ratio. */
  readonly resolution: number;
}

const share = { format: shareText, resolution: 0.01 };
const delay = { format: (value: number) => lengthText(value), resolution: 5e5 };

const getLength = (outage: OutageFacts | undefined) => outage && outage.until - outage.from;

const latencies = ["write", "strongRead", "eventualRead"].flatMap((kind) =>
  ["P50", "P99"].map((statistic) => `${kind}Latency${statistic}`),
);

const figures: readonly Figure[] = [
  { ...delay, label: "longest wait", read: ({ facts }) => facts.requests?.longestWait },
  { ...delay, label: "write outage", read: ({ facts }) => getLength(facts.outage) },
  { ...delay, label: "read outage", read: ({ facts }) => getLength(facts.readOutage) },
  {
    ...delay,
    label: "longest lag",
    read: ({ facts: { lags } }) => lags && Math.max(0, ...lags.map(({ max }) => max)),
  },
  {
    ...share,
    label: "not served",
    read: ({ facts: { requests } }) => requests && 1 - requests.served / requests.total,
  },
  { ...share, label: "stale reads", read: ({ facts }) => facts.staleness?.share },
  ...latencies.map(
    (name): Figure => ({
      label: getMetricLabel(name),
      // During an outage, a percentile only shows how many requests waited for its end.
      read: ({ measures, facts }) =>
        (facts.outage ?? facts.localOutage) ? undefined : measures[name]?.value,
      format: (milliseconds) => lengthText(1_000 * milliseconds),
      resolution: 2,
    }),
  ),
  {
    label: "sustained rate",
    read: ({ facts }) => facts.overloads?.[0]?.supply,
    format: (value) => plainText(value),
    resolution: 0,
  },
  {
    label: "cost per month",
    read: ({ capacity }) => capacity?.monthlyCost,
    format: (value) => dollarText(value),
    resolution: 1,
  },
];

/** Two figures read alike below the first ratio, and another is worth stating from the second. */
const [distinctRatio, notableRatio] = [1.25, 2];

const getRatio = (one = Number.NaN, other = Number.NaN, resolution = 0): number =>
  (Math.max(one, other) + resolution) / (Math.min(one, other) + resolution);

interface Draft {
  readonly result: CaseResult;
  readonly text: string;
  /** What the worst finding is about. */
  readonly kind: string;
}

/**
 * Returns the figure in which a case differs most from those whose answers read like its own.
 *
 * @param named the metrics that the answers state
 */
export function describeDifference(
  own: Draft,
  all: readonly Draft[],
  named: readonly string[] = [],
): string | undefined {
  const { measures } = own.result;
  const values = figures.flatMap((figure) => {
    const value = figure.read(own.result);
    return value === undefined ? [] : { ...figure, value, text: figure.format(value) };
  });
  const differences = all
    .filter((other) => other !== own && other.kind === own.kind)
    .filter(({ result }) =>
      named.every(
        (it) => !(getRatio(measures[it]?.value, result.measures[it]?.value) >= distinctRatio),
      ),
    )
    .flatMap(({ result }) => {
      const large = values
        .map((it) => ({ ...it, ratio: getRatio(it.value, it.read(result), it.resolution) }))
        .filter(({ ratio }) => ratio >= distinctRatio);
      return large.some(({ text }) => hasFigure(own.text, text)) ? [] : large;
    });
  const [largest] = differences.sort((one, other) => other.ratio - one.ratio);
  return largest && largest.ratio >= notableRatio ? `${largest.label}: ${largest.text}` : undefined;
}
