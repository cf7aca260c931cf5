/** Validates the values of the options of `quorate/aws`. */

import { inspect } from "node:util";
import type { Duration } from "../../sim/kernel/time.ts";
import { acceptKeys, validateOptions } from "../../sim/parts/settings/options.ts";
import { parseDuration } from "../../sim/parts/text/duration-text.ts";

export type OptionRule = readonly [expected: string, isValid: (value: unknown) => boolean];

export const booleanRule: OptionRule = ["true or false", (value) => typeof value === "boolean"];

/** @throws RangeError that names the unknown or invalid option */
export function validateOptionValues(
  caller: string,
  options: object,
  rules: Readonly<Record<string, OptionRule>>,
): void {
  validateOptions(caller, options, acceptKeys(rules));
  for (const [name, value] of Object.entries(options)) {
    if (value === undefined) continue;
    const [expected, isValid] = rules[name]!;
    if (!isValid(value))
      throw new RangeError(`invalid ${name} ${inspect(value)}: expected ${expected}`);
  }
}

/** @throws RangeError if the text is not a duration */
export function parseDurationOption(option: string, text: string): Duration {
  const length = parseDuration(text);
  if (length !== undefined) return length;
  throw new RangeError(`invalid ${option} "${text}": expected a duration such as 500ms`);
}
