/** Capacity units of a run by what they were spent on, and by the table or index that has to have them. */

import { type Operation, paysForWrites } from "../../../sim/client/history.ts";
import { regionalTable } from "../../../sim/systems/dynamodb/global-tables/regions.ts";
import {
  indexTable,
  isGlobal,
  soleTable,
  type TableSpec,
} from "../../../sim/systems/dynamodb/tables.ts";
import type { Purpose, UsedUnits } from "../../bills.ts";
import { billedUnits } from "../../metrics/cost-measures.ts";
import { paidCopies } from "./paid-copies.ts";

export type Tables = ReadonlyMap<string, TableSpec>;

interface Rates {
  readonly read: number;
  readonly write: number;
}

export interface Consumption {
  readonly units: readonly UsedUnits[];
  /** Units a second in the busiest minute, by table or index; a copy in another Region is one of its own. */
  readonly busiest: ReadonlyMap<string, Rates>;
}

const purposes: readonly (readonly [what: Purpose, kind: "read" | "write"])[] = [
  ["writes", "write"],
  ["reads", "read"],
  ["transactions, writes", "write"],
  ["transactions, reads", "read"],
  ["copies in indexes", "write"],
  ["other Regions", "write"],
];

const minute = 60_000_000;

/**
 * @param length µs of the load: a shorter one than a minute is its own busiest
 * @param fed units that each global index was seen to take, by its table's name and its own
 */
export function consumptionOf(
  operations: readonly Operation[],
  tables: Tables,
  length: number,
  fed: ReadonlyMap<string, number> = new Map(),
): Consumption {
  const spent = new Map<Purpose, Map<string, number>>();
  const minutes = new Map<string, Map<number, { read: number; write: number }>>();
  for (const operation of operations) {
    const { read, write } = billedUnits(operation);
    if (read + write === 0) continue;
    for (const [what, units, of] of purposesOf(operation, tables, fed)) {
      const sums = spent.get(what) ?? new Map<string, number>();
      spent.set(what, sums);
      sums.set(of, (sums.get(of) ?? 0) + units);
    }
    const number = Math.floor(operation.invoked / minute);
    for (const [holder, kind, units] of holdersOf(operation, tables, fed)) {
      const of = minutes.get(holder) ?? new Map<number, { read: number; write: number }>();
      minutes.set(holder, of);
      const sum = of.get(number) ?? { read: 0, write: 0 };
      of.set(number, sum);
      sum[kind] += units;
    }
  }
  const seconds = Math.min(length, minute) / 1_000_000;
  const busiest = [...minutes].map(
    ([holder, of]) => [holder, most([...of.values()], seconds)] as const,
  );
  return {
    units: purposes.flatMap(([what, kind]) =>
      [...(spent.get(what) ?? [])].flatMap(([of, units]) =>
        units === 0 ? [] : [{ what, ...(of === "" ? {} : { of }), kind, units }],
      ),
    ),
    busiest: new Map(busiest),
  };
}

const most = (minutes: readonly Rates[], seconds: number): Rates => ({
  read: minutes.reduce((top, { read }) => Math.max(top, read), 0) / seconds,
  write: minutes.reduce((top, { write }) => Math.max(top, write), 0) / seconds,
});

/** "" stands for the table. */
type Spent = readonly [what: Purpose, units: number, index: string];

/** The same units as `billedUnits` has, taken apart. */
function purposesOf(
  operation: Operation,
  tables: Tables,
  fed: ReadonlyMap<string, number>,
): readonly Spent[] {
  const { kind, units = 0, indexUnits = 0, localIndexUnits = 0, otherRegionUnits = 0 } = operation;
  const isTransaction = kind === "transact-write" || kind === "transact-get";
  if (!paysForWrites(operation)) {
    return [[isTransaction ? "transactions, reads" : "reads", units, operation.range?.index ?? ""]];
  }
  const name = tableOf(operation);
  const locals = (tables.get(name)?.indexes ?? []).filter((index) => !isGlobal(index));
  return [
    [isTransaction ? "transactions, writes" : "writes", units - localIndexUnits, ""],
    ...sharesOf(name, tables, fed).map(
      ([index, share]): Spent => ["copies in indexes", indexUnits * share, index],
    ),
    // Which of several took them is not told.
    ["copies in indexes", localIndexUnits, locals.length === 1 ? locals[0]!.name : "local indexes"],
    ["other Regions", otherRegionUnits, ""],
  ];
}

const tableOf = ({ item, parts }: Operation): string =>
  item?.table ?? parts?.[0]?.item.table ?? soleTable;

/** Answers have the sum of all global indexes, which is spread over them as they were seen to take it. */
function sharesOf(
  name: string,
  tables: Tables,
  fed: ReadonlyMap<string, number>,
): readonly (readonly [index: string, share: number])[] {
  const indexes = (tables.get(name)?.indexes ?? []).filter(isGlobal);
  const units = indexes.map((index) => fed.get(indexTable(name, index.name)) ?? 0);
  const sum = units.reduce((total, each) => total + each, 0);
  return indexes.map(({ name: index }, place) => [
    index,
    sum === 0 ? 1 / indexes.length : units[place]! / sum,
  ]);
}

type Held = readonly [holder: string, kind: "read" | "write", units: number];

/** Whose capacity it took. */
function holdersOf(
  operation: Operation,
  tables: Tables,
  fed: ReadonlyMap<string, number>,
): readonly Held[] {
  const { range, units = 0, indexUnits = 0, otherRegionUnits = 0 } = operation;
  const name = tableOf(operation);
  const table = tables.get(name);
  const indexes = (table?.indexes ?? [])
    .filter(isGlobal)
    .map((index) => indexTable(name, index.name));
  if (!paysForWrites(operation)) {
    const asked = indexTable(name, range?.index ?? "");
    return [[indexes.includes(asked) ? asked : name, "read", units]];
  }
  const others = table === undefined ? [] : othersOf(table);
  return [
    [name, "write", units],
    ...sharesOf(name, tables, fed).map(
      ([index, share]): Held => [indexTable(name, index), "write", indexUnits * share],
    ),
    ...others.map((other): Held => [other, "write", otherRegionUnits / others.length]),
  ];
}

function othersOf(table: TableSpec): readonly string[] {
  const { replica } = table;
  if (replica === undefined) return paidCopies(table).slice(1);
  const { region, of, regions } = replica;
  return regions.filter((other) => other !== region).map((other) => regionalTable(other, of));
}
