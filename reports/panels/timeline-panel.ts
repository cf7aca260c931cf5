/** Faults, node states and request outcomes on one time axis. */

import type { StatusInterval } from "../../properties/result.ts";
import type { CaseView } from "../case-view.ts";
import { groupBy } from "../collections.ts";
import type { Markup } from "../escape.ts";
import { buildConsumerRows } from "../lead/lag-rows.ts";
import { buildCaseChart, buildOutcomeRows } from "../lead/requests/request-charts.ts";
import type { Chart, Interval, LaneRow, Tone } from "../viewer/chart.ts";
import { renderChart } from "../viewer/figure.ts";
import { renderCollapsedPanel } from "./collapsed-panel.ts";

const statusTones: Readonly<Record<StatusInterval["look"], Tone>> = {
  serving: "b0",
  striped: "b3",
  underlined: "clock",
  electing: "cut",
  dashed: "unknown-soft",
  standby: "hair",
  recovering: "packet",
  paused: "pause",
  down: "failed-soft",
};

function toInterval(status: StatusInterval): Interval {
  const { role, from, until, as: name, meaning = name, look, epoch, label: ballot } = status;
  const label =
    !epoch || status.ballot === 0 || look === "down" ? name : `${name}, ${epoch} ${ballot}`;
  return {
    from,
    until,
    label,
    tone: statusTones[look],
    legend: look === "serving" && epoch ? name : meaning,
    detail: `${role}: ${label}`,
  };
}

export function buildTimeline(view: CaseView): Chart {
  const lanes = [...groupBy(view.recording.postures, ({ role }) => role)]
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(
      ([label, statuses]): LaneRow => ({
        kind: "lane",
        label,
        intervals: statuses.map(toInterval),
      }),
    );
  const rows = [...buildOutcomeRows(view, 50), ...buildConsumerRows(view), ...lanes];
  const messages = { kind: "messages", label: "Messages" } as const;
  // The final reads can reveal a violation after the workload.
  const span = {
    from: 0,
    until: Math.max(view.span.until, ...view.violations.map(({ at }) => at)),
  };
  return buildCaseChart({ ...view, span }, "timeline", "Faults, nodes and requests over time", [
    ...rows,
    messages,
  ]);
}

export const renderTimelinePanel = (view: CaseView): Markup =>
  renderCollapsedPanel(
    `case-${view.number}-timeline`,
    "Timeline",
    "When did faults occur, what state were the nodes in, and which requests succeeded?",
    [renderChart(buildTimeline(view), view)],
  );
