/** A case's timeline. The availability, partition and loss pictures differ only in its first rows. */

import { describeLoss } from "../../../properties/outcome/fact-text.ts";
import type { NetworkSide } from "../../../properties/results/client-impact.ts";
import { requestClasses } from "../../../sim/client/request-classes.ts";
import { countText, shareText } from "../../../sim/parts/text/number-text.ts";
import { findMax, sum } from "../../statistics/collections.ts";
import { type Markup, markup } from "../../text/escape.ts";
import type { CaseView } from "../../viewer/case-view.ts";
import type { Chart, RequestRow, Row } from "../../viewer/chart.ts";
import { buildFaultBands, renderChart, shareScales } from "../../viewer/figure.ts";
import { requestFlags } from "../../viewer/request-table.ts";
import { buildConsumerRows, buildLagRows } from "../lag-rows.ts";
import {
  getPaneWidth,
  type LeadRenderer,
  renderLeadPanes,
  renderPaneCharts,
} from "../lead-picture.ts";
import { listTurningPoints } from "./events.ts";
import { buildNodeLanes } from "./node-lanes.ts";
import { buildOutageBrackets } from "./outage-brackets.ts";
import { describeSide } from "./side-names.ts";
import { getSideFacts, listSides } from "./sides.ts";

const accesses = ["write", "read"] as const;

const messageLegend = "blue: requests, green: replication, purple: membership, cross: dropped";

/** More markers than this would cover the rows. */
const maxMarkers = 12;

/**
 * Adds the nodes, latencies, messages, faults, violations and turning points to the first rows.
 *
 * @param rowCount the most first rows of any chart in the picture, so that all add the same rows
 */
export function buildTimeline(
  view: CaseView,
  firstRows: readonly Row[] = buildOutcomeRows(view, 70),
  title = "Requests and nodes over time",
  rowCount = firstRows.length,
): Chart {
  const latencies = requestClasses
    .map((name, requestClass) => ({ requestClass, label: `Latency of ${name}`, height: 60 }))
    .filter(({ requestClass }) => view.allRequests.requestClass.includes(requestClass))
    .map((row, index): Row => ({ kind: "latency", isDetail: rowCount + index > 2, ...row }));
  const rows: readonly Row[] = [
    ...firstRows,
    ...buildNodeLanes(view.recording, Math.max(3, 10 - rowCount)),
    ...buildConsumerRows(view).map((row) => ({ isDetail: !row.brackets?.length, ...row })),
    ...latencies,
    { kind: "messages", label: "Messages", note: messageLegend, isDetail: true },
  ];
  // A request can be served after the workload, and the final reads can reveal a violation.
  const ends = [
    view.span.until,
    findLastResponse(view) + 1,
    ...view.violations.map(({ at }) => at),
  ];
  const until = Math.max(...ends);
  const points = listTurningPoints(view.recording).map(({ at, text }) => ({ at, label: text }));
  const violations = view.violations
    .filter((each) => !each.isOutageControl)
    .map(({ at, label, reason }) => ({
      at,
      label: `violated: ${label}`,
      detail: reason,
      tone: "failed",
    }));
  const markers = [...violations, ...(points.length > maxMarkers ? [] : points)];
  return {
    id: "timeline",
    title,
    rows,
    markers,
    span: { from: 0, until },
    bands: buildFaultBands(view),
  };
}

const findLastResponse = ({ allRequests: { end, flags } }: CaseView): number =>
  findMax(end.filter((_, row) => !(flags[row]! & (requestFlags.failed | requestFlags.throttled))));

/** Returns a row for writes and a row for reads. An empty row would look like an outage, so it is omitted. */
export function buildOutcomeRows(view: CaseView, height: number, side?: NetworkSide): RequestRow[] {
  const { flags, client, clients } = view.allRequests;
  const isIncluded = clients.map((name) => side?.clients.includes(name) ?? true);
  const { write, failed, throttled } = requestFlags;
  return accesses.flatMap((access) => {
    const own = flags.filter(
      (each, row) => isIncluded[client[row]!] && Boolean(each & write) === (access === "write"),
    );
    if (own.length === 0) return [];
    const count = (mask: number) => own.reduce((total, each) => total + (each & mask ? 1 : 0), 0);
    const sideFacts = side && getSideFacts(view, side);
    const { sent = 0, served: servedCount = 0 } = sideFacts?.[`${access}s`] ?? {};
    const share = sent > 0 && `${shareText(servedCount / sent)} served`;
    const served = share
      ? `${share} while partitioned`
      : `${shareText(1 - count(failed | throttled) / own.length)} of ${countText(own.length)} served`;
    const problems = (["lost", "stale"] as const).flatMap((problem) =>
      count(requestFlags[problem]) > 0
        ? `${countText(count(requestFlags[problem]))} ${problem}`
        : [],
    );
    const isUnavailable = sideFacts?.isAvailable === false && servedCount < sent;
    const emphasis = side && ((isUnavailable && share) || problems[0]);
    const name = access === "write" ? "Writes" : "Reads";
    return {
      kind: "outcomes",
      access,
      height,
      label: side ? `${describeSide(side, view.recording)}: ${access}s` : name,
      note: problems.length > 0 ? `${served}, ${problems.join(", ")} in the run` : served,
      ...(emphasis && { emphasis }),
      brackets: buildOutageBrackets(view, access, side),
      ...(side && { clients: side.clients }),
    };
  });
}

