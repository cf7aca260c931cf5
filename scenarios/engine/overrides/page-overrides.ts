/** Workload overrides for queries and scans. */

import type { IndexQueries } from "../../../sim/client/workload/page-choice.ts";
import { type DrawnWorkload, sendsGets } from "../../../sim/client/workload/workload.ts";
import { suggestNearest } from "../../../sim/parts/text/nearest.ts";
import { addIndexToFile, OptionError } from "./option-error.ts";

export interface PageOverrides {
  /** Queries and scans filter on one value of this attribute. */
  readonly filter?: string;
  readonly segments?: number;
  /** Queries and scans read this index instead of the table. */
  readonly index?: string;
  /** A query reads one page of at most this many items. */
  readonly limit?: number;
}

/** @throws RangeError if the attribute or index does not exist or cannot be used */
export function overrideQueriesAndScans(
  workload: DrawnWorkload,
  { filter, segments, index, limit }: PageOverrides,
): Pick<DrawnWorkload, "queries" | "scans"> {
  if ([filter, segments, index, limit].every((each) => each === undefined)) return {};
  const { attributes = [], queries, scans, mix } = workload;
  if (limit !== undefined && !mix.query) {
    throw new OptionError(
      ["limit"],
      "--limit applies only to queries",
      "add --requests query",
      "add requests: query",
    );
  }
  const attributeNames = attributes.map(({ name }) => name);
  if (filter !== undefined && !attributeNames.includes(filter)) {
    const expected =
      attributeNames.length === 0 ? "a table with an index" : `one of ${attributeNames.join(", ")}`;
    throw new OptionError(
      ["filter", filter],
      `no item has the attribute "${filter}"`,
      `expected ${expected}`,
    );
  }
  const shared = {
    ...(filter !== undefined && { filterBy: filter }),
    ...(index !== undefined && { index: selectIndex(workload, index) }),
  };
  return {
    queries: {
      wants: { kind: "all" },
      ...queries,
      ...shared,
      ...(limit !== undefined && { limit, follow: false }),
      ...(limit !== undefined &&
        queries?.wants.kind === "newest" && { wants: { kind: "newest", count: limit } }),
    },
    scans: { ...scans, ...shared, ...(segments === undefined ? {} : { segments }) },
  };
}

function selectIndex(workload: DrawnWorkload, name: string): IndexQueries {
  const { indexes = [], mix, reads, readBack } = workload;
  const index = indexes.find((each) => each.name === name);
  if (index === undefined) {
    const names = indexes.map((each) => each.name);
    const hint =
      names.length === 0 ? "use my-table with a --table that has one" : suggestNearest(name, names);
    throw new OptionError(
      ["index", name],
      `the table has no index "${name}"`,
      hint,
      names.length === 0 ? addIndexToFile : hint,
    );
  }
  if (!mix.query && !mix.scan && !readBack) {
    throw new OptionError(
      ["index"],
      "--index applies only to queries and scans",
      "add --requests query",
      "add requests: query or readBack",
    );
  }
  const isLocal = index.by === undefined;
  if (isLocal) return { ...index, ...(reads && { reads }) };
  rejectStrongGsiReads(name, workload);
  return index;
}

/** Applies the workload's read level to the indexes that it already reads. */
export function applyReadLevelToIndexes(workload: DrawnWorkload): DrawnWorkload {
  const { queries, scans, mix, reads, readBack } = workload;
  const apply = (index: IndexQueries): IndexQueries => {
    if (index.by === undefined || index.reads !== undefined)
      return { ...index, ...(reads && { reads }) };
    rejectStrongGsiReads(index.name, workload);
    return index;
  };
  return {
    ...workload,
    ...((mix.query || readBack) &&
      queries?.index && { queries: { ...queries, index: apply(queries.index) } }),
    ...(mix.scan && scans?.index && { scans: { ...scans, index: apply(scans.index) } }),
  };
}

/** If the workload also sends gets, the level applies only to those. */
function rejectStrongGsiReads(name: string, workload: DrawnWorkload): void {
  if (workload.reads !== "strong" || sendsGets(workload)) return;
  throw new OptionError(
    ["reads"],
    `${name} is a GSI, which does not support strongly consistent reads`,
    "remove --reads strong",
    "remove reads: strong",
  );
}
