/**
 * Files that quorate wrote, and people may have edited, held against what they should be. The message
 * of each schema is the noun phrase for what was expected: "a whole number".
 */

import * as v from "valibot";
import { didYouMean } from "../../sim/parts/nearest.ts";
import { UsageError } from "../usage-error.ts";

/**
 * @param where the file's name, and the line's where it has many
 * @throws UsageError that says which part is wrong, what it should be and what was found
 */
export function partsOf<Schema extends v.GenericSchema>(
  schema: Schema,
  data: unknown,
  where: string,
): v.InferOutput<Schema> {
  const { success, output, issues } = v.safeParse(schema, data, { abortEarly: true });
  if (success) return output;
  throw new UsageError(`${where} is damaged: ${inWords(issues[0])}`);
}

/** Undefined for a text that is no JSON. */
export function jsonIn(content: string): unknown {
  try {
    return JSON.parse(content);
  } catch {
    return undefined;
  }
}

/** @throws UsageError for a text that is no JSON, or only the beginning of some */
export function parseJson(content: string, where: string): unknown {
  if (content.trim() === "") throw new UsageError(`${where} is empty`);
  try {
    return JSON.parse(content);
  } catch (error) {
    throw new UsageError(`${where} is damaged: ${(error as Error).message}`);
  }
}

function inWords({ message, expected, input, path }: v.BaseIssue<unknown>): string {
  let part = "";
  for (const { key } of path ?? []) {
    part += typeof key === "number" ? `[${key}]` : `${part === "" ? "" : "."}${key}`;
  }
  const what = part === "" ? "it" : `"${part}"`;
  const found = input === undefined ? "nothing" : JSON.stringify(input).slice(0, 60);
  // Where only some names will do, the library lists them in quotes.
  const names = [...(expected ?? "").matchAll(/"([^"]*)"/g)].map(([, name = ""]) => name);
  return typeof input === "string" && names.length > 0
    ? `${what} is ${found}${didYouMean(input, names)}`
    : `${what} should be ${message}, found ${found}`;
}

export const text = v.string("a text");
export const flag = v.boolean("true or false");

export const wholeFrom = (least: number, most = Number.MAX_SAFE_INTEGER) =>
  v.custom<number>(
    (value) => Number.isSafeInteger(value) && Number(value) >= least && Number(value) <= most,
    most === Number.MAX_SAFE_INTEGER
      ? `a whole number${least === 0 ? "" : ` from ${least}`}`
      : `a whole number from ${least} to ${most}`,
  );

export const count = wholeFrom(0);

export const between = (least: number, most: number) =>
  v.custom<number>(
    (value) => typeof value === "number" && value >= least && value <= most,
    `a number from ${least} to ${most}`,
  );

export const positive = v.custom<number>(
  (value) => typeof value === "number" && value > 0 && Number.isFinite(value),
  "a number above 0",
);

/** One of these names; for another, the sentence has the nearest. */
export const oneOfThese = <const Names extends readonly string[]>(names: Names) =>
  v.picklist(names, `one of ${names.join(", ")}`);

export const texts = v.custom<Readonly<Record<string, string>>>(
  (value) => isObject(value) && Object.values(value).every((each) => typeof each === "string"),
  "an object of texts",
);

export const listOf = <Item extends v.GenericSchema>(item: Item) => v.array(item, "a list");

/** An object with these parts; others beside them are left as they are. */
export const objectOf = <Parts extends v.ObjectEntries>(parts: Parts) =>
  v.looseObject(parts, expectedIn(parts));

/** An object with these parts; others beside them are left out. */
export const onlyOf = <Parts extends v.ObjectEntries>(parts: Parts) =>
  v.object(parts, expectedIn(parts));

/** Where a part is missing, what it should have been. */
const expectedIn =
  (parts: v.ObjectEntries) =>
  ({ path }: v.BaseIssue<unknown>): string => {
    const missing = parts[String(path?.at(-1)?.key)];
    const expected = missing !== undefined && "message" in missing ? missing.message : undefined;
    return typeof expected === "string" ? expected : "an object";
  };

export const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null && !Array.isArray(value);
