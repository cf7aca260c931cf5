import { scaleLinear } from "d3-scale";
import { countOf, countText } from "../../sim/parts/text/number-text.ts";
import { chartWidth } from "../drawing/frame.ts";
import { renderFields } from "../layout/result-summary.ts";
import { type Markup, markup } from "../text/escape.ts";
import { describeCoverage } from "./coverage-summary.ts";
import type { CoverageView } from "./sweep-view.ts";

/**
 * Renders the combined coverage of all runs and whether it is still growing. A feature is one
 * distinct state transition or coverage point that a run reached.
 */
export const renderCoverageSection = (coverage: CoverageView, runs: number): Markup =>
  markup`<section id="coverage"><h2>Coverage</h2>
<figure><figcaption>Distinct coverage features reached after each run</figcaption><div class="wide" tabindex="0">${drawCoverageGrowth(coverage.growth)}</div></figure>
${renderFields(describeCoverage(coverage, runs))}</section>
`;

const [top, bottom] = [16, 150];
const maxPoints = 400;

/** Draws a line chart of `growth`, the cumulative number of features after each run. */
export function drawCoverageGrowth(growth: readonly number[]): Markup {
  const total = growth.at(-1) ?? 0;
  const x = scaleLinear([0, growth.length], [plotLeft, plotRight]);
  const y = scaleLinear([0, Math.max(1, total)], [bottom, top]);
  const stride = Math.ceil(growth.length / maxPoints);
  const points = growth
    .map((count, index) => [index + 1, count] as const)
    .filter(([run]) => run % stride === 0 || run === growth.length);
  const line = points.map(([run, count]) => markup`L${x(run)} ${y(count)}`);

  const ticks = x
    .ticks(10)
    .filter(Number.isInteger)
    .map(
      (run) =>
        markup`<text class="tick" x="${x(run)}" y="${bottom + 15}" text-anchor="middle">${countText(run)}</text>`,
    );
  const grid = y
    .ticks(4)
    .filter(Number.isInteger)
    .map((count) => drawGridLine(y(count), countText(count)));
  return markup`<svg id="growth" viewBox="0 0 ${chartWidth} ${bottom + 22}" role="group" aria-labelledby="growth-title" aria-describedby="growth-about">
<title id="growth-title">Cumulative coverage by run</title><desc id="growth-about">${countOf(total, "feature")} after ${countOf(growth.length, "run")}.</desc>
${grid}${ticks}<path class="line p50" d="M${plotLeft} ${bottom}${line}"/></svg>`;
}

const [plotLeft, plotRight] = [132, 1084];

const drawGridLine = (y: number, label: string): Markup =>
  markup`<path class="grid" d="M${plotLeft} ${y}H${plotRight}"/><text class="tick" x="${plotLeft - 8}" y="${y + 4}" text-anchor="end">${label}</text>`;
