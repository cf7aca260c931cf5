import type {
  DescribedCapacity,
  DescribedIndex,
  DescribedReader,
  DescribedScaling,
  DescribedTable,
  DescribedUpdate,
} from "../../engine/described-table.ts";

/** What flags say of a table, beside or in place of a file. */
export interface TableQuantities {
  readonly onDemand?: boolean;
  /** Units a second; where the least is not the most, auto scaling keeps them between. */
  readonly wcu?: DescribedScaling;
  readonly rcu?: DescribedScaling;
  /** Of each global index. */
  readonly indexWcu?: DescribedScaling;
  readonly indexRcu?: DescribedScaling;
  readonly projection?: "all" | "keys-only";
  /** Clients are in all of its Regions. */
  readonly allRegions?: boolean;
  /** Somebody asks for transactions. */
  readonly transactions?: true;
  readonly updateTable?: readonly DescribedUpdate[];
  /** On demand: the owner's own maximum. */
  readonly maxWcu?: number;
  readonly maxRcu?: number;
  /** What it takes at once. */
  readonly warmWcu?: number;
  readonly warmRcu?: number;
  /** A function that reads its stream. */
  readonly function?: DescribedReader;
  /** Bytes that it holds when the load begins. */
  readonly stored?: number;
}

/** The same table with these; its indexes follow its capacity mode. */
export function withQuantities<Table extends Partial<DescribedTable>>(
  table: Table,
  told: TableQuantities,
): Table {
  const { stored, updateTable } = told;
  const mode = modeOf(table.capacity, told);
  refuseIdle(table, mode ?? table.capacity, told);
  if (told.function !== undefined && table.regions !== undefined) {
    throw new RangeError("--function reads the stream of a table in one Region: expected another");
  }
  return {
    ...table,
    ...(stored === undefined ? {} : { bytes: stored }),
    ...(told.function === undefined
      ? {}
      : { reader: told.function, stream: table.stream ?? "new-and-old-images" }),
    ...(told.allRegions ? { everywhere: true } : {}),
    ...(told.transactions === undefined ? {} : { transactions: told.transactions }),
    ...(updateTable === undefined ? {} : { updates: updateTable }),
    ...(mode === undefined ? {} : { capacity: withWarmth(mode, told) }),
    ...(table.indexes === undefined
      ? {}
      : { indexes: table.indexes.map((index) => changedIndex(index, mode, told)) }),
  };
}

/** What is told of indexes must have some to be about. */
function refuseIdle(
  { indexes = [] }: Partial<DescribedTable>,
  capacity: DescribedCapacity | undefined,
  { indexWcu, indexRcu, projection }: TableQuantities,
): void {
  const isBought = indexWcu !== undefined || indexRcu !== undefined;
  if (!isBought && projection === undefined) return;
  const flag = isBought ? "--index-wcu and --index-rcu are" : "--projection is";
  if (indexes.length === 0) {
    throw new RangeError(`${flag} about indexes: expected a --table that has one`);
  }
  if (!isBought || capacity?.mode === "provisioned") return;
  throw new RangeError(`${flag} about a provisioned table: expected --wcu beside it`);
}

function changedIndex(
  index: DescribedIndex,
  mode: DescribedCapacity | undefined,
  { indexWcu, indexRcu, projection }: TableQuantities,
): DescribedIndex {
  const own = index.capacity;
  const follows = own === undefined || mode === undefined || own.mode === mode.mode;
  const capacity = follows ? own : mode;
  const isTold = indexWcu !== undefined || indexRcu !== undefined;
  return {
    ...index,
    ...(capacity === undefined ? {} : { capacity }),
    ...(isTold && capacity?.mode === "provisioned"
      ? { capacity: provisionedOf(capacity, indexWcu, indexRcu) }
      : {}),
    ...(projection === undefined ? {} : { projection }),
  };
}

/** Undefined: nothing is told of it. */
function modeOf(
  own: DescribedCapacity | undefined,
  told: TableQuantities,
): DescribedCapacity | undefined {
  const { onDemand, wcu, rcu, maxWcu, maxRcu, warmWcu, warmRcu } = told;
  if (onDemand || maxWcu !== undefined || maxRcu !== undefined) {
    return {
      ...(own?.mode === "on-demand" ? own : { mode: "on-demand" }),
      ...(maxWcu === undefined ? {} : { maxWrite: maxWcu }),
      ...(maxRcu === undefined ? {} : { maxRead: maxRcu }),
    };
  }
  if (wcu !== undefined || rcu !== undefined) return provisionedOf(own, wcu, rcu);
  const isWarmed = warmWcu !== undefined || warmRcu !== undefined;
  return isWarmed ? (own ?? { mode: "on-demand" }) : undefined;
}

const withWarmth = (
  capacity: DescribedCapacity,
  { warmWcu, warmRcu }: TableQuantities,
): DescribedCapacity => ({
  ...capacity,
  ...(warmWcu === undefined ? {} : { warmWrite: warmWcu }),
  ...(warmRcu === undefined ? {} : { warmRead: warmRcu }),
});

/** Where one of both is told and nothing is known of the other, that is as much. */
function provisionedOf(
  own: DescribedCapacity | undefined,
  write: DescribedScaling | undefined,
  read: DescribedScaling | undefined,
): DescribedCapacity {
  const known = own?.mode === "provisioned" ? own : { mode: "provisioned" as const };
  const either = write ?? read;
  const writes = write ?? (known.write === undefined ? either : undefined);
  const reads = read ?? (known.read === undefined ? either : undefined);
  const scaling = {
    ...policyOf("write", writes, known),
    ...policyOf("read", reads, known),
  };
  const { scaling: _, ...rest } = known;
  return {
    ...rest,
    write: writes?.least ?? known.write ?? 1,
    read: reads?.least ?? known.read ?? 1,
    ...(Object.keys(scaling).length === 0 ? {} : { scaling }),
  };
}

/** A single number ends the scaling that a file has. */
function policyOf(
  kind: "read" | "write",
  told: DescribedScaling | undefined,
  { scaling }: DescribedCapacity,
): DescribedCapacity["scaling"] {
  const policy = told ?? scaling?.[kind];
  return policy === undefined || policy.least === policy.most ? {} : { [kind]: policy };
}