/** With more sides, each would have too few requests to show a pattern. */
const maxSides = 3;

/** Returns the rows of each side of a network partition, or none if there are too many sides. */
export function buildSideRows(view: CaseView, height: number): RequestRow[] {
  const sides = listSides(view);
  return sides.length > maxSides
    ? []
    : sides.flatMap((side) => buildOutcomeRows(view, height, side));
}

const maxLossPoints = 1_000;

/** Returns the running total of each kind of loss. */
function buildLossRows({ recording, span }: CaseView): Row[] {
  const { result, operations, incidentRequests } = recording;
  const losses = result.facts.incidents?.filter((each) => each.kind === "loss");
  return [...Map.groupBy(losses ?? [], ({ scope }) => scope.loss!)].map(
    ([kind, incidents]): Row => {
      const ids = incidents.flatMap(({ id }) => incidentRequests?.[id] ?? []);
      const { from, until, isUnidentified, isLowerBound } = incidents[0]!;
      const count = sum(incidents.map((each) => each.count));
      const label = describeLoss({ kind, count, ...(isLowerBound && { isLowerBound }) });
      if (isUnidentified || ids.length === 0) {
        const intervals = [{ from, until, label: "at unknown times", tone: "failed-soft" }];
        return { kind: "lane", label, note: "the history does not show which ones", intervals };
      }
      const acknowledged = new Map(ids.map((id) => [id, 0]));
      for (const { request, invoked, completed = invoked } of operations)
        if (acknowledged.has(request)) acknowledged.set(request, completed);
      const step = Math.ceil(ids.length / maxLossPoints);
      const points = ids
        .map((id) => acknowledged.get(id)!)
        .sort((one, other) => one - other)
        .flatMap((at, rank) =>
          (ids.length - 1 - rank) % step === 0 ? { at, total: rank + 1 } : [],
        );
      const during = sum(incidents.map(({ duringFaults = 0 }) => duringFaults));
      const times = [0, ...points.map(({ at }) => at), span.until];
      const values = [0, ...points.map(({ total }) => total), null];
      return {
        kind: "series",
        label,
        unit: "running total",
        height: 64,
        ...(result.faults.length > 0 && {
          note: `${countText(during)} written during ${result.faults.length === 1 ? "the fault" : "a fault"}, ${countText(ids.length - during)} at other times`,
        }),
        series: [
          {
            name: "acknowledged writes that did not survive",
            tone: "failed",
            style: "step",
            times,
            values,
          },
        ],
      };
    },
  );
}

const timelineNote = markup`<p class="small soft">Bars count each request once: when it was served, or else when it was sent.</p>`;

/** Renders the timeline of a case that the lead picture does not show. */
export const renderCaseTimeline = (view: CaseView): Markup =>
  view.allRequests.total === 0 && view.recording.postures.length === 0
    ? markup`<p>No requests were sent in this run.</p>`
    : renderChart(buildTimeline(view), view, { caption: timelineNote });

/** The picture applies if the main case has rows. Other cases then show at least their requests. */
const createRenderer =
  (title: string, buildRows: (view: CaseView) => readonly Row[]): LeadRenderer =>
  (input) => {
    const { leadCases } = input;
    const rows = leadCases.map(buildRows);
    if (!rows[0]?.length) return undefined;
    const height = rows[0].find(({ kind }) => kind === "outcomes")?.height ?? 70;
    const own = leadCases.map((view, pane) =>
      rows[pane]!.length > 0 ? rows[pane]! : buildOutcomeRows(view, height),
    );
    const rowCount = Math.max(...own.map(({ length }) => length));
    const timelines = leadCases.map((view, pane) =>
      buildTimeline(view, own[pane], title, rowCount),
    );
    const span = { from: 0, until: Math.max(...timelines.map((each) => each.span.until)) };
    const unscaled = timelines.map((each) => ({ ...each, span }));
    const charts = shareScales(unscaled, leadCases, getPaneWidth(leadCases.length));
    const figures = renderPaneCharts(input, charts);
    return renderLeadPanes(input, {
      title,
      legend: timelineNote,
      draw: (view) => figures.get(view),
    });
  };

export const renderAvailabilityLead = createRenderer("Requests and nodes over time", (view) => [
  ...buildOutcomeRows(view, 70),
  ...buildLossRows(view),
]);

export const renderPartitionLead = createRenderer(
  "Requests on each side of the network partition",
  (view) => {
    const rows = buildSideRows(view, 42);
    if (rows.length === 0) return [];
    // Six rows do not fit a screen, so the reads share one until the reader zooms.
    const isCrowded = rows.length > 4;
    return [
      ...rows.map((row) => ({ isDetail: isCrowded && row.access === "read", ...row })),
      ...(isCrowded ? buildOutcomeRows(view, 26).slice(1) : []),
      ...buildLossRows(view).map((row, index) => ({ isDetail: index > 0, ...row })),
    ];
  },
);

export const renderLossLead = createRenderer("Lost and overwritten writes over time", (view) => {
  const losses = buildLossRows(view);
  if (losses.length === 0) return [];
  const lags = view.recording.lags?.filter(({ kind }) => kind === "region") ?? [];
  const lagRows = buildLagRows({ ...view, recording: { ...view.recording, lags } });
  return [
    ...losses,
    ...lagRows.map((row) => ({ ...row, height: 44 })),
    ...buildOutcomeRows(view, 50),
  ];
});
