/** Keeps the scorecard cells of each run, and selects the median and the worst of each column. */

import { getLength } from "../../sim/client/outage.ts";
import { unservedWords } from "../../sim/client/unserved.ts";
import { isSevereLoss } from "../facts/losses.ts";
import { omitSmallSamples } from "../facts/small-samples.ts";
import { listOutageColumns } from "../outcome/availability-cells.ts";
import { getLongestWait, listStandardColumns, namedColumns } from "../outcome/case-cells.ts";
import { describeConsistency } from "../outcome/consistency.ts";
import { countFailures } from "../outcome/fact-text.ts";
import { capitalize, type Problem } from "../outcome/findings.ts";
import { listViolations } from "../outcome/violations.ts";
import type { CaseFacts } from "../results/case-facts.ts";
import type { MeasuredCase } from "../results/run-result.ts";
import type {
  CaseSample,
  CellSpread,
  CellText,
  SampleCell,
  Statistic,
} from "../results/study-result.ts";
import type { SideFacts } from "../results/table-facts.ts";
import { type CellBounds, findCellBounds, listSidesOfColumn } from "./cell-bounds.ts";
import { computeBoundedStatistics } from "./distribution.ts";
import { formatBoundedStatistic } from "./study-wording.ts";

const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);
const findMax = (values: readonly number[]) => Math.max(0, ...values);

const measureOutages = (outages: readonly CaseFacts["outage"][]) =>
  findMax(outages.flatMap((each) => (each ? getLength(each) : [])));

function measureUnserved(sides: readonly SideFacts[]): number {
  const counts = sides.flatMap(({ reads, writes }) => [reads, writes]);
  return 1 - sum(counts.map(({ served }) => served)) / sum(counts.map(({ sent }) => sent));
}

const getUnserved = ({ requests }: CaseFacts) => 1 - requests!.served / requests!.total;
const getThrottled = ({ requests }: CaseFacts) =>
  countFailures(requests, "throttled") / requests!.total;

const getStaleQueries = ({ queries = [] }: CaseFacts) =>
  sum(queries.map(({ stale }) => stale)) / sum(queries.map(({ total }) => total));

type Harm = Pick<SampleCell, "rank" | "size">;

/** The ranks are in the order in which the cell chooses its finding. A bar draws the size, a share. */
function measureInconsistency(facts: CaseFacts, result: MeasuredCase): Harm {
  const found = describeConsistency(result, facts, listViolations(result));
  const [[anomaly], [weakRead]] = [found.anomalies, found.weakReads];
  const getShare = (problem?: Problem) => (problem?.count ?? 0) / (facts.requests?.total ?? 1);
  if (anomaly) return { rank: 4, size: getShare(anomaly) };
  if (facts.staleness?.share) return { rank: 3, size: facts.staleness.share };
  if (getStaleQueries(facts)) return { rank: 2, size: getStaleQueries(facts) };
  // Conflicting versions have a count without a check, and are the mildest finding.
  const isUnordered = weakRead && (found.hasFailedCheck || !weakRead.count);
  return { ...(isUnordered && { rank: 1 }), size: getShare(weakRead) };
}

/** The cell states only the largest loss, or the largest severe one if there is any. */
function measureLoss({ writes: { losses } }: CaseFacts): Harm {
  const severe = losses.find(({ kind }) => isSevereLoss(kind));
  return severe ? { rank: 1, size: severe.count } : { size: losses[0]?.count ?? 0 };
}

/** The amount of harm in each column, in the order of the columns. */
const sizes: Readonly<Record<string, (facts: CaseFacts, result: MeasuredCase) => number | Harm>> = {
  requestsServed: getUnserved,
  requestsFailed: getUnserved,
  // Any throttled request is worse than attempts whose retries were served.
  throttling: (facts) => getThrottled(facts) || -1 / (1 + facts.requests!.throttledAttempts),
  longestWait: (_, result) => getLongestWait(result),
  longestOutage: (facts) => measureOutages([facts.outage, facts.localOutage, facts.minorityOutage]),
  consistency: measureInconsistency,
  staleQueries: getStaleQueries,
  lost: measureLoss,
  lag: ({ lags = [] }) => findMax(lags.map(({ max }) => max)),
};

export const columnOrder = [...Object.keys(sizes), "notServed"];

