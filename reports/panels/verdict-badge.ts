import type { Verdict } from "../../properties/property.ts";
import { type Markup, markup } from "../escape.ts";

const glyphs: Readonly<Record<Verdict, string>> = { holds: "✔", unknown: "?", broken: "✖" };

/** Renders a verdict as a glyph, a word and a color. */
export const renderVerdictBadge = (verdict: Verdict, word: string = verdict): Markup =>
  markup`<span class="badge ${verdict}"><span aria-hidden="true">${glyphs[verdict]}</span>${word}</span>`;

export const getVerdictGlyph = (verdict: Verdict): string => glyphs[verdict];

/** Capitalizes the first letter, for use in a heading. */
export const capitalizeFirst = (verdict: string): string =>
  verdict.charAt(0).toUpperCase() + verdict.slice(1);
