/** Chooses the ticks of a plan's charts. */

import { plainText } from "../../properties/number-text.ts";

export interface Tick {
  readonly value: number;
  readonly text: string;
}

const second = 1_000_000;
const minute = 60 * second;
const hour = 60 * minute;
const day = 24 * hour;

/** Each unit with the numbers of it that make a natural step. */
const timeSteps = [
  ["ms", 1_000, [1, 2, 5, 10, 20, 50, 100, 200, 500]],
  ["s", second, [1, 2, 5, 10, 15, 30]],
  ["min", minute, [1, 2, 5, 10, 15, 30]],
  ["h", hour, [1, 2, 4, 6, 12]],
  ["d", day, [1, 2, 5, 10, 30, 60, 100, 365]],
] as const;

/** More labels would overlap on a phone. */
const maxIntervals = 6;

/** Returns ticks from 0 to `length` µs, all in one unit. */
export function listTimeTicks(length: number): readonly Tick[] {
  const steps = timeSteps.flatMap(([unit, size, counts]) =>
    counts.map((count) => ({ unit, count, step: size * count })),
  );
  const { unit, count, step } =
    steps.find((each) => Math.floor(length / each.step) <= maxIntervals) ?? steps.at(-1)!;
  return Array.from({ length: Math.floor(length / step) + 1 }, (_, at) => ({
    value: at * step,
    text: at === 0 ? "0" : `${at * count} ${unit}`,
  }));
}

/** Formats a time in µs without rounding it to one unit: "2 d 3 h", "1 min 30 s". */
export function formatOffset(time: number): string {
  const parts = [
    [Math.floor(time / day), "d"],
    [Math.floor((time % day) / hour), "h"],
    [Math.floor((time % hour) / minute), "min"],
    [Math.floor((time % minute) / 1_000) / 1_000, "s"],
  ] as const;
  const texts = parts
    .filter(([count]) => count > 0)
    .map(([count, unit]) => `${count}\u00a0${unit}`);
  return texts.join(" ") || "0\u00a0s";
}

/** Returns round ticks from 0 to at least `max`, with at most `intervals` steps. */
export function listValueTicks(max: number, intervals: number): readonly Tick[] {
  const minStep = (max > 0 ? max : 1) / intervals;
  const exponent = Number(minStep.toExponential().split("e")[1]);
  const step = [1, 2, 5, 10]
    .map((digit) => Number(`${digit}e${exponent}`))
    .find((each) => each >= minStep)!;
  return Array.from({ length: Math.max(1, Math.ceil(max / step)) + 1 }, (_, at) => {
    const value = Number((at * step).toPrecision(6));
    return { value, text: formatTickValue(value) };
  });
}

function formatTickValue(value: number): string {
  if (value >= 1e9) return `${value / 1e9}B`;
  if (value >= 1e6) return `${value / 1e6}M`;
  if (value >= 1e5) return `${value / 1e3}k`;
  return value < 1_000 ? String(value) : plainText(value);
}
