/** Formats a metric with its unit and bounds. */

import {
  countText,
  dollarText,
  lengthText,
  nameText,
  noBreak,
  plainText,
  shareText,
} from "../../sim/parts/text/number-text.ts";
import type { Measure } from "../results/measure.ts";
import { formatBounds, getBounds, isPrecise } from "./bounds.ts";

export function measureText(measure: Measure): string {
  const { value, unit } = measure;
  if (!isPrecise(measure))
    return formatBounds(getBounds(measure), (bound) => measureText({ value: bound, unit }));
  if (!Number.isFinite(value)) return "none";
  if (unit === "µs") return lengthText(value);
  if (unit === "ms") return lengthText(value * 1_000);
  if (unit === "s") return lengthText(value * 1_000_000);
  // This also matches units such as "share of eventual reads".
  if (/^share\b/.test(unit)) return shareText(value) + unit.slice("share".length);
  if (unit === "count") return countText(value);
  if (unit === "1/s") return `${plainText(value)}${noBreak}/s`;
  if (unit === "$") return dollarText(value);
  if (unit === "µ$") return dollarText(value / 1_000_000);
  // Unit names are plural, so a value of 1 needs the singular: "1 shard".
  const singular = value === 1 && /[^s]s$/.test(unit) ? unit.slice(0, -1) : unit;
  return `${plainText(value)}${noBreak}${singular}`;
}

/**
 * Formats a metric for display next to its name. Omits a unit that the name contains:
 * "pagesPerQuery" is 5.56, not "5.56 pages".
 */
export function valueText(name: string, measure: Measure): string {
  const words = nameText(name)
    .replace(/\b[rw]cu\b/i, "units")
    .split(" ");
  const isUnitInName = measure.unit !== "share" && words.includes(measure.unit);
  return isUnitInName && isPrecise(measure) ? plainText(measure.value) : measureText(measure);
}
