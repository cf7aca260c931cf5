/** The default table and workload, and the items that a table's keys and indexes require. */

import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { zipf } from "../../../sim/client/workload/keys.ts";
import { drawnSorts } from "../../../sim/client/workload/sort-keys.ts";
import { computeKeyAndValueSizes } from "../../../sim/client/workload/value-size.ts";
import { type DrawnWorkload, openLoop } from "../../../sim/client/workload/workload.ts";
import { averageItemBytes, type DescribedTable } from "../../engine/described-table.ts";
import { buildItemAttributes, listIndexQueries } from "../../engine/index-keys.ts";

export const defaultTable: DescribedTable = {
  name: "my-table",
  partitionKey: "pk",
  capacity: { mode: "on-demand" },
  indexes: [],
};

const defaultWorkload = {
  arrivals: poisson({ perSecond: 200 }),
  writes: 0.3,
  reads: "eventual",
  keys: zipf({ keys: 10_000, exponent: 0.99 }),
  finds: true,
} as const;

const defaultItemBytes = 1_000;
const defaultSortKeys = 10;

/** Returns the workload that the workload options start from. It names no table yet. */
export function createTableWorkload(table: DescribedTable): DrawnWorkload {
  const attributes = buildItemAttributes(table);
  const itemShape = {
    ...(table.sortKey === undefined ? {} : { sort: drawnSorts({ of: defaultSortKeys }) }),
    ...(attributes.length === 0 ? {} : { attributes }),
  };
  return openLoop({
    ...defaultWorkload,
    ...itemShape,
    ...computeKeyAndValueSizes(averageItemBytes(table) ?? defaultItemBytes, itemShape),
    ...(table.indexes.length > 0 && { indexes: listIndexQueries(table) }),
  });
}
