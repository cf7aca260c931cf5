import type { Duration } from "../../sim/kernel/time.ts";
import { parseDuration } from "../../sim/parts/duration-text.ts";

/**
 * Parses the value of a duration option.
 *
 * @throws RangeError if the text is not a duration
 */
export function parseDurationOption(option: string, text: string): Duration {
  const length = parseDuration(text);
  if (length !== undefined) return length;
  throw new RangeError(`invalid ${option} "${text}": expected a duration such as 500ms`);
}
