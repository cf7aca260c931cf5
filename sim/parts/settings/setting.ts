/**
 * Self-documenting settings. Each has a description, a unit, a default and a source for the
 * default. A table of settings provides the configuration type, the text of a report's settings
 * panel and the parser for `--set name=value`.
 */

import { type Duration, minutes } from "../../kernel/time.ts";
import { formatDuration, parseMicroseconds } from "../text/duration-text.ts";
import { nearestSuffix } from "../text/nearest.ts";
import { parseNonNegative, parseShare } from "../text/number-syntax.ts";
import { type OptionKeys, validateOptions } from "./options.ts";

export interface SettingDefinition<T> {
  readonly default: T;
  /** One sentence that describes what the setting controls. */
  readonly meaning: string;
  /**
   * The source of the default: a paper and section, or "assumption" and the reason for the value.
   */
  readonly source: string;
  /** A warning about when not to change the setting. */
  readonly caution?: string;
  /** The real system's own names for the setting, which are accepted too. */
  readonly native?: string | readonly string[];
  /** The unit of a plain number under a native name, for a duration. */
  readonly bareUnit?: "s" | "ms";
}

export type Setting<T> = SettingDefinition<T> & {
  readonly unit: string;
  readonly format: (value: T) => string;
  /**
   * Returns the parsed value, or a phrase that describes the expected input, such as "a duration
   * such as 2s".
   */
  readonly parse: (input: string) => { readonly value: T } | { readonly expected: string };
};

// biome-ignore lint/suspicious/noExplicitAny: a table mixes settings of all types.
export type Settings = Readonly<Record<string, Setting<any>>>;

/** The configuration type that a table of settings describes. */
export type Values<Table extends Settings> = {
  readonly [Name in keyof Table]: Table[Name] extends Setting<infer T> ? T : never;
};

/** Inclusive bounds. Values outside them are meaningless or make a run too large to finish. */
export interface Bounds<T> {
  readonly min?: T;
  readonly max?: T;
}

const boundKeys = { min: true, max: true } as const;

const definitionKeys = {
  default: true,
  meaning: true,
  source: true,
  caution: true,
  native: true,
  bareUnit: true,
  unit: false,
  format: false,
  parse: false,
} satisfies OptionKeys<Setting<unknown>>;

/**
 * The default maximum duration. It is far longer than any run, but its sums and multiples are still
 * exact.
 */
const maxDuration = minutes(6_000_000);

export function duration(
  options: SettingDefinition<Duration> &
    Bounds<Duration> & {
      /** Also accepts 0, meaning "never", regardless of the minimum. */
      readonly orNever?: boolean;
      /** The value that "-1" stands for, if the real system accepts that for "no limit". */
      readonly unlimited?: Duration;
    },
): Setting<Duration> {
  validateOptions("duration", options, {
    ...definitionKeys,
    ...boundKeys,
    orNever: true,
    unlimited: true,
  });
  const { min, max = maxDuration, orNever = false, unlimited, ...definition } = options;
  return {
    ...definition,
    unit: "time",
    format: formatDuration,
    parse(input) {
      if (input === "-1" && unlimited !== undefined) return { value: unlimited };
      const value = parseMicroseconds(input);
      if (value === undefined) return { expected: "a duration such as 2s, 150ms or 20us" };
      if (min !== undefined && value < min && !(orNever && value === 0)) {
        return { expected: `at least ${formatDuration(min)}${orNever ? ", or 0s" : ""}` };
      }
      if (value > max) return { expected: `at most ${formatDuration(max)}` };
      return { value: value as Duration };
    },
  };
}

export function count(options: SettingDefinition<number> & Bounds<number>): Setting<number> {
  validateOptions("count", options, { ...definitionKeys, ...boundKeys });
  const { min = 0, max = 1e15, ...definition } = options;
  return {
    ...definition,
    unit: "count",
    format: String,
    parse(input) {
      const value = parseNonNegative(input);
      if (value === undefined || !Number.isInteger(value))
        return { expected: "a whole number such as 64" };
      if (value < min) return { expected: `at least ${min}` };
      return value > max ? { expected: `at most ${max}` } : { value };
    },
  };
}

/** Defines a setting that is a fraction from 0 to 1. */
export function share(definition: SettingDefinition<number>): Setting<number> {
  validateOptions("share", definition, definitionKeys);
  return {
    ...definition,
    unit: "share",
    format: (value) => String(Number(value.toPrecision(4))),
    parse(input) {
      const value = parseShare(input);
      return value !== undefined
        ? { value }
        : { expected: "a fraction between 0 and 1, such as 0.25" };
    },
  };
}

