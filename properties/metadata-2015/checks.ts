import { computeCapacityMetrics } from "../metrics/capacity-metrics.ts";
import type { SystemChecks } from "../system-checks.ts";
import * as pictures from "./visualization.ts";

/**
 * The model of the 2015 metadata service has no default invariants of its own. Its scenario lists
 * the checks.
 */
export const metadata2015Checks: SystemChecks = {
  invariants: [],
  ...pictures,
  recorders: () => [{ measures: computeCapacityMetrics, isOfHistory: true }],
};
