/** A built-in database only estimates when it has recovered. Any other deadline is a requirement. */

import type { Guarantee } from "./guarantee.ts";
import type { SystemChecks } from "./system-checks.ts";

/** Identity decides, so a user's copy of a guarantee, or a user's `timing`, has a strict deadline. */
const estimates = new WeakMap<Guarantee, SystemChecks["timing"]>();

export function withEstimatedDeadlines(checks: SystemChecks): SystemChecks {
  for (const each of checks.guarantees ?? []) estimates.set(each, checks.timing);
  return checks;
}

export const hasEstimatedDeadline = (guarantee: Guarantee, { timing }: SystemChecks): boolean =>
  timing !== undefined && estimates.get(guarantee) === timing;
