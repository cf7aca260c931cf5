/** Draws the results of a sweep as a grid of seeds. */

import { countText } from "../../sim/parts/text/number-text.ts";
import { chartWidth } from "../drawing/frame.ts";
import { renderLegend } from "../drawing/legend.ts";
import { fitText, measureText } from "../drawing/text-fit.ts";
import { findMax } from "../statistics/collections.ts";
import { type Markup, markup } from "../text/escape.ts";
import { roundStep } from "../viewer/ticks.ts";
import type { GridShape, GridSquare } from "./grid-squares.ts";
import type { SeedResult } from "./sweep-view.ts";

export interface GridRows {
  readonly name: string;
  readonly cells: readonly GridSquare[];
}

/** The geometry of the grid. The browser script uses it too. */
export interface GridLayout {
  /** The left edge of the first column. Row labels are drawn to the left of it. */
  readonly left: number;
  /** The distance from the start of one cell to the start of the next. */
  readonly step: number;
  readonly columns: number;
  /** The top edge of each scenario's first row, followed by the bottom edge of the grid. */
  readonly tops: readonly number[];
}

/** The maximum cell pitch, which is large enough for a touch target. */
const maxStep = 21;
const axisHeight = 20;
const cellGap = 1.5;
/** As in `sweep.css`. */
const font = { size: 13 };
const [lineHeight, labelGap, maxNameWidth] = [17, 8, 440];
const results = ["holds", "unknown", "broken", "crash", "none"] as const;

/** Returns the label to the left of each scenario, or of each row of a single one. */
function listRowLabels(scenarios: readonly GridRows[], { columns }: GridShape): readonly string[] {
  if (scenarios.length > 1) return scenarios.map(({ name }) => fitText(name, maxNameWidth, font));
  const firstCells = scenarios[0]?.cells.filter((_, index) => index % columns === 0) ?? [];
  return firstCells.length > 1 ? firstCells.map(({ first }) => countText(first)) : [];
}

export function layOutGrid(scenarios: readonly GridRows[], shape: GridShape): GridLayout {
  const widths = listRowLabels(scenarios, shape).map((label) => measureText(label, font));
  const left = Math.ceil(findMax([0, ...widths])) + labelGap;
  const columns = Math.min(shape.columns, scenarios[0]?.cells.length || 1);
  const step = Math.min(maxStep, (chartWidth - left) / columns);
  const tops: number[] = [];
  let top = axisHeight;
  for (const { cells } of scenarios) {
    tops.push(top);
    const rows = Math.ceil(cells.length / columns);
    top += Math.max(lineHeight, rows * step + (rows > 1 && scenarios.length > 1 ? step : 0));
  }
  return { left, step, columns, tops: [...tops, top] };
}

/**
 * Draws a square for each cell. Adjacent cells with the same result become one dashed line, which
 * keeps the page small.
 */
export function drawSeedGrid(scenarios: readonly GridRows[], shape: GridShape): Markup {
  const layout = layOutGrid(scenarios, shape);
  const height = layout.tops.at(-1)! + 4;
  const paths = results.map((result) => {
    const lines = scenarios.flatMap(({ cells }, index) =>
      buildPathSegments(cells, result, layout, index),
    );
    return lines.length > 0 && drawSquares(result, lines.join(""));
  });
  const size = layout.step - cellGap;
  // A small grid needs no scrolling on a phone. The spare room is for the last column's label.
  const width = Math.min(chartWidth, Math.ceil(layout.left + layout.columns * layout.step) + 100);
  return markup`<svg id="grid" viewBox="0 0 ${width} ${height}" role="img" aria-label="Seeds by result; the form below says the same in words" style="--cell:${String(size)};--gap:1.5;width:${width}px;min-width:0">
${drawAxis(scenarios, shape, layout)}${paths}<rect id="ring" class="ring" width="${size + 3}" height="${size + 3}" visibility="hidden"/></svg>`;
}

/** The results that are drawn with a pattern on top of their color. */
const patterned: ReadonlySet<string> = new Set(["unknown", "broken", "crash"]);

const drawSquares = (result: SeedResult | "none", path: string): Markup =>
  markup`<path class="seeds ${result}" d="${path}"/>${patterned.has(result) && markup`<path class="seeds over-${result}" d="${path}"/>`}`;

/** Returns one SVG path segment for each run of adjacent cells in a row with `targetResult`. */
function buildPathSegments(
  cells: readonly GridSquare[],
  targetResult: SeedResult | "none",
  { left, step, columns, tops }: GridLayout,
  scenario: number,
): readonly string[] {
  const lines: string[] = [];
  for (let from = 0; from < cells.length;) {
    const isMatch = (cells[from]!.result ?? "none") === targetResult;
    let until = from + 1;
    while (
      until < cells.length &&
      until % columns !== 0 &&
      ((cells[until]!.result ?? "none") === targetResult) === isMatch
    ) {
      until += 1;
    }
    if (isMatch) {
      const y = tops[scenario]! + (Math.floor(from / columns) + 0.5) * step;
      const x = left + (from % columns) * step;

      lines.push(
        `M${formatCoordinate(x)} ${formatCoordinate(y)}h${formatCoordinate((until - from) * step - cellGap)}`,
      );
    }
    from = until;
  }
  return lines;
}

const formatCoordinate = (coordinate: number): string => String(Math.round(coordinate * 100) / 100);

function drawAxis(scenarios: readonly GridRows[], shape: GridShape, layout: GridLayout): Markup {
  const { left, step, columns, tops } = layout;
  const [cells, isSingle] = [scenarios[0]?.cells ?? [], scenarios.length === 1];
  const labelWidth = measureText(countText(cells.at(-1)?.first ?? 0), font) + labelGap;
  const columnStride = roundStep(labelWidth / step, 1);
  // The columns of a single scenario with several rows cover other seeds in each row.
  const columnLabels = (isSingle && cells.length > columns ? [] : cells.slice(0, columns)).map(
    ({ first }, column) =>
      column % columnStride === 0 &&
      left + column * step + labelWidth <= chartWidth &&
      markup`<text class="tick" x="${left + column * step}" y="${axisHeight - 7}">${countText(first)}</text>`,
  );
  const rowStride = isSingle ? roundStep(lineHeight / step, 1) : 1;
  const rowLabels = listRowLabels(scenarios, shape).map((label, row) => {
    const top = isSingle ? tops[0]! + row * step : tops[row]!;
    return (
      row % rowStride === 0 &&
      markup`<text x="${left - labelGap}" y="${top + step / 2 + 4}" text-anchor="end">${label}</text>`
    );
  });
  return markup`<g class="axis">${columnLabels}${rowLabels}</g>
`;
}

const resultLabels: Readonly<Record<SeedResult | "none", string>> = {
  holds: "all checks passed",
  unknown: "a check had an unknown result",
  broken: "a check failed",
  crash: "the run threw an exception",
  none: "not run",
};

export function renderGridLegend(scenarios: readonly GridRows[]): Markup {
  const presentResults = new Set(
    scenarios.flatMap(({ cells }) => cells.map(({ result }) => result ?? "none")),
  );
  return renderLegend(
    results
      .filter((result) => presentResults.has(result))
      .map((result) => ({
        shape: markup`<g style="--cell:14;--gap:1.5">${drawSquares(result, "M6 8h14")}</g>`,
        text: resultLabels[result],
      })),
  );
}