/** Returns the standard cells of a run, and those that a metric or another run may call for. */
export function sampleCells(result: MeasuredCase): readonly SampleCell[] {
  const { facts } = result;
  const standard = listStandardColumns([result]);
  const named = new Map(Object.keys(sizes).map((key) => [namedColumns.get(key)!, key]));
  const outages = listOutageColumns([result]).map(({ heading }) => heading);
  return [...new Set([...named.keys(), ...standard])].flatMap((column): SampleCell | [] => {
    const { heading, describe } = column;
    const { text, brief, tone } = describe(omitSmallSamples(result)) ?? {};
    if (text === undefined) return [];
    const sides = listSidesOfColumn(facts, heading);
    const key = named.get(column) ?? (outages.includes(heading) ? "longestOutage" : "notServed");
    const harm = named.has(column)
      ? sizes[key]!(facts, result)
      : key === "notServed"
        ? measureUnserved(sides)
        : measureOutages(sides.map(({ outage }) => outage));
    return {
      ...{ key, heading, text },
      ...(typeof harm === "number" ? { size: harm || 0 } : harm),
      ...(brief && { brief }),
      ...(tone && { tone }),
      ...(standard.includes(column) && { isStandard: true }),
    };
  });
}

const toneRanks = { good: 0, unknown: 1, degraded: 2, bad: 3 };

const compareTones = (one: SampleCell, other: SampleCell): number =>
  toneRanks[one.tone ?? "good"] - toneRanks[other.tone ?? "good"];

const compareCells = (one: SampleCell, other: SampleCell): number =>
  Number(one.tone === "bad") - Number(other.tone === "bad") ||
  (one.rank ?? 0) - (other.rank ?? 0) ||
  one.size - other.size ||
  compareTones(one, other) ||
  (one.text < other.text ? -1 : 1);

/**
 * Adds what the worst run does not show: the gravest tone, which a shorter wait or lag can have, and
 * the other ways in which requests were not served, because those have no order.
 */
function includeOtherRuns(worst: CellText, cells: readonly SampleCell[]): CellText {
  const { key, tone } = cells.toSorted(compareTones).at(-1)!;
  const others = Object.values(key === "requestsFailed" ? unservedWords : {}).filter(
    (word) => !worst.text.includes(word) && cells.some(({ text }) => text.includes(word)),
  );
  return {
    ...worst,
    ...(others.length > 0 && { text: `${worst.text}; some ${others.join(" or ")} in other runs` }),
    ...(tone && tone !== "good" && { tone }),
  };
}

interface CellCount {
  readonly cell: SampleCell;
  readonly runs: number;
  readonly bounds: CellBounds | undefined;
}

/** Counts equal cells together. Of each single run, it keeps only the bounds. */
export class CellCounts {
  private readonly columns = new Map<string, Map<string, CellCount>>();
  private readonly bounds = new Map<string, { lowest: number[]; highest: number[] }>();

  add(cell: SampleCell, sample: CaseSample): void {
    const bounds = findCellBounds(cell, sample);
    if (bounds) {
      const all = this.bounds.get(cell.heading) ?? { lowest: [], highest: [] };
      this.bounds.set(cell.heading, all);
      all.lowest.push(bounds.lower);
      all.highest.push(bounds.upper);
    }
    const counts = this.columns.get(cell.heading) ?? new Map();
    this.columns.set(cell.heading, counts);
    const id = JSON.stringify({ ...cell, size: undefined });
    const { cell: earlier = cell, runs = 0 } = counts.get(id) ?? {};
    counts.set(id, { cell: earlier.size > cell.size ? earlier : cell, runs: runs + 1, bounds });
  }

  summarize(): readonly CellSpread[] {
    return [...this.columns.keys()]
      .sort((one, other) => (one < other ? -1 : 1))
      .map((heading) => {
        const counts = [...this.columns.get(heading)!]
          .sort(([one], [other]) => (one < other ? -1 : 1))
          .map(([, each]) => each)
          .sort((one, other) => compareCells(one.cell, other.cell));
        const count = sum(counts.map(({ runs }) => runs));
        let rank = 0;
        const median = counts.find(({ cell, runs }) => {
          rank += runs;
          // Of two middle runs, a metric's median is the one with the lower value. The
          // unserved share is from the same run as the served one.
          return cell.key.startsWith("requests") ? 2 * rank > count : 2 * rank >= count;
        })!;
        const isStandard = counts.some(({ cell }) => cell.isStandard);
        const show = (run: CellCount, statistic: Statistic) => {
          const { text, brief, tone } = run.cell;
          return {
            text: (count > 1 && this.formatLength(run, statistic)) || text,
            ...(brief && { brief }),
            ...(tone && { tone }),
          };
        };
        const cells = counts.map(({ cell }) => cell);
        return {
          key: median.cell.key,
          heading,
          isStandard,
          count,
          median: show(median, "p50"),
          worst: includeOtherRuns(show(counts.at(-1)!, "worst"), cells),
        };
      });
  }

  /** Replaces the bounds of the run at a statistic's rank with those of the statistic. */
  private formatLength({ cell, bounds }: CellCount, statistic: Statistic): string | undefined {
    if (bounds?.suffix === undefined) return undefined;
    const { lowest, highest } = this.bounds.get(cell.heading)!;
    const statistics = computeBoundedStatistics(lowest, highest, bounds.metric);
    return (
      capitalize(formatBoundedStatistic(bounds.metric, "ms", statistics, statistic)) + bounds.suffix
    );
  }
}
