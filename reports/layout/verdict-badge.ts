import { type OutcomeTone, toneColors, toneSymbols } from "../../properties/outcome/outcome.ts";
import type { Verdict } from "../../properties/results/verdict.ts";
import { verdictSymbols } from "../summary/layout.ts";
import { type Markup, markup } from "../text/escape.ts";

export const renderVerdictBadge = (verdict: Verdict, word: string = verdict): Markup =>
  markup`<span class="badge ${verdict}"><span aria-hidden="true">${verdictSymbols[verdict]}</span>${word}</span>`;

export const getVerdictGlyph = (verdict: Verdict): string => verdictSymbols[verdict];

export const capitalizeFirst = (text: string): string =>
  text.charAt(0).toUpperCase() + text.slice(1);

export const controlRunTag: Markup = markup`<span class="control" title="This case lacks the mechanism under test, and is expected to fail.">control run</span>`;

export const renderOutcomeBadge = (tone: OutcomeTone, text: string): Markup =>
  markup`<span class="badge outcome ${toneColors[tone]}"><span aria-hidden="true">${toneSymbols[tone]}</span>${text}</span>`;
