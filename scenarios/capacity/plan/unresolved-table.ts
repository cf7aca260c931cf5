/** Finds the unresolved values of a table file that could change the answer or the cost of a plan. */

import type { CapacityPlan } from "../../../properties/capacity/capacity-plan.ts";
import type { DescribedTable } from "../../engine/described-table.ts";
import {
  listMissingValues,
  type TableAccess,
  type TableEffect,
} from "../../engine/unresolved-values.ts";

type TableChange = (table: Partial<DescribedTable>) => Partial<DescribedTable>;

/** @param replan plans the same workload on a changed table */
export function findMissingValues(
  table: DescribedTable,
  access: TableAccess,
  replan: (change: TableChange) => CapacityPlan,
) {
  const list = (...effects: TableEffect[]) => listMissingValues(table, access, effects);
  // A stream can fail only through its consumer, and a table without TTL only by filling up.
  const canFallBehind = () =>
    replan(({ noteDetails: _, ...rest }) => ({ stream: "new-and-old-images", ...rest })).stream
      ?.fallsBehindAt !== undefined;
  const canFillUp = () => {
    const { fullCollection, length } = replan(({ noteDetails: _, expiry: __, ...rest }) => rest);
    return fullCollection !== undefined && fullCollection.at <= length;
  };
  const effects: TableEffect[] = ["requests"];
  if (list("stream").length > 0 && canFallBehind()) effects.push("stream");
  if (list("ttl").length > 0 && canFillUp()) effects.push("ttl");
  const missing = list(...effects);
  const missingCosts = list("prices", "storage", "ttl").filter((each) => !missing.includes(each));
  return { missing, missingCosts };
}
