/**
 * Formats numbers for reports, terminals and docs. Locale functions are avoided because they differ
 * between machines. Negative numbers use U+2212, because a hyphen next to digits looks like a dash.
 */

import { formatThreeDigits, formatRoundedDuration as lengthOf } from "../../kernel/time.ts";

/** Keeps a number and its unit on one line. */
export const noBreak = "\u00a0";

/** Formats an integer with thousands separators: 14,312. */
export function countText(count: number): string {
  const digits = String(Math.abs(Math.round(count)));
  const grouped = digits.replace(/\B(?=(\d{3})+$)/g, ",");
  return count < 0 ? `−${grouped}` : grouped;
}

/** Formats a count with its noun: "1 read", "3 reads". */
export const countOf = (count: number, singular: string, plural = `${singular}s`): string =>
  `${countText(count)} ${count === 1 ? singular : plural}`;

/**
 * Formats an integer exactly, and other numbers to three significant digits: 70, 0.120, 3.20, 17.2,
 * 250.
 */
export function plainText(value: number): string {
  if (Math.abs(value) >= 999.5 || Number.isInteger(value)) return countText(value);
  return formatThreeDigits(value).replace("-", "−");
}

/** Formats "0.500" as "0.5" and "6.00" as "6". */
export const trimZeros = (text: string): string => text.replace(/\.0+$|(\.\d*?)0+$/, "$1");

/** Formats a duration in microseconds with a suitable unit: 840 µs, 3.46 ms, 2.61 s, 12.5 min. */
export const lengthText = (micros: number): string =>
  lengthOf(micros).replace(" ", noBreak).replace("-", "−");

/** Formats a time in microseconds as seconds, with the given number of decimals: 12.480 s. */
export const instantText = (micros: number, digits = 3): string =>
  `${(micros / 1_000_000).toFixed(digits)}${noBreak}s`;

/**
 * Formats a time in microseconds for links and markers: 12.480, or 12.480312 if the microseconds
 * are not zero.
 */
export function linkText(micros: number): string {
  return (micros / 1_000_000).toFixed(6).replace(/0{1,3}$/, "");
}

/**
 * Formats a fraction as a percentage: 0.25 as 25 %, 0.05934 as 5.93 %, 0.99731 as 99.73 %. Values
 * near 1 keep two decimals and are never rounded up to 100 %.
 */
export function shareText(share: number): string {
  if (share >= 1) return `100${noBreak}%`;
  if (share <= 0) return `0${noBreak}%`;
  const percent = Math.floor(share * 10_000 + epsilon) / 100;
  if (percent === 0) return `<${noBreak}0.01${noBreak}%`;
  return `${percent >= 99 ? percent : Number(formatThreeDigits(percent < 10 ? percent : 100 * share))}${noBreak}%`;
}

/** Offsets floating-point error: 0.29 times 10,000 is 2,899.99…, but must be shown as 29 %. */
const epsilon = 1e-6;

/**
 * Formats dollars with cents, or with three significant digits below $1: $1,204.50, $0.125,
 * $0.000249.
 */
export function dollarText(dollars: number): string {
  if (dollars === 0) return "$0";
  if (dollars >= 0.995) {
    const [whole, cents] = dollars.toFixed(2).split(".");
    return `$${countText(Number(whole))}.${cents}`;
  }
  let places = 3;
  for (let threshold = 0.0995; dollars < threshold && places < 12; threshold /= 10) places += 1;
  // Remove trailing zeros, but keep at least two decimals: $0.25.
  return `$${dollars.toFixed(places).replace(/(\.\d\d\d*?)0+$/, "$1")}`;
}

/** Formats `writeLatencyP50` as "write latency p50" and `eu.reads` as "eu: reads". */
export function nameText(name: string): string {
  return name
    .replace(".", ": ")
    .replace(/([a-z0-9])([A-Z])/g, "$1 $2")
    .replace(/[-_]/g, " ")
    .toLowerCase();
}

const byteUnits = ["B", "KB", "MB", "GB", "TB"] as const;

/** Formats a size such as "21.5 GB", in powers of 1,024 as AWS does. */
export function bytesText(bytes: number): string {
  let [amount, unitIndex] = [bytes, 0];
  for (; amount >= 1_024 && unitIndex < byteUnits.length - 1; unitIndex += 1) amount /= 1_024;
  return `${plainText(amount)} ${byteUnits[unitIndex]}`;
}
