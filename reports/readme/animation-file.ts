/**
 * Renders an animation (a `Animation`) as a standalone SVG file that plays without scripts. Its steps
 * are listed below it, so that it is also readable as a still image.
 */

import type { Animation } from "../../properties/results/animation.ts";
import { instantText } from "../../sim/parts/text/number-text.ts";
import type { AnimationSheet } from "../animation/animation-sheet.ts";
import { drawAnimationStage, drawClock, listLegendLines } from "../animation/animation-stage.ts";
import type { AnimationTimes } from "../animation/animation-times.ts";
import { measureText } from "../drawing/text-fit.ts";
import { animationFileStyle } from "../style/sheets.generated.ts";
import { type Markup, markup, trusted } from "../text/escape.ts";

const [margin, top] = [20, 52];

export function renderAnimationFile(animation: Animation): string {
  const { body, times, layout, sheet } = drawAnimationStage(animation, "f");
  const below = top + layout.height + 36;
  const clock = times.steps.map((step) => drawClock(step, { sheet, layout }));
  const legend = listLegendLines(animation).map(
    (line, row) =>
      markup`<text class="film-legend" y="${layout.height + 16 * (row + 1)}">${line}</text>`,
  );
  const captions = drawCaptions(animation, times, sheet, below + 30);
  const steps = drawStepRow(animation, times, sheet, { y: below + 72, width: layout.width });
  const [width, height] = [layout.width + 2 * margin, below + 136];
  return markup`<svg xmlns="http://www.w3.org/2000/svg" viewBox="${-margin} 0 ${width} ${height}" role="img"><title>${animation.title}</title><desc>${animation.steps.map(({ text }) => `${text} `)}</desc>
<style>${trusted(animationFileStyle)}${sheet.style()}</style>
<rect x="${-margin}" width="${width}" height="${height}" fill="var(--paper)"/><text class="title" x="0" y="34">${animation.title}</text>
<g transform="translate(0 ${top})">${body}${legend}${clock}</g>
${captions}${steps}</svg>
`.markup;
}

const maxLineLength = 104;

function drawCaptions(
  { steps }: Animation,
  times: AnimationTimes,
  sheet: AnimationSheet,
  y: number,
): readonly Markup[] {
  return steps.map(({ text }, index) => {
    const { from, until } = times.steps[index]!;
    const lines = wrapText(text).map(
      (line, row) => markup`<text class="caption" x="0" y="${y + row * 24}">${line}</text>`,
    );
    return markup`<g class="${sheet.createVisibilityClass(from, until)}">${lines}</g>`;
  });
}

function wrapText(text: string): readonly string[] {
  const lines = [""];
  for (const word of text.split(" ")) {
    const line = `${lines.at(-1)} ${word}`.trim();
    if (line.length <= maxLineLength) lines[lines.length - 1] = line;
    else lines.push(word);
  }
  return lines;
}

function drawStepRow(
  { steps }: Animation,
  times: AnimationTimes,
  sheet: AnimationSheet,
  { y, width }: { readonly y: number; readonly width: number },
): readonly Markup[] {
  const labels = steps.map(({ name }, index) => `${index + 1}. ${name}`);
  const labelWidths = labels.map((label) => measureText(label, { size: 13, style: "bold" }));
  const spare =
    (width + 8 - labelWidths.reduce((sum, labelWidth) => sum + labelWidth, 0)) / steps.length;
  let right = 0;
  return steps.map((step, index) => {
    const { from, until } = times.steps[index]!;
    const left = right;
    right += labelWidths[index]! + spare;
    const box = markup`x="${left}" y="${y}" width="${right - left - 8}" height="46" rx="4"`;
    return markup`<rect class="step" ${box}/><rect class="now ${sheet.createVisibilityClass(from, until)}" ${box}/><text class="step-name" x="${left + 10}" y="${y + 19}">${labels[index]}</text><text class="step-time" x="${left + 10}" y="${y + 37}">${instantText(step.at ?? step.from)}</text>`;
  });
}
