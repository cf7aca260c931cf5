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
 * - The name of another key marks this one as its deprecated alias.
 * - A table validates the keys of the value, or of each element if the value is a list.
 * - A function selects that table for each object.
 */
export type OptionKeys<Options> = {
  readonly [Key in AnyKey<Options>]:
    | boolean
    | AnyKey<Options>
    | OptionKeys<Element<Member<Options, Key>>>
    | SelectKeys;
};

type SelectKeys = (value: Readonly<Record<string, unknown>>) => object | undefined;

/** Accepts every key of a table, such as a system's settings. */
export const acceptKeys = <Table extends object>(table: Table): Record<keyof Table, true> =>
  Object.fromEntries(Object.keys(table).map((key) => [key, true])) as Record<keyof Table, true>;

/**
 * @param caller the name of the function that received the options
 * @throws RangeError for an unknown key, or for an option that is given under both of its names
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
      const names = Object.keys(rules).filter(
        (name) => rules[name] !== false && typeof rules[name] !== "string",
      );
      throw new RangeError(
        `unknown option "${path}${key}" for ${caller}()${didYouMean(key, names)}`,
      );
    }
    const rule = rules[key];
    if (typeof rule === "string" && values[rule] !== undefined) {
      throw new RangeError(
        `${caller}() got both "${path}${rule}" and its deprecated name "${key}": expected only "${rule}"`,
      );
    }
    const nested = typeof rule === "string" ? rules[rule] : rule;
    if (typeof nested !== "boolean") validateNested(caller, path + key, value, nested as object);
  }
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
