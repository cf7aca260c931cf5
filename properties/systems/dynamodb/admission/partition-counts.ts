import type { NodeSetup } from "../../../../sim/systems/dynamodb/storage-node/node-setup.ts";

type Routes = NodeSetup["routes"];

const partitionCounts = new WeakMap<Routes, ReadonlyMap<string, number>>();

/** Counts each table's initial partitions, once for all nodes. */
export function countPartitions(routes: Routes): ReadonlyMap<string, number> {
  const known = partitionCounts.get(routes);
  if (known !== undefined) return known;
  const counts = new Map<string, number>();
  for (const { table } of routes.values()) counts.set(table, (counts.get(table) ?? 0) + 1);
  partitionCounts.set(routes, counts);
  return counts;
}
