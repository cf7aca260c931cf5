import type {
  DescribedCapacity,
  DescribedIndex,
  DescribedReader,
  DescribedScaling,
  DescribedTable,
  DescribedUpdate,
} from "../../engine/described-table.ts";

/** Table settings from flags, which supplement or override a table file. */
export interface TableOverrides {
  readonly onDemand?: boolean;
  /**
   * Provisioned capacity. If the minimum and maximum differ, auto scaling keeps the capacity
   * between them.
   */
  readonly wcu?: DescribedScaling;
  readonly rcu?: DescribedScaling;
  /** The provisioned capacity of each GSI. */
  readonly indexWcu?: DescribedScaling;
  readonly indexRcu?: DescribedScaling;
  readonly projection?: "all" | "keys-only";
  /** Whether clients run in all of the table's Regions. */
  readonly allRegions?: boolean;
  /** Set if the workload includes transactions. */
  readonly transactions?: true;
  /** Scheduled capacity changes (UpdateTable). */
  readonly updateTable?: readonly DescribedUpdate[];
  /** The maximum throughput in on-demand mode. */
  readonly maxWcu?: number;
  readonly maxRcu?: number;
  /** Warm throughput. */
  readonly warmWcu?: number;
  readonly warmRcu?: number;
  /** A Lambda function that reads the table's stream. */
  readonly function?: DescribedReader;
  /** The initial size of the table in bytes. */
  readonly stored?: number;
}

/** Applies the overrides to a table. Its indexes take the table's capacity mode. */
export function applyTableOverrides<Table extends Partial<DescribedTable>>(
  table: Table,
  overrides: TableOverrides,
): Table {
  const { stored, updateTable } = overrides;
  const mode = resolveCapacity(table.capacity, overrides);
  validateIndexFlags(table, mode ?? table.capacity, overrides);
  if (overrides.function !== undefined && table.regions !== undefined) {
    throw new RangeError(
      "--function does not support global tables: expected a table in a single Region",
    );
  }
  return {
    ...table,
    ...(stored === undefined ? {} : { bytes: stored }),
    ...(overrides.function === undefined
      ? {}
      : { reader: overrides.function, stream: table.stream ?? "new-and-old-images" }),
    ...(overrides.allRegions ? { everywhere: true } : {}),
    ...(overrides.transactions === undefined ? {} : { transactions: overrides.transactions }),
    ...(updateTable === undefined ? {} : { updates: updateTable }),
    ...(mode === undefined ? {} : { capacity: withWarmThroughput(mode, overrides) }),
    ...(table.indexes === undefined
      ? {}
      : { indexes: table.indexes.map((index) => applyIndexOverrides(index, mode, overrides)) }),
  };
}

/**
 * Rejects index flags if the table has no index, and index capacity flags if it is not provisioned.
 */
function validateIndexFlags(
  { indexes = [] }: Partial<DescribedTable>,
  capacity: DescribedCapacity | undefined,
  { indexWcu, indexRcu, projection }: TableOverrides,
): void {
  const hasIndexCapacity = indexWcu !== undefined || indexRcu !== undefined;
  if (!hasIndexCapacity && projection === undefined) return;
  const flag = hasIndexCapacity ? "--index-wcu and --index-rcu require" : "--projection requires";
  if (indexes.length === 0) {
    throw new RangeError(`${flag} a table with an index: pass one with --table`);
  }
  if (!hasIndexCapacity || capacity?.mode === "provisioned") return;
  throw new RangeError(`${flag} a provisioned table: add --wcu`);
}

function applyIndexOverrides(
  index: DescribedIndex,
  mode: DescribedCapacity | undefined,
  { indexWcu, indexRcu, projection }: TableOverrides,
): DescribedIndex {
  const current = index.capacity;
  const keepsOwnCapacity =
    current === undefined || mode === undefined || current.mode === mode.mode;
  const capacity = keepsOwnCapacity ? current : mode;
  const hasCapacityFlags = indexWcu !== undefined || indexRcu !== undefined;
  return {
    ...index,
    ...(capacity === undefined ? {} : { capacity }),
    ...(hasCapacityFlags && capacity?.mode === "provisioned"
      ? { capacity: buildProvisionedCapacity(capacity, indexWcu, indexRcu) }
      : {}),
    ...(projection === undefined ? {} : { projection }),
  };
}

/** Returns the capacity that the flags specify, or undefined if they specify none. */
function resolveCapacity(
  current: DescribedCapacity | undefined,
  overrides: TableOverrides,
): DescribedCapacity | undefined {
  const { onDemand, wcu, rcu, maxWcu, maxRcu, warmWcu, warmRcu } = overrides;
  if (onDemand || maxWcu !== undefined || maxRcu !== undefined) {
    return {
      ...(current?.mode === "on-demand" ? current : { mode: "on-demand" }),
      ...(maxWcu === undefined ? {} : { maxWrite: maxWcu }),
      ...(maxRcu === undefined ? {} : { maxRead: maxRcu }),
    };
  }
  if (wcu !== undefined || rcu !== undefined) return buildProvisionedCapacity(current, wcu, rcu);
  const isWarmed = warmWcu !== undefined || warmRcu !== undefined;
  return isWarmed ? (current ?? { mode: "on-demand" }) : undefined;
}

const withWarmThroughput = (
  capacity: DescribedCapacity,
  { warmWcu, warmRcu }: TableOverrides,
): DescribedCapacity => ({
  ...capacity,
  ...(warmWcu === undefined ? {} : { warmWrite: warmWcu }),
  ...(warmRcu === undefined ? {} : { warmRead: warmRcu }),
});

/**
 * Builds provisioned capacity from the flags, starting at each range's minimum (`least`). If only
 * one of read and write capacity is specified and the table does not define the other, both get the
 * same value.
 */
function buildProvisionedCapacity(
  current: DescribedCapacity | undefined,
  write: DescribedScaling | undefined,
  read: DescribedScaling | undefined,
): DescribedCapacity {
  const base = current?.mode === "provisioned" ? current : { mode: "provisioned" as const };
  const either = write ?? read;
  const writes = write ?? (base.write === undefined ? either : undefined);
  const reads = read ?? (base.read === undefined ? either : undefined);
  const scaling = {
    ...resolveScalingPolicy("write", writes, base),
    ...resolveScalingPolicy("read", reads, base),
  };
  const { scaling: _, ...withoutScaling } = base;
  return {
    ...withoutScaling,
    write: writes?.least ?? base.write ?? 1,
    read: reads?.least ?? base.read ?? 1,
    ...(Object.keys(scaling).length === 0 ? {} : { scaling }),
  };
}

/**
 * Returns the auto scaling policy for reads or writes. A flag with a single number instead of a
 * range disables any auto scaling that the table file defines.
 */
function resolveScalingPolicy(
  kind: "read" | "write",
  overrides: DescribedScaling | undefined,
  { scaling }: DescribedCapacity,
): DescribedCapacity["scaling"] {
  const policy = overrides ?? scaling?.[kind];
  return policy === undefined || policy.least === policy.most ? {} : { [kind]: policy };
}
