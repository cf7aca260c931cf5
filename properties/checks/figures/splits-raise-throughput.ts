import { createUnknownFinding, defineMetricCheck } from "../../contracts/property.ts";

/**
 * The min ratio of the throughput after a split to the throughput of the single overloaded
 * partition.
 */
const minImprovement = 1.3;

/**
 * Compares two tenants with the same workload: "before" runs before the splits and "after" runs
 * after them.
 */
export const splitsRaiseThroughput = defineMetricCheck({
  name: "splits-raise-throughput",
  label: "splits raise throughput",
  statement: "After a hot partition splits, more of the same workload is admitted.",
  source: "ATC '22, §4.4 (the split point follows the observed key distribution); claim H5",

  check({ measures }) {
    const before = measures["before.admittedPerSecond"]?.value;
    const after = measures["after.admittedPerSecond"]?.value;
    if (before === undefined || after === undefined || before === 0)
      return createUnknownFinding(
        'the run has no throughput metrics for the tenants "before" and "after"',
      );
    const ratio = after / before;
    return {
      verdict: ratio >= minImprovement ? "holds" : "broken",
      checked: 1,
      reason: `admitted throughput after the splits was ${ratio.toFixed(2)} times that before, expected at least ${minImprovement}`,
    };
  },
});
