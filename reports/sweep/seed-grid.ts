/** Draws the results of a sweep as a grid of seeds. */

import { countText } from "../../sim/parts/text/number-text.ts";
import { chartWidth } from "../drawing/frame.ts";
import { renderLegend } from "../drawing/legend.ts";
import { fitText } from "../drawing/text-fit.ts";
import { type Markup, markup } from "../text/escape.ts";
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
const results = ["holds", "unknown", "broken", "crash", "none"] as const;

export function layOutGrid(scenarios: readonly GridRows[], { columns }: GridShape): GridLayout {
  const left = scenarios.length === 1 ? 64 : 236;
  const step = Math.min(maxStep, (chartWidth - left) / columns);
  const tops: number[] = [];
  let top = axisHeight;
  for (const { cells } of scenarios) {
    tops.push(top);
    const rows = Math.ceil(cells.length / columns);
    top += rows * step + (rows > 1 && scenarios.length > 1 ? step : 0);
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
  return markup`<svg id="grid" viewBox="0 0 ${chartWidth} ${height}" role="img" aria-label="Seeds by result; the form below says the same in words" style="--cell:${String(size)};--gap:1.5">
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

function drawAxis(
  scenarios: readonly GridRows[],
  { columns, seeds: seedsPerCell }: GridShape,
  { left, step, tops }: GridLayout,
): Markup {
  const cells = scenarios[0]?.cells ?? [];
  const firstSeed = cells[0]?.first ?? 0;
  const rows = Math.ceil(cells.length / columns);
  const columnsPerLabel = columns / 10;
  // When rows are labeled by scenario, each column covers the same seeds in every scenario.
  const columnLabels = Array.from({ length: 10 }, (_, index) => index * columnsPerLabel)
    .filter((column) => column < cells.length && (rows === 1 || scenarios.length > 1))
    .map(
      (column) =>
        markup`<text class="tick" x="${left + column * step}" y="${axisHeight - 7}">${countText(firstSeed + column * seedsPerCell)}</text>`,
    );
  const rowLabels =
    scenarios.length > 1
      ? scenarios.map(
          ({ name }, index) =>
            markup`<text class="lane-name" x="0" y="${tops[index]! + step / 2 + 4}">${fitText(name, left - 8)}</text>`,
        )
      : Array.from({ length: rows }, (_, row) => row)
          // Low rows have space for a label on only every fifth one.
          .filter((row) => step > 12 || row % 5 === 0)
          .map(
            (row) =>
              markup`<text class="tick" x="${left - 8}" y="${tops[0]! + (row + 0.5) * step + 4}" text-anchor="end">${countText(firstSeed + row * columns * seedsPerCell)}</text>`,
          );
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
