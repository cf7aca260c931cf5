/** The contract and the layout that all lead pictures share. */

import type { RunResult } from "../../properties/result.ts";
import type { CaseView } from "../case-view.ts";
import { chartWidth } from "../drawing/frame.ts";
import { type Markup, type MarkupPart, markup } from "../escape.ts";

export interface LeadInput {
  readonly result: RunResult;
  readonly cases: readonly CaseView[];
  /** The main case, and the case to draw next to it if there is one. */
  readonly shown: readonly CaseView[];
}

/** Returns undefined if the run lacks the data for the picture. */
export type LeadRenderer = (input: LeadInput) => Markup | undefined;

const paneGap = 32;

/** Returns the width in pixels of each of `count` pictures in one row. */
export const getPaneWidth = (count: number): number => (chartWidth - paneGap * (count - 1)) / count;

interface LeadFigure {
  /** States what the picture shows. */
  readonly title: string;
  readonly legend?: MarkupPart;
  /** Draws one case. Pictures that are next to each other should share their scales. */
  readonly draw: (view: CaseView, width: number) => MarkupPart;
}

/** Renders one picture for each shown case, side by side. */
export function renderLeadPanes(
  { cases, shown }: LeadInput,
  { title, legend, draw }: LeadFigure,
): Markup {
  const width = getPaneWidth(shown.length);
  const panes = shown.map(
    (view) =>
      markup`<div class="pane">${cases.length > 1 && markup`<h3>${view.recording.result.name}</h3>`}${draw(view, width)}</div>`,
  );
  return markup`<section class="lead" id="lead"><h2>${title}</h2>${legend}<div class="panes">${panes}</div></section>
`;
}
