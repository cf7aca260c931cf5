/** The error type and JSON helpers that the input parsers share. */

/** An input is invalid. The message names the input and says what was expected. */
export class InputError extends Error {
  override readonly name = "InputError";
}

export type Part = Readonly<Record<string, unknown>>;

/** Undefined for a text that is no JSON. */
export function jsonIn(content: string): unknown {
  try {
    return JSON.parse(content);
  } catch {
    return undefined;
  }
}

export const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null && !Array.isArray(value);

export const partsIn = (value: unknown): readonly Part[] =>
  Array.isArray(value) ? value.filter(isObject) : [];

export const partOf = (value: unknown): Part => (isObject(value) ? value : {});
