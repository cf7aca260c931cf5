/**
 * Computes how much of a write's capacity each index consumed, because the simulated Region reports
 * only totals.
 */

import { itemKey } from "../../../sim/parts/items/primary-key.ts";
import type { Value } from "../../../sim/parts/requests/condition.ts";
import type { Done } from "../../../sim/parts/requests/operation.ts";
import { documentSize } from "../../../sim/systems/dynamodb/documents/item-size.ts";
import {
  computeEntryChange,
  computeEntryWriteUnits,
  type Image,
} from "../../../sim/systems/dynamodb/index-propagation/entries.ts";
import { type IndexSpec, isGlobal } from "../../../sim/systems/dynamodb/tables.ts";
import { toTableSpec } from "../tables/spec.ts";
import type { Table } from "../tables/table.ts";
import type { ConsumedUnits } from "./capacity.ts";
import { parseStoredItem } from "./document-text.ts";
import type { ItemLocation } from "./keys.ts";

/** The stored item before and after a write. Undefined means that no item existed. */
export interface WriteResult {
  readonly location: ItemLocation;
  readonly before: Value | undefined;
  readonly after: Value | undefined;
  /** The units consumed on the table and its LSIs. */
  readonly units: number;
}

export const toWriteResult = (
  location: ItemLocation,
  { value: after, before, units = 0 }: Pick<Done, "value" | "before" | "units">,
): WriteResult => ({ location, before, after, units });

export function consumedByWrite(
  table: Table,
  { location, before, after, units }: WriteResult,
): ConsumedUnits {
  const { indexes = [] } = toTableSpec(table);
  if (indexes.length === 0) return { table: units };
  const item = itemKey(location.key, location.sort);
  const [oldImage, newImage] = [toImage(before), toImage(after)];
  const costs = indexes.map((index) => ({
    index,
    units: computeEntryWriteUnits(computeEntryChange(index, item, oldImage, newImage)),
  }));
  const unitsByIndex = (
    isIncluded: (index: IndexSpec) => boolean,
  ): Readonly<Record<string, number>> =>
    Object.fromEntries(
      costs
        .filter((cost) => cost.units > 0 && isIncluded(cost.index))
        .map((cost) => [cost.index.name, cost.units]),
    );
  const locals = unitsByIndex((index) => !isGlobal(index));
  const lsiUnits = Object.values(locals).reduce((sum, cost) => sum + cost, 0);
  return { table: units - lsiUnits, locals, globals: unitsByIndex(isGlobal) };
}

const toImage = (value: Value | undefined): Image | undefined =>
  value === undefined ? undefined : { value, bytes: documentSize(parseStoredItem(value)!) };