export function onOff(definition: SettingDefinition<boolean>): Setting<boolean> {
  validateOptions("onOff", definition, definitionKeys);
  return {
    ...definition,
    unit: "on or off",
    format: (value) => (value ? "on" : "off"),
    parse(input) {
      if (input === "on" || input === "true") return { value: true };
      if (input === "off" || input === "false") return { value: false };
      return { expected: "on or off" };
    },
  };
}

/** Defines a setting with a fixed list of values. The default need not be the first one. */
export function choice<Word extends string>(
  definition: SettingDefinition<Word> & { readonly words: readonly Word[] },
): Setting<Word> {
  validateOptions<SettingDefinition<string> & { readonly words: unknown }>("choice", definition, {
    ...definitionKeys,
    words: true,
  });
  const { words } = definition;
  if (!Array.isArray(words) || !words.includes(definition.default)) {
    throw new RangeError(
      `choice() needs "words" to be a list that includes the default, ${JSON.stringify(definition.default)}`,
    );
  }
  return {
    ...definition,
    unit: "choice",
    format: (value) => value,
    parse(input) {
      const value = words.find((word) => word === input);
      if (value !== undefined) return { value };
      return { expected: `one of ${words.join(", ")}${nearestSuffix(input, words)}` };
    },
  };
}

/** Defines a setting whose value is free-form text, such as the list "a:3,b:2". */
export const text = ({
  expected,
  isValid,
  ...definition
}: SettingDefinition<string> & {
  /** Describes valid input, such as "a list such as a:3,b:2". */
  readonly expected: string;
  readonly isValid: (value: string) => boolean;
}): Setting<string> => ({
  ...definition,
  unit: "text",
  format: (value) => value,
  parse: (value) => (value === definition.default || isValid(value) ? { value } : { expected }),
});

/** A consistency level that may be given as a number, as in W=2. `byCount` starts with that of 1. */
export function levelChoice<Word extends string>(
  byCount: readonly Word[],
  definition: Parameters<typeof choice<Word>>[0],
): Setting<Word> {
  const setting = choice(definition);
  const expected = `a number up to ${byCount.length} or the name of a level; a file can give each system its own settings`;
  const parse = (input: string) => setting.parse(byCount[Number(input) - 1] ?? input);
  return {
    ...setting,
    parse: (input) => (Number(input) > byCount.length ? { expected } : parse(input)),
  };
}

/** A value that is invalid whatever the other settings are. */
export class SettingValueError extends RangeError {}

export const listNativeNames = ({
  native = [],
}: Pick<Setting<never>, "native">): readonly string[] =>
  typeof native === "string" ? [native] : native;

/** A setting and its effective value in a run, for reports. */
export interface DisplayedSetting {
  readonly name: string;
  readonly value: string;
  readonly unit: string;
  readonly isDefault: boolean;
  readonly meaning: string;
  readonly source: string;
  /** The reason that the setting has no effect in this run. Omitted if it takes effect. */
  readonly unused?: string;
  /** The real system's own names for the setting. Omitted if there are none. */
  readonly native?: readonly string[];
}

/** Returns every setting in the table with its effective value, in table order. */
export const listDisplayedSettings = (
  table: Settings,
  values: Readonly<Record<string, unknown>>,
  prefix = "",
): DisplayedSetting[] =>
  Object.entries(table).map(([name, setting]) => ({
    name: prefix + name,
    value: setting.format(values[name]),
    unit: setting.unit,
    isDefault: values[name] === setting.default,
    meaning: setting.meaning + describeChoices(setting),
    source: setting.source,
    ...(setting.native === undefined ? {} : { native: listNativeNames(setting) }),
  }));

/** Lists a choice's values, unless its description has them all or they are too many to read. */
function describeChoices({ meaning, words = [] }: { meaning: string; words?: readonly string[] }) {
  if (words.length === 0) return "";
  const mentioned = new Set(meaning.split(/[^\w+-]+/));
  if (words.length > 12 || words.every((word) => mentioned.has(word))) return "";
  return ` Values: ${words.join(", ")}.`;
}

/** Whether `wanted` is the setting's name or one of its native names. */
export const hasName = ({ name, native = [] }: DisplayedSetting, wanted: string): boolean =>
  name === wanted || native.includes(wanted);

export const findSettingValue = (settings: readonly DisplayedSetting[], name: string) =>
  settings.find((each) => hasName(each, name))?.value;

export function defaults<Table extends Settings>(table: Table): Values<Table> {
  const entries = Object.entries(table).map(([name, setting]) => [name, setting.default]);
  return Object.fromEntries(entries) as Values<Table>;
}
