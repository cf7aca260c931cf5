import { getEnd, getStart } from "../../sim/client/event-order.ts";
import type { Operation } from "../../sim/client/history.ts";
import type { Value } from "../../sim/parts/requests/condition.ts";
import { type ItemKey, itemName } from "../../sim/parts/requests/item-key.ts";

/** The states that an item may have had during an interval, based on the client history. */
export interface PossibleStates {
  /** The writes that may have been the latest one. */
  readonly writes: readonly Operation[];
  /** Whether the item may not have been written yet. */
  readonly untouched: boolean;
}

/**
 * Finds the writes of an item that a read between two instants may have observed. The result
 * is conservative. A write is excluded only if it started after the read, was rejected, or was
 * definitely overwritten by a write acknowledged before `from`. A write with an unknown outcome may
 * take effect at any later time.
 */
export function findPossibleWrites(
  writes: readonly Operation[],
  from: number,
  until: number,
): PossibleStates {
  let latestAcknowledgedStart = Number.NEGATIVE_INFINITY;
  for (const write of writes) {
    if (getEffectDeadline(write) >= from) continue;
    latestAcknowledgedStart = Math.max(latestAcknowledgedStart, getStart(write));
  }
  return {
    writes: writes.filter(
      (write) =>
        write.outcome !== "fail" &&
        getStart(write) <= until &&
        getEffectDeadline(write) >= latestAcknowledgedStart,
    ),
    untouched: latestAcknowledgedStart === Number.NEGATIVE_INFINITY,
  };
}

/** The latest instant at which an operation can take effect. */
export const getEffectDeadline = (operation: Operation): number =>
  operation.outcome === "ok" ? getEnd(operation) : Number.POSITIVE_INFINITY;

/**
 * Whether the write may produce this value, where undefined means no item. An update with an
 * unknown outcome may produce any number.
 */
export function mayProduce(write: Operation, value: Value | undefined): boolean {
  if (write.kind === "delete") return value === undefined;
  if (write.kind === "put") return value === write.argument;
  return write.outcome === "ok" ? value === write.result : typeof value === "number";
}

const noItem = Symbol("no item");
const anyNumber = Symbol("any number");

export type ValueKey = Value | symbol;

/** The key of a write in an index by value. Without a write, there is no item. */
export function getValueKey(write: Operation | undefined): ValueKey {
  if (write === undefined || write.kind === "delete") return noItem;
  if (write.kind === "put") return write.argument ?? noItem;
  return write.outcome === "ok" ? (write.result ?? noItem) : anyNumber;
}

/** Lists the keys of the writes that may produce one of these values. */
export function listValueKeys(values: readonly (Value | undefined)[]): ValueKey[] {
  const keys = new Set<ValueKey>();
  for (const value of values) {
    keys.add(value ?? noItem);
    if (typeof value === "number") keys.add(anyNumber);
  }
  return [...keys];
}

/** Whether the item may have had this value, where undefined means no item. */
export const isPossibleValue = (
  { writes, untouched }: PossibleStates,
  value: Value | undefined,
): boolean =>
  (untouched && value === undefined) || writes.some((write) => mayProduce(write, value));

/** Returns the table, partition key and sort key of an operation's item. */
export const getOperationItem = ({ item, key }: Operation): ItemKey => item ?? { key };

/** The name of an item's collection: its table and partition key, without the sort key. */
export function getCollectionName(operation: Operation): string {
  const { sort: _, ...partition } = getOperationItem(operation);
  return itemName(partition);
}
