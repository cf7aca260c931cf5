/**
 * The value of `ReturnConsumedCapacity`, which selects the level of detail in `ConsumedCapacity`.
 */

import type { Done } from "../../../sim/parts/requests/operation.ts";

export type CapacityDetail = "INDEXES" | "TOTAL" | "NONE" | undefined;

export const isCapacityRequested = (detail: CapacityDetail): boolean =>
  detail !== undefined && detail !== "NONE";

/** The capacity that one request consumed on one table and its LSIs and GSIs. */
export interface ConsumedUnits {
  readonly table: number;
  /** The units consumed on each LSI, by index name. */
  readonly locals?: Readonly<Record<string, number>>;
  /** The units consumed on each GSI, by index name. */
  readonly globals?: Readonly<Record<string, number>>;
}

function addConsumedUnits(one: ConsumedUnits = { table: 0 }, other: ConsumedUnits): ConsumedUnits {
  const sum = (
    first: Readonly<Record<string, number>> = {},
    second: Readonly<Record<string, number>> = {},
  ): Readonly<Record<string, number>> => {
    const names = new Set([...Object.keys(first), ...Object.keys(second)]);
    return Object.fromEntries(
      [...names].map((name) => [name, (first[name] ?? 0) + (second[name] ?? 0)]),
    );
  };
  return {
    table: one.table + other.table,
    locals: sum(one.locals, other.locals),
    globals: sum(one.globals, other.globals),
  };
}

export function describeConsumed(
  detail: CapacityDetail,
  name: string,
  consumed: ConsumedUnits,
  kind?: "ReadCapacityUnits" | "WriteCapacityUnits",
): object | undefined {
  if (!isCapacityRequested(detail)) return undefined;
  const { table, locals: lsis = {}, globals: gsis = {} } = consumed;
  const total = [table, ...Object.values(lsis), ...Object.values(gsis)].reduce(
    (sum, units) => sum + units,
    0,
  );
  const units = (count: number): object => ({
    CapacityUnits: count,
    ...(kind === undefined ? {} : { [kind]: count }),
  });
  const describeIndexes = (field: string, indexes: Readonly<Record<string, number>>): object => {
    const entries = Object.entries(indexes);
    if (entries.length === 0) return {};
    return { [field]: Object.fromEntries(entries.map(([index, count]) => [index, units(count)])) };
  };
  return {
    TableName: name,
    ...units(total),
    ...(detail === "TOTAL"
      ? {}
      : {
          Table: units(table),
          ...describeIndexes("LocalSecondaryIndexes", lsis),
          ...describeIndexes("GlobalSecondaryIndexes", gsis),
        }),
  };
}

export function sumDescribedCapacity(first: object = {}, second: object = {}): object {
  const sums = new Map<string, unknown>(Object.entries(first));
  for (const [name, value] of Object.entries(second)) {
    const other = sums.get(name);
    if (typeof other === "number") sums.set(name, other + value);
    else sums.set(name, typeof other === "object" ? sumDescribedCapacity(other!, value) : value);
  }
  return Object.fromEntries(sums);
}

/** Returns the `ConsumedCapacity` field of a response that covers several tables. */
export function consumedByTableField(
  detail: CapacityDetail,
  costs: readonly (readonly [name: string, consumed: ConsumedUnits])[],
  kind?: "ReadCapacityUnits" | "WriteCapacityUnits",
): object {
  if (!isCapacityRequested(detail)) return {};
  const byName = new Map<string, ConsumedUnits>();
  for (const [name, units] of costs) byName.set(name, addConsumedUnits(byName.get(name), units));
  return {
    ConsumedCapacity: [...byName].map(([name, units]) =>
      describeConsumed(detail, name, units, kind),
    ),
  };
}

/** Returns the `ConsumedCapacity` field of a response, or no field if it was not requested. */
export const consumedCapacityField = (described: object | undefined): object =>
  described === undefined ? {} : { ConsumedCapacity: described };

export const getConsumedUnits = ({ units = 0 }: Done): number => units;
