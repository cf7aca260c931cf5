import { scaleLinear, scaleLog } from "d3-scale";
import { lengthText } from "../../properties/number-text.ts";
import type { Span } from "../bins.ts";
import { type Markup, markup } from "../escape.ts";
import { chartWidth, createTimeScale, plotLeft, plotRight } from "./frame.ts";

/**
 * Draws the time axis in simulated seconds, with ticks below `bottom` and grid lines up to `top`.
 * It needs 22 units below `bottom`.
 */
export function drawTimeAxis(span: Span, top: number, bottom: number): Markup {
  const x = createTimeScale(span);
  const seconds = scaleLinear([span.from / 1e6, span.until / 1e6], [0, 1]).ticks(12);
  const digits = chooseTickDigits((seconds[1] ?? 1) - (seconds[0] ?? 0));
  const ticks = seconds.map((second) => {
    const at = x(second * 1e6);
    return markup`<path class="grid" d="M${at} ${top}V${bottom}"/><text class="tick" x="${at}" y="${bottom + 15}" text-anchor="middle">${second.toFixed(digits)}</text>`;
  });
  return markup`<g class="axis">${ticks}<path class="rule" d="M${plotLeft} ${bottom}H${plotRight}"/><text class="tick unit" x="${chartWidth - 4}" y="${bottom + 15}" text-anchor="end">s</text></g>
`;
}

function chooseTickDigits(step: number): number {
  const digits = [1, 0.1, 0.01, 0.001].findIndex((size) => step > size * 0.99);
  return digits === -1 ? 6 : digits;
}

/** A logarithmic scale over whole powers of ten of µs, with its labeled axis. */
export interface DecadeScale {
  readonly y: (micros: number) => number;
  readonly axis: Markup;
}

/** Maps `low` to `bottom` and `high` to `top`. Both values are powers of ten. */
export function createDecadeScale(
  low: number,
  high: number,
  top: number,
  bottom: number,
): DecadeScale {
  const y = scaleLog([low, high], [bottom, top]).clamp(true);
  const ticks: Markup[] = [];
  for (let decade = low; decade <= high; decade *= 10) {
    ticks.push(
      markup`<path class="grid" d="M${plotLeft} ${y(decade)}H${plotRight}"/><text class="tick" x="${plotLeft - 8}" y="${y(decade) + 4}" text-anchor="end">${lengthText(decade)}</text>`,
    );
  }
  return { y, axis: markup`<g class="axis">${ticks}</g>` };
}

/**
 * Returns the powers of ten that enclose all `values` (µs), or 1 ms to 10 ms if there are no
 * values.
 */
export function findEnclosingDecades(
  values: Iterable<number>,
): readonly [low: number, high: number] {
  let min = Number.POSITIVE_INFINITY;
  let max = 0;
  for (const value of values) {
    min = Math.min(min, value);
    max = Math.max(max, value);
  }
  if (max === 0) return [1_000, 10_000];
  let low = 1;
  while (low * 10 <= min) low *= 10;
  let high = low * 10;
  while (high < max) high *= 10;
  return [low, high];
}
