/** The axes of a study's charts, as options for Observable Plot. */

import { measureText } from "../../properties/metrics/measure-text.ts";
import type { ChartMetric, VariedSetting } from "./study-protocol.ts";

export const characterWidth = 7;
const axis = { labelArrow: "none", tickSize: 0, tickPadding: 8 } as const;

export const shorten = (text: string, width: number): string => {
  const length = Math.floor(width / characterWidth);
  return text.length > length ? `${text.slice(0, length / 2)}…${text.slice(1 - length / 2)}` : text;
};

export function createMetricScale(
  metric: ChartMetric,
  ticks: number,
  marks: readonly number[] = [],
) {
  const { label, unit, spreads } = metric;
  const ends = spreads.flatMap((spread) => (spread ? [spread.min, spread.max] : [])).concat(marks);
  const [min, max] = [Math.min(...ends), Math.max(...ends)];
  // An axis from 0 would hide the differences between shares near 100%.
  const start =
    unit === "share" && min > 0.5 && min < max ? Math.min(min, max - 0.01) : Math.min(0, min);
  return {
    ...axis,
    label,
    domain: [start, max > start ? max : start + 1],
    nice: true,
    grid: true,
    ticks: unit === "count" || max === 0 ? Math.max(1, Math.min(ticks, max)) : ticks,
    tickFormat: (value: number) =>
      value === 0 ? "0" : measureText({ value, unit }).replace(/\.0+\b|(\.\d*?)0+\b/, "$1"),
  };
}

/** Varied values need not be numbers, so they are evenly spaced. Crowded labels are left out. */
export function createValueScale({ name, values }: VariedSetting, width: number) {
  const labels = values.map((value) => shorten(value, 112));
  const needed = (Math.max(...labels.map(({ length }) => length)) + 1) * characterWidth;
  const step = Math.max(1, Math.ceil((needed * values.length) / width));
  return {
    ...axis,
    label: name,
    labelAnchor: "center" as const,
    domain: [-0.5, values.length - 0.5],
    ticks: [...values.keys()].filter((index) => index % step === 0),
    tickFormat: (index: number) => labels[index],
  };
}

/** Divides rows among charts of at most `maxHeight` pixels. A range excludes its end. */
export function listRowRanges(count: number, rowHeight: number, maxHeight: number) {
  const size = Math.min(count, Math.floor((maxHeight - 72) / rowHeight));
  return Array.from({ length: Math.ceil(count / size) }, (_, part) => {
    const [from, until] = [part * size, Math.min(count, (part + 1) * size)];
    return { from, until, has: (row: number) => row >= from && row < until };
  });
}
