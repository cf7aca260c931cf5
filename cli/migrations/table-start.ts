/** Up to 0.9.0, a table started with burst capacity only if it had auto scaling. */

import type { DescribedTable } from "../../scenarios/engine/described-table.ts";
import type { WorkloadFlagValues } from "../../scenarios/inputs/workload/workload-flag-parser.ts";

/** Returns the `start` that gives a table its old meaning, or undefined if it needs none. */
export function findOldStart(
  table: Partial<DescribedTable>,
  { start, onDemand, wcu, rcu, indexWcu, indexRcu }: WorkloadFlagValues = {},
): DescribedTable["start"] {
  const isProvisioned =
    (wcu ?? rcu) !== undefined ||
    (table.capacity?.mode === "provisioned" && onDemand === undefined);
  if (!isProvisioned || (start ?? table.start) !== undefined) return undefined;
  const isScaled =
    [table, ...(table.indexes ?? [])].some(({ capacity }) => capacity?.scaling) ||
    [wcu, rcu, indexWcu, indexRcu].some((each) => each?.includes(".."));
  return isScaled ? "in-service" : "new";
}
