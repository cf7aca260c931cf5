/** The data, legend and stacked bars that the availability and partition pictures share. */

import { countOf, lengthText, shareText } from "../../../properties/number-text.ts";
import { isWeak } from "../../../sim/client/history.ts";
import { chooseBinWidth } from "../../bins.ts";
import type { CaseView } from "../../case-view.ts";
import type { PlotScale } from "../../drawing/frame.ts";
import { renderLegend } from "../../drawing/legend.ts";
import { join, type Markup, markup } from "../../escape.ts";
import {
  type Binning,
  type ClientRequest,
  changesData,
  chooseSlowLatency,
  classifyOutcome,
  isServed,
  listClientRequests,
  type OutcomeBin,
  type RequestOutcome,
  requestOutcomes,
} from "./request-outcomes.ts";

export interface RequestChart extends Binning {
  /** The end of the time axis. */
  readonly until: number;
  readonly requests: ReadonlyMap<CaseView, readonly ClientRequest[]>;
}

/** A run that was stopped ends before its workload does. */
export const getWorkloadEnd = ({ recording }: CaseView): number =>
  Math.min(recording.loadEnds, recording.result.virtualTime);

/**
 * Chooses scales that all shown cases share. Returns undefined if none of them has a request.
 * @param requestsPerBin the average below which a bin would show mostly noise
 */
export function prepareRequestChart(
  leadCases: readonly CaseView[],
  requestsPerBin: number,
): RequestChart | undefined {
  const requests = new Map(leadCases.map((view) => [view, listClientRequests(view.recording)]));
  const count = Math.max(0, ...[...requests.values()].map(({ length }) => length));
  if (count === 0) return undefined;
  const until = Math.max(...leadCases.map(getWorkloadEnd));
  const maxBins = Math.min(Math.max(count / requestsPerBin, 40), leadCases.length > 1 ? 120 : 240);
  return {
    until,
    requests,
    width: chooseBinWidth({ from: 0, until }, maxBins),
    slowLatency: chooseSlowLatency([...requests.values()]),
  };
}

/** Outcomes differ by pattern as well as color. */
const patterns: Partial<Record<RequestOutcome, string>> = { throttled: "dots", failed: "diagonal" };

const drawArea = (outcome: RequestOutcome, path: Markup): Markup =>
  markup`<path class="requests-${outcome}" d="${path}"/>${patterns[outcome] && markup`<path class="${patterns[outcome]} faded" d="${path}"/>`}`;

export const createOutcomeEntry = (outcome: RequestOutcome, text: string) => ({
  shape: drawArea(outcome, markup`M1 2h24v12H1z`),
  text,
});

export const noRequestsEntry = {
  shape: markup`<path class="no-requests" d="M1 8h24"/>`,
  text: "no requests sent",
};

/** Lists only the outcomes that occur. */
export function renderOutcomeLegend(
  { requests, slowLatency }: RequestChart,
  otherEntries: Parameters<typeof renderLegend>[0] = [],
): Markup {
  const present = new Set<RequestOutcome>();
  for (const list of requests.values())
    for (const request of list) present.add(classifyOutcome(request, slowLatency));
  const texts: Record<RequestOutcome, string> = {
    served: "served",
    stale: "served with stale data",
    slow: `delayed by over ${lengthText(slowLatency)}, then served`,
    throttled: "throttled",
    failed: "failed or timed out",
  };
  const entries = requestOutcomes
    .filter((outcome) => present.has(outcome))
    .map((outcome) => createOutcomeEntry(outcome, texts[outcome]));
  return renderLegend([...entries, ...otherEntries]);
}

/** An outcome that occurs is at least this high, so that one failure among many is visible. */
const minSegmentHeight = 1.5;

/** Stacks the outcomes of each bin upward from `base`, to the height that `getHeight` returns. */
export function drawOutcomeBars(
  bins: readonly OutcomeBin[],
  { x }: PlotScale,
  base: number,
  getHeight: (bin: OutcomeBin) => number,
): readonly Markup[] {
  const stackedHeights = bins.map(() => 0);
  return requestOutcomes.flatMap((outcome) => {
    const bars = bins.flatMap((bin, index) => {
      if (bin[outcome] === 0) return [];
      const height = (getHeight(bin) * bin[outcome]) / bin.total;
      stackedHeights[index]! += height;
      const top = base - Math.max(stackedHeights[index]!, minSegmentHeight);
      return markup`M${x(bin.from)} ${top}H${x(bin.until)}v${Math.max(height, minSegmentHeight)}H${x(bin.from)}z`;
    });
    return bars.length === 0 ? [] : drawArea(outcome, join(bars));
  });
}

/** For example, "84.3 % of 3,900 requests served (81.6 % of writes)". */
export function describeServed(requests: readonly ClientRequest[]): string {
  if (requests.length === 0) return "No requests were sent";
  const formatShare = (all: readonly ClientRequest[]): string =>
    shareText(all.filter(isServed).length / all.length);
  const share = formatShare(requests);
  const writeRequests = requests.filter(changesData);
  const writeShare = writeRequests.length === 0 ? share : formatShare(writeRequests);
  return `${share} of ${countOf(requests.length, "request")} served${writeShare === share ? "" : ` (${writeShare} of writes)`}`;
}

/** For example, "12 stale reads (0.65 % of reads)". Returns undefined if there are none. */
export function describeStaleReads(requests: readonly ClientRequest[]): string | undefined {
  const stale = requests.filter(({ isStale }) => isStale);
  if (stale.length === 0) return undefined;
  const reads = requests.filter(({ last }) => last.kind === "get" && last.outcome === "ok");
  const comparable = stale.every(({ last }) => isWeak(last))
    ? reads.filter(({ last }) => isWeak(last))
    : reads;
  const subject = comparable.length < reads.length ? "eventual reads" : "reads";
  return `${countOf(stale.length, "stale read")} (${shareText(stale.length / comparable.length)} of ${subject})`;
}
