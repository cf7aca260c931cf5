import type { Measure } from "../../properties/results/measure.ts";
import type { StalenessCurve } from "../../properties/results/run-result.ts";
import { countText, lengthText, shareText } from "../../sim/parts/text/number-text.ts";
import { renderCollapsedPanel } from "../layout/collapsed-panel.ts";
import { type HtmlColumn, renderHtmlTable } from "../layout/table.ts";
import { buildDistributionChart, buildVisibilityRow, readTypeNames } from "../lead/lag-rows.ts";
import {
  computeVisibilityPoints,
  findVisibilityTime,
  minItemsPerInterval,
  type VisiblePoint,
} from "../statistics/visibility.ts";
import { type Markup, markup } from "../text/escape.ts";
import type { CaseView } from "../viewer/case-view.ts";
import { renderChart } from "../viewer/figure.ts";

interface StalenessRow extends StalenessCurve {
  readonly points: readonly VisiblePoint[];
}

/**
 * Renders how soon reads return acknowledged writes. Returns false if the run has no staleness data
 * for replicas, indexes or Regions.
 */
export function renderStalenessPanel(view: CaseView): Markup | false {
  const { staleness = [] } = view.recording.result;
  if (staleness.length === 0) return false;
  const rows = staleness.map(
    (curve): StalenessRow => ({ ...curve, points: computeVisibilityPoints(curve) }),
  );
  return renderCollapsedPanel(
    `case-${view.number}-staleness`,
    "Staleness",
    "How soon after a write is acknowledged do reads return it?",
    [
      markup`<div class="wide" tabindex="0">${renderSummaryTable(rows, view.recording.result.measures)}</div>
<p class="small soft note">A read is N behind if it missed N newer versions of the item that were acknowledged before it began.${hasSessions(rows) && " The last three columns count reads that missed the client's own write, returned an older version than its earlier read of the same type, or missed a causally earlier write."}</p>`,
      renderChart(buildDistributionChart("visibility", staleness.map(buildVisibilityRow)), view, {
        caption: `The shares of reads that returned a write (or a newer one) and that missed it, by the time since it was acknowledged. Delays without reads are blank, and those over 10 s count as 10 s. Steps with under ${minItemsPerInterval} reads are merged.`,
      }),
    ],
  );
}

/** Each client stays in one Region, so session guarantees do not apply to other Regions' writes. */
const hasSessions = (rows: readonly StalenessRow[]): boolean =>
  rows.some(({ reads }) => reads !== "region");

function renderSummaryTable(
  rows: readonly StalenessRow[],
  metrics: Readonly<Record<string, Measure>>,
): Markup {
  // `row.behind[n]` counts the reads that were n versions behind.
  const behindColumn = (head: string, from: number, until?: number): HtmlColumn<StalenessRow> => ({
    head,
    number: true,
    cell: (row) =>
      shareText(row.behind.slice(from, until).reduce((sum, count) => sum + count, 0) / row.items),
  });
  const violationColumn = (head: string, name: string): HtmlColumn<StalenessRow> => ({
    head,
    number: true,
    cell: ({ reads }) => {
      const measure = metrics[`${reads}${name}`];
      return measure === undefined ? "–" : countText(measure.value);
    },
  });
  const sessionColumns = [
    violationColumn("Own write missed", "ReadYourWritesViolations"),
    violationColumn("Not monotonic", "MonotonicReadsViolations"),
    violationColumn("Not causal", "CausalityViolations"),
  ];
  return renderHtmlTable({
    columns: [
      {
        head: "Reads",
        cell: ({ reads }: StalenessRow) => markup`<b>${readTypeNames[reads]}</b>`,
      },
      { head: "Items read", number: true, cell: ({ items }) => countText(items) },
      {
        head: "99% see the write",
        number: true,
        cell: ({ points }) => formatVisibilityTime(points),
      },
      behindColumn("Up to date", 0, 1),
      behindColumn("1 behind", 1, 2),
      behindColumn("2 to 4", 2, 5),
      behindColumn("5 or more", 5),
      ...(hasSessions(rows) ? sessionColumns : []),
    ],
    rows,
  });
}

function formatVisibilityTime(points: readonly VisiblePoint[]): string {
  const from = findVisibilityTime(points, 0.99);
  if (from === undefined) return "not reached";
  return from === 0 ? "immediately" : `after ${lengthText(from)}`;
}
