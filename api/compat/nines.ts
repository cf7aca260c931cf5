/** The nines of one outage per month, as release 0.1.0 exported them. Runs now count every outage. */

import type { Measures } from "../../properties/results/measure.ts";
import { ln } from "../../sim/kernel/random/exact-math.ts";

const msPerMonth = 30 * 24 * 60 * 60 * 1_000;

/**
 * Reports `ninesPerMonth`, the availability of a 30-day month in which the longest outage happens
 * once, to two decimal places. For example, 1.5 s gives 6.24 nines, or 99.99994%. Omitted for
 * outages under 1 ms.
 */
export function computeNines(metrics: Measures): Measures {
  const outage = metrics.longestOutage?.value ?? 0;
  if (outage < 1) return {};
  const value = ln(msPerMonth / outage) / ln(10);
  return { ninesPerMonth: { value: Math.round(value * 100) / 100, unit: "nines" } };
}
