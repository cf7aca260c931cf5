import { type Markup, markup } from "../text/escape.ts";

interface LegendEntry {
  /** Drawn in a 26 by 16 box. */
  readonly shape: Markup;
  readonly text: string;
}

export const renderLegend = (entries: readonly LegendEntry[]): Markup =>
  markup`<ul class="key-list">${entries.map(({ shape, text }) => markup`<li><svg class="key" viewBox="0 0 26 16" aria-hidden="true">${shape}</svg>${text}</li>`)}</ul>
`;
