import { computeCapacityMetrics } from "../metrics/capacity-metrics.ts";
import type { SystemChecks } from "../system-checks.ts";
import { activePlanExists } from "./invariants/active-plan-exists.ts";
import { computeDnsMetrics } from "./metrics.ts";
import * as pictures from "./visualization.ts";

/** The checks and metrics for the model of DynamoDB's 2025 DNS outage. */
export const dns2025Checks: SystemChecks = {
  invariants: [activePlanExists],
  ...pictures,
  headline: {
    marks: {
      "regional-record-empty": "DNS record empty",
      "regional-record-back": "DNS record restored",
    },
  },
  recorders: () => [
    { measures: computeCapacityMetrics, isOfHistory: true },
    { measures: ({ world }) => computeDnsMetrics(world) },
  ],
};
