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

/** Names places for a reader, such as "zones a and b" or "the leader (storage-a)". */
export interface NamePlaces {
  (...places: readonly Place[]): string;
  /** The number of things that the name lists. A Region is one. Defaults to the number of places. */
  readonly count?: (places: readonly Place[]) => number;
  /** True if `side` has only machines, and `rest` stands for every other machine. */
  readonly isIsolated?: (side: readonly Place[], rest: readonly Place[]) => boolean;
  /** Set if a fault's single target stands for a list, such as "a and b". */
  readonly isPlural?: boolean;
}

/** Returns the form of a word that agrees with a fault's target. */
export const inflect = ({ isPlural }: NamePlaces, singular: string, plural = `${singular}s`) =>
  isPlural ? plural : singular;

/** Examples: "messages between a and b, c", "messages". */
export const formatAffectedMessages = (
  between: Between | undefined,
  name: NamePlaces = (...places) => formatPlaces(places),
  unit = "messages",
): string =>
  between === undefined
    ? unit
    : between[0].length > 1 && between[0].join() === between[1].join()
      ? `${unit} among ${name(...between[0])}`
      : `${unit} between ${name(...between[0])} and ${name(...between[1])}`;

/** Like `formatAffectedMessages`, for a fault that may be limited to one kind of message. */
export const formatSelectedMessages = (
  { between, message }: { readonly between?: Between; readonly message?: string },
  name?: NamePlaces,
  unit?: string,
): string => formatAffectedMessages(between, name, message ? `"${message}" messages` : unit);

/** Example: "zone c was partitioned from zones a and b". */
export function summarizePartition(
  groups: readonly (readonly Place[])[],
  name: NamePlaces,
): string {
  const { count = (places) => places.length } = name;
  if (groups.length > 2) {
    const sides = groups.map((side) => (count(side) > 1 ? `(${name(...side)})` : name(...side)));
    return `${joinWithAnd(sides)} were partitioned from one another`;
  }
  const [smaller = [], larger = []] = groups.toSorted((one, other) => count(one) - count(other));
  const verb = count(smaller) === 1 ? "was" : "were";
  return `${name(...smaller)} ${verb} partitioned from ${name(...larger)}`;
}

/** Example: "a, b and c". */
export const joinWithAnd = (items: readonly string[]): string =>
  items.length < 2 ? items.join("") : `${items.slice(0, -1).join(", ")} and ${items.at(-1)}`;

/** Formats the links that a fault affects, for the report's timeline. */
export const formatLinks = (between: Between | undefined): string =>
  between === undefined
    ? "every link"
    : `${formatPlaces(between[0])} - ${formatPlaces(between[1])}`;

/** Formats a percentage such as "20 %", without floating-point noise. */
export const formatExactPercent = (share: number): string =>
  `${Math.round(share * 1e6) / 1e4 || Number((share * 100).toPrecision(1))} %`;
