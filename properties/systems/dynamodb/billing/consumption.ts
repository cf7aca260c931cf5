/**
 * Breaks down a run's consumed capacity by usage category, and by the table or index that must
 * provide it.
 */

import { consumesWriteUnits, type Operation } from "../../../../sim/client/history.ts";
import { formatRegionalTableName } from "../../../../sim/systems/dynamodb/global-tables/regions.ts";
import {
  indexTable,
  isGlobal,
  soleTable,
  type TableSpec,
} from "../../../../sim/systems/dynamodb/tables.ts";
import { billedUnits } from "../../../metrics/cost-measures.ts";
import type { UsageCategory, UsedUnits } from "../../../results/bills.ts";
import { listBilledReplicas } from "./billed-replicas.ts";

export type Tables = ReadonlyMap<string, TableSpec>;

export interface Rates {
  readonly read: number;
  readonly write: number;
}

export interface Consumption {
  /** The total units by usage category (`what`) and, where it applies, by index (`of`). */
  readonly units: readonly UsedUnits[];
  /**
   * Units per second in the busiest minute, by table or index. Each Region's replica has its own
   * entry.
   */
  readonly busiest: ReadonlyMap<string, Rates>;
}

const categories: readonly (readonly [category: UsageCategory, kind: "read" | "write"])[] = [
  ["writes", "write"],
  ["reads", "read"],
  ["transactions, writes", "write"],
  ["transactions, reads", "read"],
  ["copies in indexes", "write"],
  ["other Regions", "write"],
];

const microsecondsPerMinute = 60_000_000;

/**
 * Totals the units by usage category, and finds the busiest minute of each table and index.
 *
 * @param length the duration of the workload in µs; a workload shorter than a minute counts as its
 * own busiest minute
 *
 * @param gsiUnits the units that each GSI was observed to consume, keyed by table and index name
 */
export function computeConsumption(
  operations: readonly Operation[],
  tables: Tables,
  length: number,
  gsiUnits: ReadonlyMap<string, number> = new Map(),
): Consumption {
  const unitsByCategory = new Map<UsageCategory, Map<string, number>>();
  const unitsByResource = new Map<string, Map<number, { read: number; write: number }>>();
  for (const operation of operations) {
    const { read, write } = billedUnits(operation);
    if (read + write === 0) continue;
    for (const [category, units, index] of splitByCategory(operation, tables, gsiUnits)) {
      const unitsByIndex = unitsByCategory.get(category) ?? new Map<string, number>();
      unitsByCategory.set(category, unitsByIndex);
      unitsByIndex.set(index, (unitsByIndex.get(index) ?? 0) + units);
    }
    const minuteIndex = Math.floor(operation.invoked / microsecondsPerMinute);
    for (const [resource, kind, units] of splitByResource(operation, tables, gsiUnits)) {
      const byMinute =
        unitsByResource.get(resource) ?? new Map<number, { read: number; write: number }>();
      unitsByResource.set(resource, byMinute);
      const sum = byMinute.get(minuteIndex) ?? { read: 0, write: 0 };
      byMinute.set(minuteIndex, sum);
      sum[kind] += units;
    }
  }
  const seconds = Math.min(length, microsecondsPerMinute) / 1_000_000;
  const busiest = [...unitsByResource].map(
    ([resource, byMinute]) => [resource, findPeakRates([...byMinute.values()], seconds)] as const,
  );
  return {
    units: categories.flatMap(([category, kind]) =>
      [...(unitsByCategory.get(category) ?? [])].flatMap(([index, units]) =>
        units === 0
          ? []
          : [{ what: category, ...(index === "" ? {} : { of: index }), kind, units }],
      ),
    ),
    busiest: new Map(busiest),
  };
}

const findPeakRates = (minutes: readonly Rates[], seconds: number): Rates => ({
  read: minutes.reduce((top, { read }) => Math.max(top, read), 0) / seconds,
  write: minutes.reduce((top, { write }) => Math.max(top, write), 0) / seconds,
});

