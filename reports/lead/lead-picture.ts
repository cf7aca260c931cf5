/** The types and layout that all lead pictures share. A lead picture is the one that opens a report. */

import { isControlRun } from "../../properties/facts/violated-checks.ts";
import type { Incident } from "../../properties/results/incident.ts";
import { getCaseLabel, type LeadPicture } from "../../properties/results/lead.ts";
import type { RunResult } from "../../properties/results/run-result.ts";
import { chartWidth } from "../drawing/frame.ts";
import { controlRunTag } from "../layout/verdict-badge.ts";
import { type Markup, type MarkupPart, markup } from "../text/escape.ts";
import type { CaseView } from "../viewer/case-view.ts";
import type { Chart } from "../viewer/chart.ts";
import { renderChartRow } from "../viewer/figure.ts";

export interface LeadInput {
  readonly result: RunResult;
  readonly cases: readonly CaseView[];
  /** The main case, followed by the cases to draw next to it. */
  readonly leadCases: readonly CaseView[];
  /** The incident of the main case that the picture must show. */
  readonly incident?: Incident | undefined;
  /** False if only a script shows the picture, so that its charts need not be drawn in advance. */
  readonly isStatic?: boolean;
}

/** Returns undefined if the run lacks the data for the picture. */
export type LeadRenderer = (input: LeadInput) => Markup | undefined;

const paneGap = 32;

/** Returns the width in pixels of each of `count` pictures. A row has at most two. */
export const getPaneWidth = (count: number): number =>
  count > 1 ? (chartWidth - paneGap) / 2 : chartWidth;

interface LeadFigure {
  readonly title: string;
  readonly legend?: MarkupPart;
  /** Draws one case. Pictures that are next to each other should share their scales. */
  readonly draw: (view: CaseView, width: number) => MarkupPart;
}

/** Renders the chart of each lead case. The two charts of a row line up. */
export function renderPaneCharts(
  { leadCases, isStatic = true }: LeadInput,
  charts: readonly Chart[],
): ReadonlyMap<CaseView, Markup> {
  const width = getPaneWidth(leadCases.length);
  const panes = leadCases.map((view, pane) => [charts[pane]!, view] as const);
  const figures = panes.flatMap((_, pane) =>
    pane % 2 === 0 ? renderChartRow(panes.slice(pane, pane + 2), { width, isStatic }) : [],
  );
  return new Map(leadCases.map((view, pane) => [view, figures[pane]!]));
}

/** Renders the name of one of several cases. The scorecard has its outcome. */
function renderPaneHeading(
  { result: run, cases, leadCases }: LeadInput,
  { recording: { result } }: CaseView,
): Markup | undefined {
  if (cases.length < 2) return undefined;
  const isControl = result !== leadCases[0]?.recording.result && isControlRun(run, result);
  return markup`<div class="pane-heading"><h3>${getCaseLabel(run, result)} ${isControl && controlRunTag}</h3></div>`;
}

/** Renders one picture for each shown case, side by side. */
export function renderLeadPanes(input: LeadInput, { title, legend, draw }: LeadFigure): Markup {
  const width = getPaneWidth(input.leadCases.length);
  const panes = input.leadCases.map(
    (view) => markup`<div class="pane">${renderPaneHeading(input, view)}${draw(view, width)}</div>`,
  );
  return markup`<section class="lead"><h2>${title}</h2>${legend}<div class="panes">${panes}</div></section>
`;
}

/**
 * True if a check of the main case failed, so that a harmless example would draw attention away
 * from it. A scenario that predicts the failure and still asks for the picture gets it.
 */
export const hasOtherViolation = (
  { result, leadCases }: LeadInput,
  picture: LeadPicture,
): boolean =>
  leadCases[0]!.recording.result.properties.some(
    ({ verdict, expected, kind }) =>
      verdict === "broken" &&
      kind !== "figure" &&
      kind !== "sometimes" &&
      (expected === "holds" || result.lead?.picture !== picture),
  );
