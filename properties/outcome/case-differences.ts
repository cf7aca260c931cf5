/** Finds what distinguishes cases whose answers would read alike. */

import { dollarText, lengthText, shareText } from "../../sim/parts/text/number-text.ts";
import { getMetricLabel } from "../metrics/metric-labels.ts";
import type { OutageFacts } from "../results/incident.ts";
import type { CaseResult } from "../results/run-result.ts";

interface Figure {
  readonly label: string;
  readonly read: (result: CaseResult) => number | undefined;
  readonly format: (value: number) => string;
  /** Differences below this are noise, however large their ratio. */
  readonly resolution: number;
}

const share = { format: shareText, resolution: 0.01 };
const delay = { format: (value: number) => lengthText(value), resolution: 1e6 };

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
      read: ({ measures }) => measures[name]?.value,
      format: (milliseconds) => lengthText(1_000 * milliseconds),
      resolution: 2,
    }),
  ),
  {
    label: "cost per month",
    read: ({ capacity }) => capacity?.monthlyCost,
    format: (value) => dollarText(value),
    resolution: 1,
  },
];

/** Two values read alike unless one is at least this many times the other. */
const minRatio = 1.5;

interface Draft {
  readonly result: CaseResult;
  readonly text: string;
  /** What the worst finding is about. */
  readonly kind: string;
}

/** Returns the figure in which a case differs most from those whose answers read like its own. */
export function describeDifference(own: Draft, all: readonly Draft[]): string | undefined {
  const values = figures.flatMap((figure) => {
    const value = figure.read(own.result);
    return value === undefined ? [] : { ...figure, value, text: figure.format(value) };
  });
  const differences = all
    .filter((other) => other !== own && other.kind === own.kind)
    .flatMap(({ result }) => {
      const large = values
        .map((each) => {
          const ratio = (each.value + each.resolution) / (each.read(result)! + each.resolution);
          return { ...each, ratio: Math.max(ratio, 1 / ratio) };
        })
        .filter(({ ratio }) => ratio >= minRatio);
      return large.some(({ text }) => own.text.includes(text)) ? [] : large;
    });
  const [largest] = differences.sort((one, other) => other.ratio - one.ratio);
  return largest && `${largest.label}: ${largest.text}`;
}
