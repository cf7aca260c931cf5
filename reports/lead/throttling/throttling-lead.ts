/** The lead picture that shows demand against the limits of tables, GSIs and partitions. */

import type { Chart } from "../../viewer/chart.ts";
import { buildFaultBands } from "../../viewer/figure.ts";
import { chooseScaleMax } from "../../viewer/series.ts";
import {
  type LeadInput,
  type LeadRenderer,
  renderLeadPanes,
  renderPaneCharts,
} from "../lead-picture.ts";
import { selectRows } from "./demand-rows.ts";
import { buildDemandRow } from "./row-content.ts";

const title = "Capacity requested and consumed per second, against the limit";
/** The height of a row, by the number of rows. */
const rowHeights = [0, 250, 140, 88];

/** Returns a chart for each lead case. They share their scales and the longest time axis. */
export function buildThrottlingCharts({ leadCases, incident }: LeadInput): readonly Chart[] {
  const recordings = leadCases.map(({ recording }) => recording);
  const scope = incident?.kind === "throttling" ? incident.scope : {};
  const rows = selectRows(recordings, scope)
    .map((choice) => recordings.map((each) => buildDemandRow(each, choice)))
    .filter((peers) => peers.some((row) => row !== undefined));
  return leadCases.map((view, pane) => ({
    id: "throttling",
    title,
    span: { from: 0, until: Math.max(...recordings.map(({ loadEnds }) => loadEnds)) },
    bands: buildFaultBands(view),
    rows: rows.flatMap((peers) => {
      const row = peers[pane];
      if (row === undefined) return [];
      const max = chooseScaleMax(peers.flatMap((each) => each?.series ?? []));
      return { ...row, max, height: rowHeights[rows.length]! };
    }),
  }));
}

export const renderThrottlingLead: LeadRenderer = (input) => {
  if (input.leadCases[0]?.recording.demand === undefined) return undefined;
  const leadCases = input.leadCases.filter(({ recording }) => recording.demand !== undefined);
  const shown = { ...input, leadCases };
  const figures = renderPaneCharts(shown, buildThrottlingCharts(shown));
  return renderLeadPanes(shown, { title, draw: (view) => figures.get(view) });
};