/** Units charged to one usage category. An `index` of "" means the base table. */
type CategoryCharge = readonly [category: UsageCategory, units: number, index: string];

/** Splits the units that `billedUnits` reports into usage categories. */
function splitByCategory(
  operation: Operation,
  tables: Tables,
  gsiUnits: ReadonlyMap<string, number>,
): readonly CategoryCharge[] {
  const { kind, units = 0, indexUnits = 0, localIndexUnits = 0, otherRegionUnits = 0 } = operation;
  const isTransaction = kind === "transact-write" || kind === "transact-get";
  if (!consumesWriteUnits(operation)) {
    return [[isTransaction ? "transactions, reads" : "reads", units, operation.range?.index ?? ""]];
  }
  const name = getTableName(operation);
  const lsis = (tables.get(name)?.indexes ?? []).filter((index) => !isGlobal(index));
  return [
    [isTransaction ? "transactions, writes" : "writes", units - localIndexUnits, ""],
    ...computeGsiShares(name, tables, gsiUnits).map(
      ([index, share]): CategoryCharge => ["copies in indexes", indexUnits * share, index],
    ),
    // A response does not say which of several LSIs consumed the units.
    ["copies in indexes", localIndexUnits, lsis.length === 1 ? lsis[0]!.name : "local indexes"],
    ["other Regions", otherRegionUnits, ""],
  ];
}

export const getTableName = ({ item, parts }: Operation): string =>
  item?.table ?? parts?.[0]?.item.table ?? soleTable;

/**
 * Returns each GSI's share of the table's GSI units. A response reports one total for all GSIs, so
 * that total is divided in proportion to their observed consumption.
 */
function computeGsiShares(
  name: string,
  tables: Tables,
  gsiUnits: ReadonlyMap<string, number>,
): readonly (readonly [index: string, share: number])[] {
  const indexes = (tables.get(name)?.indexes ?? []).filter(isGlobal);
  const units = indexes.map((index) => gsiUnits.get(indexTable(name, index.name)) ?? 0);
  const sum = units.reduce((total, each) => total + each, 0);
  return indexes.map(({ name: index }, position) => [
    index,
    sum === 0 ? 1 / indexes.length : units[position]! / sum,
  ]);
}

type ResourceCharge = readonly [resource: string, kind: "read" | "write", units: number];

/** Lists the tables, indexes and Regional replicas whose capacity the operation consumed. */
function splitByResource(
  operation: Operation,
  tables: Tables,
  gsiUnits: ReadonlyMap<string, number>,
): readonly ResourceCharge[] {
  const { range, units = 0, indexUnits = 0, otherRegionUnits = 0 } = operation;
  const name = getTableName(operation);
  const table = tables.get(name);
  const indexes = (table?.indexes ?? [])
    .filter(isGlobal)
    .map((index) => indexTable(name, index.name));
  if (!consumesWriteUnits(operation)) {
    const queriedIndex = indexTable(name, range?.index ?? "");
    return [[indexes.includes(queriedIndex) ? queriedIndex : name, "read", units]];
  }
  const otherReplicas = table === undefined ? [] : listOtherReplicas(table);
  return [
    [name, "write", units],
    ...computeGsiShares(name, tables, gsiUnits).map(
      ([index, share]): ResourceCharge => [indexTable(name, index), "write", indexUnits * share],
    ),
    ...otherReplicas.map(
      (other): ResourceCharge => [other, "write", otherRegionUnits / otherReplicas.length],
    ),
  ];
}

function listOtherReplicas(table: TableSpec): readonly string[] {
  const { replica } = table;
  if (replica === undefined) return listBilledReplicas(table).slice(1);
  const { region, of: globalTable, regions } = replica;
  return regions
    .filter((other) => other !== region)
    .map((other) => formatRegionalTableName(other, globalTable));
}
