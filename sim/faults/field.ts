/**
 * Definitions of fault fields: the meaning, unit, default and validation of each. Constructors, the
 * schedule parser and the reference table all use them, so they cannot disagree.
 */

import type { Duration } from "../kernel/time.ts";

/** A machine name, or a zone name that stands for all machines in the zone. */
export type Place = string;

/** The links between the places of two lists, in both directions. */
export type Between = readonly [readonly Place[], readonly Place[]];

/** The parsed value, or a noun phrase for what was expected, such as "the name of a machine". */
type ParseResult<T> = { readonly value: T } | { readonly expected: string };

/**
 * What happens if a field is omitted: the fault is rejected ("refused"), the field gets a default,
 * or it stays undefined ("left-out"), which has the meaning given in `means`.
 */
type WhenAbsent<T> =
  | { readonly kind: "refused" }
  | { readonly kind: "default"; readonly value: T; readonly source: string }
  | { readonly kind: "left-out"; readonly means: string };

export interface Field<T> {
  /** For example "µs since the start" or "share". */
  readonly unit: string;
  readonly meaning: string;
  readonly whenAbsent: WhenAbsent<T>;
  /** What the strings in this field refer to. */
  readonly names?: "machine" | "zone" | "place";
  /** The value with which the fault does nothing. */
  readonly neutral?: number;
  readonly read: (value: unknown) => ParseResult<T>;
}

interface Default<T> {
  readonly value: T;
  readonly source: string;
}

/** Defines a field that is required, unless it has a default. */
const defineField = <T>(
  unit: string,
  meaning: string,
  isValid: (value: unknown) => boolean,
  expected: string,
  fallback?: Default<T>,
): Field<T> => ({
  unit,
  meaning,
  whenAbsent: fallback === undefined ? { kind: "refused" } : { kind: "default", ...fallback },
  // JSON cannot store -0.
  read: (value) => (isValid(value) ? { value: (value === 0 ? 0 : value) as T } : { expected }),
});

/** A point in time, measured from the start of the run. */
export function instantField(meaning: string): Field<Duration> {
  const isValid = (value: unknown) => isInteger(value) && value >= 0;
  return defineField(
    "µs since the start",
    meaning,
    isValid,
    "a whole number of microseconds, 0 or more",
  );
}

/** The maximum duration, in µs. Twice this value still fits in a 32-bit random draw. */
const halfAnHour = 1_800_000_000;

/** A duration from `least` to half an hour. */
export function durationField(
  meaning: string,
  options: { readonly least: number; readonly default?: Default<Duration> },
): Field<Duration> {
  const isValid = (value: unknown) =>
    isInteger(value) && value >= options.least && value <= halfAnHour;
  const expected = `a whole number of microseconds from ${options.least} to ${halfAnHour}`;
  return defineField("µs", meaning, isValid, expected, options.default);
}

/** A delay without which the fault does nothing. */
export const delayField = (meaning: string, fallback: Default<Duration>): Field<Duration> => ({
  ...durationField(meaning, { least: 0, default: fallback }),
  neutral: 0,
});

/** A clock adjustment: positive is forward and negative is backward. */
export function clockStepField(meaning: string): Field<Duration> {
  return { ...defineField("µs", meaning, isInteger, "a whole number of microseconds"), neutral: 0 };
}

export function fractionField(meaning: string, fallback: Default<number>): Field<number> {
  const isValid = (value: unknown) => typeof value === "number" && value >= 0 && value <= 1;
  const expected = "a fraction from 0 to 1, such as 0.2";
  return { ...defineField("share", meaning, isValid, expected, fallback), neutral: 0 };
}

export function factorField(meaning: string, fallback: Default<number>): Field<number> {
  const isValid = (value: unknown) => Number.isFinite(value) && (value as number) >= 1;
  const expected = "a factor of at least 1, such as 10";
  return { ...defineField("factor", meaning, isValid, expected, fallback), neutral: 1 };
}

/** A clock's rate error. 10,000 is 1% fast. */
export function driftRateField(meaning: string): Field<number> {
  const isValid = (value: unknown) => isInteger(value) && value > -1_000_000;
  const expected = "a whole number of µs per second above -1000000";
  return { ...defineField("µs per second", meaning, isValid, expected), neutral: 0 };
}

export function flagField(meaning: string): Field<boolean> {
  const isValid = (value: unknown) => typeof value === "boolean";
  const fallback = { value: false, source: "the less severe variant" };
  return defineField("true or false", meaning, isValid, "true or false", fallback);
}

export const machineField = (meaning: string): Field<string> => ({
  ...defineField("name", meaning, isName, "the name of a machine"),
  names: "machine",
});

export const zoneField = (meaning: string): Field<string> => ({
  ...defineField("name", meaning, isName, "the name of a zone"),
  names: "zone",
});

export const placeField = (meaning: string): Field<Place> => ({
  ...defineField("name", meaning, isName, "the name of a machine or a zone"),
  names: "place",
});

export const placeListField = (meaning: string): Field<readonly Place[]> => ({
  ...defineField("places", meaning, isPlaces, 'a list of machines or zones, such as ["a"]'),
  names: "place",
});

export function groupsField(meaning: string): Field<readonly (readonly Place[])[]> {
  const isValid = (value: unknown) => isGroups(value) && value.length >= 2;
  const expected = 'two or more groups of machines or zones, such as [["a"],["b","c"]]';
  return { ...defineField("groups of places", meaning, isValid, expected), names: "place" };
}

export function sidesField(meaning: string): Field<Between> {
  const isValid = (value: unknown) => isGroups(value) && value.length === 2;
  const expected = 'two groups of machines or zones, such as [["a"],["b","c"]]';
  return { ...defineField("two groups of places", meaning, isValid, expected), names: "place" };
}

/** The affected links. If the field is omitted, all links are affected. */
export const between: Field<Between> = {
  ...sidesField(
    "limits the fault to links between the first group and the second, in both directions",
  ),
  whenAbsent: { kind: "left-out", means: "every link" },
};

const isGroups = (value: unknown): value is readonly (readonly Place[])[] =>
  Array.isArray(value) && value.every(isPlaces);

const isInteger = (value: unknown): value is number => Number.isSafeInteger(value);

const isName = (value: unknown): value is string => typeof value === "string" && value !== "";

const isPlaces = (value: unknown): value is readonly Place[] =>
  Array.isArray(value) && value.length > 0 && value.every(isName);

export const messageKind: Field<string> = {
  ...defineField(
    "kind of message",
    "limits the fault to messages of this kind, as `trace` prints it",
    isName,
    'a kind of message, such as "append"',
  ),
  whenAbsent: { kind: "left-out", means: "every message" },
};
