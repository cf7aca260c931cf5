import type { Duration } from "../../sim/kernel/time.ts";
import { parseDuration } from "../../sim/parts/text/duration-text.ts";
import { UsageError } from "../process/usage-error.ts";

/** Parses the simulated time of `--from` or `--until`. */
export function parseTime(flag: string, text: string | undefined): Duration | undefined {
  if (text === undefined) return undefined;
  const time = parseDuration(text);
  if (time !== undefined) return time;
  throw new UsageError(`invalid ${flag} "${text}": expected a time such as 9.9s or 150ms`);
}
