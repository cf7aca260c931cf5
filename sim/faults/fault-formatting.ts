/** Formatting helpers for fault descriptions. */

import type { Duration } from "../kernel/time.ts";
import type { FaultInterval } from "./fault-interval.ts";
import type { Between, Place } from "./field.ts";

/** Formats a duration without rounding: "10 s", "1.5 s", "20 ms", "-250 µs". */
export function formatExactDuration(length: Duration): string {
  if (Math.abs(length) >= 1_000_000) return `${length / 1_000_000} s`;
  if (Math.abs(length) >= 1_000) return `${length / 1_000} ms`;
  return length === 0 ? "0 s" : `${length} µs`;
}

/** Examples: "+20 ms", "-20 ms". */
export const formatClockStep = (by: Duration): string =>
  `${by > 0 ? "+" : ""}${formatExactDuration(by)}`;

/** Example: "from 10 s to 30 s". */
export const formatFaultInterval = ({ from, until }: FaultInterval): string =>
  `from ${formatExactDuration(from)} to ${formatExactDuration(until)}`;

/** Example: "a, b". */
export const formatPlaces = (places: readonly Place[]): string => places.join(", ");

/** Example: "a | b, c". */
export const formatGroups = (groups: readonly (readonly Place[])[]): string =>
  groups.map(formatPlaces).join(" | ");

/** Examples: "messages between a and b, c", "messages". */
export const formatAffectedMessages = (between: Between | undefined): string =>
  between === undefined
    ? "messages"
    : `messages between ${formatPlaces(between[0])} and ${formatPlaces(between[1])}`;

/** Formats the links that a fault affects, for the report's timeline. */
export const formatLinks = (between: Between | undefined): string =>
  between === undefined
    ? "every link"
    : `${formatPlaces(between[0])} - ${formatPlaces(between[1])}`;

/** Formats a percentage such as "20 %", without floating-point noise. */
export const formatExactPercent = (share: number): string => `${Math.round(share * 1e6) / 1e4} %`;
