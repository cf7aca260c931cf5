import { countText, lengthText, linkText } from "../../sim/parts/text/number-text.ts";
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

interface Unit {
  /** In µs. */
  readonly size: number;
  readonly name: string;
}

/** A time late in a long run is given in the unit that an answer uses for it, however far the zoom. */
const longUnits = [
  { after: day, size: day, name: "d" },
  { after: hour, size: hour, name: "h" },
  { after: 10 * minute, size: minute, name: "min" },
];
const findLongUnit = ({ until }: Span) => longUnits.find(({ after }) => until > after);

/** Formats a time with as many digits as distinguish multiples of `step`. */
function formatInUnit(time: number, step: number, { size, name }: Unit): string {
  let digits = 0;
  for (let scaled = step; scaled < size; scaled *= 10) digits += 1;
  return `${digits === 0 ? countText(time / size) : (time / size).toFixed(digits)} ${name}`;
}

function chooseUnit(step: number, span: Span): Unit {
  if (step >= minute) return findLongUnit(span) ?? { size: minute, name: "min" };
  return (
    findLongUnit(span) ??
    (span.until < 1e5 ? { size: 1e3, name: "ms" } : { size: second, name: "s" })
  );
}

/** Formats the time at a chart's cursor. */
export function formatInstant(time: number, span: Span): string {
  const unit = findLongUnit(span);
  return unit ? formatInUnit(time, (span.until - span.from) / 200, unit) : `${linkText(time)} s`;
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
  const unit = findLongUnit(span);
  // Steps below a long unit are decimal fractions of it.
  const round = (min: number) =>
    unit && min < unit.size ? roundStep(min, unit.size / 1e6) : roundDuration(min);
  const format = (time: number, step: number) => formatInUnit(time, step, chooseUnit(step, span));
  let step = round(minTickSpacing * perPixel);
  while (step < (measureText(format(span.until, step)) * 1.5 + 10) * perPixel)
    step = round(step + 1);
  return listMultiples(span, step).map((at) => ({ at, label: format(at, step) }));
}
