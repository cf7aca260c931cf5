/**
 * Validates the keys of options objects. Most callers are plain JavaScript, where a misspelled
 * option would otherwise be ignored.
 */

import { didYouMean } from "../text/nearest.ts";

/** The keys of all object types in a union. */
type AnyKey<Union> = Union extends string | number
  ? never
  : Union extends object
    ? keyof Union
    : never;

type Member<Union, Key> = Union extends object ? Union[Key & keyof Union] : never;

type Element<Value> = Value extends readonly (infer Each)[] ? Each : Value;

/**
 * The rule for every key of `Options`, so that the compiler reports a key that is missing here:
 *
 * - `true` accepts the key.
 * - `false` accepts it without suggesting it, for a key that callers pass on by spreading a result.
 * - `timeRule` accepts a duration, or a list or distribution of durations.
 * - A table validates the keys of the value, or of each element if the value is a list.
 * - A function selects that table for each object.
 */
export type OptionKeys<Options> = {
  readonly [Key in AnyKey<Options>]:
    | boolean
    | typeof timeRule
    | OptionKeys<Element<Member<Options, Key>>>
    | SelectKeys;
};

type SelectKeys = (value: Readonly<Record<string, unknown>>) => object | undefined;

export const timeRule: unique symbol = Symbol("time");

/** A setting whose value is the same string in code as in a file. */
interface TextSetting {
  readonly default: string;
  parse(text: string): { readonly value: unknown } | { readonly expected: string };
}

const isTextSetting = (entry: unknown): entry is TextSetting =>
  typeof Object(entry).default === "string" && typeof Object(entry).parse === "function";

const selectRule = (entry: unknown) =>
  Object(entry).unit === "time" ? timeRule : isTextSetting(entry) ? entry : true;

/** Accepts every key of a table, such as a system's settings. A text must be valid for its setting. */
export const acceptKeys = <Table extends object>(table: Table) =>
  Object.fromEntries(
    Object.entries(table).map(([key, entry]) => [key, selectRule(entry)]),
  ) as Record<keyof Table, true | typeof timeRule>;

/**
 * @param caller the name of the function that received the options
 * @throws RangeError for an unknown key
 */
export function validateOptions<Options extends object>(
  caller: string,
  options: Options,
  keys: NoInfer<OptionKeys<Options>>,
): void {
  if (!isObject(options) || Array.isArray(options)) {
    throw new RangeError(
      `invalid options ${JSON.stringify(options)} for ${caller}(): expected an object`,
    );
  }
  validateKeys(caller, "", options, keys);
}

function validateKeys(caller: string, path: string, options: object, keys: object): void {
  const values = options as Readonly<Record<string, unknown>>;
  const rules = keys as Readonly<Record<string, unknown>>;
  for (const key of Object.keys(values)) {
    const value = values[key];
    if (value === undefined) continue;
    if (!Object.hasOwn(rules, key)) {
      const names = Object.keys(rules).filter((name) => rules[name] !== false);
      throw new RangeError(
        `unknown option "${path}${key}" for ${caller}()${didYouMean(key, names)}`,
      );
    }
    const rule = rules[key];
    if (rule === timeRule) validateTimes(caller, path + key, value);
    else if (isTextSetting(rule)) validateText(caller, path + key, value, rule);
    else if (typeof rule !== "boolean") validateNested(caller, path + key, value, rule as object);
  }
}

/** Arithmetic on a text such as "3s" gives NaN, a time that a run never reaches. */
function validateTimes(caller: string, path: string, value: unknown): void {
  if (typeof value === "string" || Number.isNaN(value))
    throw new RangeError(
      `invalid ${path} ${typeof value === "string" ? `"${value}"` : value} for ${caller}(): in code, a time is a number such as seconds(3) or ms(20)`,
    );
  if (!isObject(value)) return;
  for (const [key, each] of Object.entries(value))
    if (key !== "kind") validateTimes(caller, `${path}.${key}`, each);
}

function validateText(caller: string, path: string, value: unknown, setting: TextSetting): void {
  if (typeof value !== "string" || value === setting.default) return;
  const parsed = setting.parse(value);
  if ("expected" in parsed)
    throw new RangeError(`invalid ${path} "${value}" for ${caller}(): expected ${parsed.expected}`);
}

function validateNested(caller: string, path: string, value: unknown, rule: object): void {
  if (Array.isArray(value)) {
    for (const [index, each] of value.entries())
      validateNested(caller, `${path}[${index}]`, each, rule);
  } else if (isObject(value)) {
    const keys: object | undefined = typeof rule === "function" ? rule(value) : rule;
    if (keys !== undefined) validateKeys(caller, `${path}.`, value, keys);
  }
}

const isObject = (value: unknown): value is object => typeof value === "object" && value !== null;
