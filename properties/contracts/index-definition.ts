import type { IndexDefinition, Operation } from "../../sim/client/history.ts";
import type { Workload } from "../../sim/client/workload/workload.ts";
import type { PageItem } from "../../sim/parts/requests/operation.ts";

/** The partition key and sort key under which an index lists an item. */
export type IndexEntry = Pick<PageItem, "key" | "sort">;

export type { IndexDefinition };

/** Assumes that each queried index lists whole items by one attribute. */
export const listQueriedIndexes = (
  workloads: readonly Workload[],
  indexesCounters = true,
): readonly IndexDefinition[] =>
  workloads.flatMap((workload) => {
    if (!("queries" in workload) || workload.queries?.index === undefined) return [];
    const { name, by } = workload.queries.index;
    if (typeof by !== "string") return [];
    const findEntry = ({ kind, attributes }: Operation): IndexEntry | undefined =>
      (kind === "put" || indexesCounters) && attributes?.[by] !== undefined
        ? { key: String(attributes[by]), sort: undefined }
        : undefined;
    return { table: workload.table, name, findEntry };
  });
