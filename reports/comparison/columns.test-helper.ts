import { restoreResult } from "../../cli/migrations/results/column-result.ts";
import type { Comparison } from "../../properties/results/comparison-result.ts";

/** Gives each column that ran the result that its metrics and checks imply. */
export const withResults = (comparison: Comparison): Comparison => ({
  ...comparison,
  systems: comparison.systems.map((each) =>
    each.notComparable ? each : { result: restoreResult(each), ...each },
  ),
});
