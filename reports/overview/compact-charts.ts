/** Reduces the time charts of a report to the rows that explain a scenario's answer. */

import type { CaseRecording } from "../../properties/results/run-result.ts";
import { buildLagCharts } from "../lead/lag-lead.ts";
import type { LeadInput } from "../lead/lead-picture.ts";
import type { Picture } from "../lead/picture-choice.ts";
import { buildNodeLanes } from "../lead/requests/node-lanes.ts";
import { buildOutcomeRows, buildSideRows, buildTimeline } from "../lead/requests/request-charts.ts";
import { buildThrottlingCharts } from "../lead/throttling/throttling-lead.ts";
import { findMax } from "../statistics/collections.ts";
import type { CaseView } from "../viewer/case-view.ts";
import type { Chart, LaneRow, Row } from "../viewer/chart.ts";
import { binRequests, listBinEdges } from "../viewer/request-rows.ts";
import { requestFlags } from "../viewer/request-table.ts";
import { findPeak } from "../viewer/series-row.ts";

const [maxLanes, maxRowHeight, binCount] = [5, 130, 20];

/** Returns the replicas of one group. If it has many, those that changed most are kept. */
function buildReplicaLanes(recording: CaseRecording): LaneRow[] {
  const lanes = buildNodeLanes(recording, Number.POSITIVE_INFINITY);
  const own = lanes.filter(({ group, isDetail }) => !isDetail && group === lanes[0]!.group);
  const byChanges = own.toSorted((one, other) => other.intervals.length - one.intervals.length);
  return own
    .filter((lane) => byChanges.indexOf(lane) < maxLanes)
    .map((lane) => ({
      ...lane,
      height: 16,
      // The ballot numbers are left to the report.
      intervals: lane.intervals.map((each) => ({ ...each, label: each.label.replace(/,.*/, "") })),
    }));
}

/** The scorecard has each side's outage, and the band names the zones. */
function buildBriefSideRows(view: CaseView): Row[] {
  const rows = buildSideRows(view, 44);
  if (rows.every(({ clients }) => clients === rows[0]!.clients)) return [];
  const isMinority = ({ label }: Row) => Number(label.startsWith("Minority"));
  return rows
    .map(({ label, note = "", brackets: _, ...row }) => ({
      ...row,
      label: label.replace(/ \(.*\)/, ""),
      note: note.replace(" while partitioned", ""),
    }))
    .sort((one, other) => isMinority(other) - isMinority(one));
}

/** Returns no charts unless the main case has rows. Other cases then show at least their requests. */
function buildRequestCharts(
  { leadCases }: LeadInput,
  title: string,
  buildRows: (view: CaseView) => readonly Row[],
): readonly Chart[] {
  const rowsByCase = leadCases.map(buildRows);
  if (!rowsByCase[0]?.length) return [];
  const timelines = leadCases.map((view) => buildTimeline(view, [], title));
  const span = { from: 0, until: findMax(timelines.map((each) => each.span.until)) };
  const charts = leadCases.map((view, pane) => {
    const own = rowsByCase[pane]!;
    // The scorecard shows the violations that the scenario expects.
    const isExpected = view.recording.result.verdict === "holds";
    const markers = timelines[pane]!.markers!.filter(
      ({ tone }) => !(isExpected && tone === "failed"),
    );
    const chart = {
      ...timelines[pane]!,
      span,
      markers,
      rows: own.length > 0 ? own : buildOutcomeRows(view, 40),
    };
    const rows = chart.rows.map((row) =>
      row.kind === "outcomes"
        ? binRequests(row, view.allRequests, listBinEdges(row, chart, binCount), chart.bands)
        : row,
    );
    return { ...chart, rows };
  });
  const allRows = charts.flatMap(({ rows }) => rows);
  const max = findMax(allRows.map((row) => (row.kind === "series" ? findPeak(row) : 0)));
  return charts.map((chart) => ({ ...chart, rows: chart.rows.map((row) => ({ ...row, max })) }));
}

function hasAffectedReads({ allRequests: { flags } }: CaseView): boolean {
  const { write, failed, throttled, stale } = requestFlags;
  return flags.some((each) => !(each & write) && each & (failed | throttled | stale));
}

function buildAvailabilityCharts(input: LeadInput): readonly Chart[] {
  const showsReads = input.leadCases.some(hasAffectedReads);
  return buildRequestCharts(input, "Requests and replicas over time", (view) => {
    const rows = buildOutcomeRows(view, showsReads ? 56 : 84).slice(0, showsReads ? 2 : 1);
    return rows.length > 0 ? [...rows, ...buildReplicaLanes(view.recording)] : [];
  });
}

const limitHeights = (charts: readonly Chart[]): readonly Chart[] =>
  charts.map((chart) => ({
    ...chart,
    rows: chart.rows.map((row) => ({ ...row, height: Math.min(row.height!, maxRowHeight) })),
  }));

/** Each function returns a chart for each lead case. The charts share their axes. */
export const chartBuilders: Partial<Record<Picture, (input: LeadInput) => readonly Chart[]>> = {
  availability: buildAvailabilityCharts,
  loss: buildAvailabilityCharts,
  partition: (input) =>
    buildRequestCharts(
      input,
      "Requests on each side of the network partition, and the share served until it healed",
      buildBriefSideRows,
    ),
  lag: (input) => limitHeights(buildLagCharts(input)),
  throttling: (input) =>
    input.leadCases[0]?.recording.demand ? limitHeights(buildThrottlingCharts(input)) : [],
};
