/** Adapts a user's table to a database other than DynamoDB, omitting unsupported features. */

import {
  getSystemDriver,
  type SystemUnderTest,
} from "../../../properties/contracts/system-checks.ts";
import type { IndexQueries } from "../../../sim/client/workload/page-choice.ts";
import {
  computeKeyAndValueSizes,
  computeMaxItemSize,
} from "../../../sim/client/workload/value-size.ts";
import type { DrawnWorkload } from "../../../sim/client/workload/workload.ts";
import type { DeployedTable } from "../../engine/described-table.ts";
import { listIndexQueries } from "../../engine/index-keys.ts";
import type { MissingFeature } from "../../engine/scenario.ts";
import type {
  ListedSystem,
  QueriedIndex,
  TableFeature,
} from "../../systems/registry/database-entry.ts";

export interface AdaptedTable {
  readonly system: SystemUnderTest;
  readonly workload: DrawnWorkload;
  /** The features without which the database runs. */
  readonly lacks: readonly MissingFeature[];
  /** Why the database cannot run the workload at all. */
  readonly obstacle?: string;
}

export const listPortableIndexes = (table: DeployedTable): readonly QueriedIndex[] =>
  listIndexQueries(table).flatMap((index) =>
    isPortable(index) ? [{ name: index.name, key: index.by, ...pickTableName(table) }] : [],
  );

const pickTableName = ({ name, prefixKeys }: DeployedTable) => prefixKeys && { table: name };

/**
 * @param system was loaded with the table's portable indexes
 * @param workload names no table
 */
export function adaptTable(
  listed: ListedSystem,
  system: SystemUnderTest,
  table: DeployedTable,
  workload: DrawnWorkload,
): AdaptedTable {
  const { unsupported = [] } = listed;
  const obstacle = findObstacle(system, unsupported, table, workload);
  // A single replication group has no tables.
  const named = { ...workload, ...(listed.name !== "dynamodb" && pickTableName(table)) };
  return {
    system,
    workload: withIndexReads(
      withoutSegments(unsupported.includes("sort keys") ? withoutSortKeys(named) : named),
    ),
    lacks: listMissingFeatures(table, workload, listed),
    ...(obstacle !== undefined && { obstacle }),
  };
}

/**
 * Whether other databases support this index: its key must be one attribute that is not a table
 * key.
 */
const isPortable = (index: IndexQueries): index is IndexQueries & { by: string } =>
  typeof index.by === "string" &&
  index.by !== index.tableKeys?.partition &&
  index.by !== index.tableKeys?.sort;

function findObstacle(
  system: SystemUnderTest,
  unsupported: readonly TableFeature[],
  { isImplicit }: DeployedTable,
  { mix, queries, scans, sort, batch, requires, sets, returnsOld, readBack }: DrawnWorkload,
): string | undefined {
  const index = mix.query || readBack ? queries?.index : undefined;
  const needs: Readonly<Record<TableFeature, unknown>> = {
    indexes: index,
    "queries and scans": (mix.query && index === undefined) || mix.scan,
    // A declared table's sort key can be dropped, but not one that the workload itself requests.
    "sort keys": sort !== undefined && isImplicit,
    "conditions, updates or filters on attributes":
      requires ??
      (mix.update || mix.conditionalUpdate ? sets : undefined) ??
      returnsOld ??
      (queries ?? scans)?.filterBy,
    // CQL can only add to a counter column, and cannot add to any other column.
    "puts to an atomic counter": mix.update && (mix.increment || mix.conditionalIncrement),
    transactions: mix.transactGet || mix.transactWrite,
  };
  const missing = unsupported.find((feature) => needs[feature]);
  if (missing !== undefined)
    return `its model has no ${missing}${missing === "queries and scans" ? " of a table" : ""}`;
  if (index !== undefined && !isPortable(index))
    return `its model indexes only a single attribute outside the primary key, unlike ${index.name}`;
  if (mix.scan && scans?.index !== undefined) return "its model cannot scan an index";
  if (batch !== undefined && !getSystemDriver(system).retries?.batches)
    return "its model has no batches";
  return undefined;
}

function withoutSortKeys(workload: DrawnWorkload): DrawnWorkload {
  const { sort, ...rest } = workload;
  if (sort === undefined) return workload;
  return { ...rest, ...computeKeyAndValueSizes(computeMaxItemSize(workload), rest) };
}

/** These databases have no parallel scans, so each segment would read the whole table. */
function withoutSegments(workload: DrawnWorkload): DrawnWorkload {
  const { segments, ...scans } = workload.scans ?? {};
  return segments === undefined ? workload : { ...workload, scans };
}

/** Unlike a GSI, these indexes can be read at any level. */
const withIndexReads = (workload: DrawnWorkload): DrawnWorkload => {
  const { queries, reads } = workload;
  if (queries?.index === undefined || reads === undefined) return workload;
  return { ...workload, queries: { ...queries, index: { ...queries.index, reads } } };
};

function listMissingFeatures(
  table: DeployedTable,
  { mix, scans }: DrawnWorkload,
  { unsupported = [], hasUnindexedCounters }: ListedSystem,
): readonly MissingFeature[] {
  const { indexes, sortKey, stream, expiry, strong, bytes, updates, isImplicit } = table;
  const hasIndexes = !unsupported.includes("indexes");
  const features = [
    [!isImplicit || updates, "throttling", "no throughput limits"],
    [
      indexes.length > 0,
      "GSI lag",
      hasIndexes ? "no GSI lag (each write updates the index)" : "no indexes",
    ],
    [
      hasIndexes && indexes.some(({ addedAt }) => addedAt !== undefined),
      "backfill",
      "no backfill (the index exists from the start)",
    ],
    [
      sortKey !== undefined && unsupported.includes("sort keys"),
      "sort key",
      "sort keys not modeled",
    ],
    [
      hasIndexes &&
        indexes.some(({ projection, coverage = 1 }) => projection !== "all" || coverage < 1),
      "index projection and coverage",
      "an index has every item and attribute",
    ],
    [
      hasUnindexedCounters && mix.update && mix.query,
      "indexed counters",
      "a counter that an increment creates is not indexed",
    ],
    [mix.scan && scans?.segments, "parallel scans", "no parallel scans"],
    [stream, "stream", "stream not modeled"],
    [expiry, "TTL", "TTL not modeled"],
    [bytes, "stored size", "stored size not modeled"],
    [strong, "multi-Region strong consistency", "its own consistency levels between Regions"],
  ] as const;
  return features.flatMap(([isUsed, feature, reason]) => (isUsed ? [{ feature, reason }] : []));
}
