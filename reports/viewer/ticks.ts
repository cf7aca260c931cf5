import { countText, lengthText } from "../../sim/parts/text/number-text.ts";
import { measureText } from "../drawing/text-fit.ts";
import type { Span } from "./chart.ts";

const [second, minute, hour, day] = [1e6, 6e7, 3.6e9, 8.64e10];
const clockSteps = [
  ...[second, minute].flatMap((unit) => [1, 2, 5, 10, 15, 30].map((count) => count * unit)),
  ...[1, 2, 3, 6, 12].map((count) => count * hour),
];

export const formatRoundDuration = (length: number): string =>
  lengthText(length).replace(/\.0+(?=\s)/, "");

/** Returns the smallest of 1, 2, 5, 10, 20 and so on times `unit` that is at least `min`. */
export function roundStep(min: number, unit: number): number {
  for (let decade = unit; ; decade *= 10)
    for (const factor of [1, 2, 5]) if (!(factor * decade < min)) return factor * decade;
}

/** Returns the shortest round duration of at least `min` µs. */
export const roundDuration = (min: number): number =>
  min <= second
    ? roundStep(min, 1)
    : (clockSteps.find((step) => step >= min) ?? roundStep(min, day));

export function listMultiples({ from, until }: Span, step: number): number[] {
  const first = Math.ceil(from / step);
  const length = Math.floor(until / step) - first + 1;
  return Array.from({ length }, (_, index) => (first + index) * step);
}

/** Formats a time with as many digits as distinguish multiples of `step`. */
function formatTick(time: number, step: number, { until }: Span): string {
  if (step >= day) return `${countText(time / day)} d`;
  if (step >= hour) return `${countText(time / hour)} h`;
  if (step >= minute) return `${countText(time / minute)} min`;
  const [unit, name] = until < 1e5 ? [1e3, "ms"] : [second, "s"];
  return `${(time / unit).toFixed(Math.max(0, String(unit).length - String(step).length))} ${name}`;
}

export function listDecadeTicks(
  { from, until }: Span,
  width: number,
): { at: number; label: string }[] {
  const ticks = [];
  for (let at = 1; at <= until; at *= 10)
    if (at >= from) ticks.push({ at, label: formatRoundDuration(at) });
  const stride = Math.ceil((ticks.length * 56) / width);
  return ticks.filter((_, index) => index % stride === 0);
}

/** In pixels. A time axis must be at least this wide. */
export const minTickSpacing = 45;

/** Lists round times whose labels fit side by side in `width` pixels. */
export function listTimeTicks(span: Span, width: number): { at: number; label: string }[] {
  const perPixel = (span.until - span.from) / width;
  let step = roundDuration(minTickSpacing * perPixel);
  while (step < (measureText(formatTick(span.until, step, span)) * 1.5 + 10) * perPixel)
    step = roundDuration(step + 1);
  return listMultiples(span, step).map((at) => ({ at, label: formatTick(at, step, span) }));
}
