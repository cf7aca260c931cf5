/**
 * Computes the WCU that a write consumes on its table's indexes, which is known as soon as the
 * write is logged.
 */

import type { AnyWrite, CurrentItem } from "../replication-group/outcome.ts";
import type { ReplicaState } from "../replication-group/state.ts";
import { type IndexSpec, indexTable, isGlobal, type TableSpec } from "../tables.ts";
import { computeEntryChange, computeEntryWriteUnits, type Image } from "./entries.ts";
import { isIndexPropagating } from "./index-lifecycle.ts";

/** Returns the total WCU on all GSIs, or undefined if the table has none. */
export function computeGsiWriteUnits(
  state: ReplicaState,
  write: AnyWrite,
  oldImage: CurrentItem,
  newImage: Image,
): number | undefined {
  const { table } = state.setup.derived ?? {};
  if (table?.indexes?.some(isGlobal) !== true) return undefined;
  return sumIndexUnits(
    table,
    (index) =>
      isGlobal(index) && isIndexPropagating(state, index, indexTable(table.name, index.name)),
    write,
    oldImage,
    newImage,
  );
}

/** Returns the total WCU on all LSIs, which is charged to the table. */
export const computeLsiWriteUnits = (
  table: TableSpec | undefined,
  write: AnyWrite,
  oldImage: CurrentItem,
  newImage: Image,
): number =>
  table?.indexes === undefined
    ? 0
    : sumIndexUnits(table, (index) => !isGlobal(index), write, oldImage, newImage);

function sumIndexUnits(
  { indexes = [] }: TableSpec,
  isIncluded: (index: IndexSpec) => boolean,
  { key }: AnyWrite,
  oldImage: CurrentItem,
  newImage: Image,
): number {
  let units = 0;
  for (const index of indexes) {
    if (isIncluded(index))
      units += computeEntryWriteUnits(computeEntryChange(index, key, oldImage, newImage));
  }
  return units;
}
