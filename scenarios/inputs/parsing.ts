/** The error type and JSON helpers that the input parsers share. */

import { hideFields } from "../../sim/parts/text/hide-fields.ts";
import { parseLimitedJson } from "../../sim/parts/text/json-limits.ts";

/** An input is invalid. The message names the input and says what was expected. */
export class InputError extends Error {
  override readonly name = "InputError";

  constructor(message?: string, options?: ErrorOptions) {
    super(message, options);
    hideFields<InputError>(this, "name");
  }
}

/** The message follows "cannot read FILE: ". */
export class EncodingError extends RangeError {
  constructor() {
    super("it is not UTF-8 text, so save it as UTF-8");
  }
}

/** An optional file may be missing, but skipping one that has another encoding would hide its content. */
export function rethrowIfMisencoded(error: unknown): void {
  if ((error as Error).cause instanceof EncodingError) throw error;
}

export type JsonObject = Readonly<Record<string, unknown>>;

/** Returns undefined if the text is not valid JSON, or is nested too deeply. */
export function tryParseJson(content: string): unknown {
  try {
    return parseLimitedJson(content);
  } catch {
    return undefined;
  }
}

export const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null && !Array.isArray(value);

export const asObjectArray = (value: unknown): readonly JsonObject[] =>
  Array.isArray(value) ? value.filter(isObject) : [];

export const asObject = (value: unknown): JsonObject => (isObject(value) ? value : {});
