/**
 * The operations on one item in log order: each write at its position, and each read after the
 * write that it saw. Operations are inserted in order of invocation and checked against real time.
 * A new operation may be placed before an earlier one only if the earlier one was still in progress
 * when the new one began.
 */

import { getEnd, getStart } from "../../../sim/client/event-order.ts";
import type { Operation } from "../../../sim/client/history.ts";

export interface ItemOrder {
  readonly name: string;
  /** The operations that have a log position, in log order. */
  readonly placed: Operation[];
  /** The rank of the last operation in `placed`. */
  highest: number;
  /**
   * Operations whose responses have no position, in order of invocation. See
   * `unpositioned-operations.ts`.
   */
  readonly loose: Operation[];
  /** The number of unacknowledged writes that are not in the log, and so never took effect. */
  absent: number;
  /**
   * True if log positions were not recorded, so the writes counted in `absent` may have taken
   * effect after all.
   */
  mayHaveMore: boolean;
  /** True if a write has an unknown position, so the item cannot be checked by log order. */
  isOpen: boolean;
  /** The first real-time violation found while inserting operations. */
  breach: LogOrderViolation | undefined;
}

/** An operation that is invalid at its log position. */
export interface LogOrderViolation {
  readonly operation: Operation;
  /** The middle of the error message, which reads "<operation> <why> <other>". */
  readonly why: string;
  readonly other: Operation | undefined;
}

export const createItemOrder = (name: string): ItemOrder => ({
  name,
  placed: [],
  highest: 0,
  loose: [],
  absent: 0,
  mayHaveMore: false,
  isOpen: false,
  breach: undefined,
});

/** A write's log position according to its response or the recorder, or 0 if it has none. */
export const getLogPosition = ({ version = 0, position = 0 }: Operation): number =>
  version > 0 ? version : position;

/** The instant of completion. An operation with an unknown outcome may take effect at any later time. */
export const getCompletionTime = (operation: Operation): number =>
  operation.outcome === "info" ? Number.POSITIVE_INFINITY : getEnd(operation);

/**
 * Returns the sort key: twice the log position for a write, and one more than that for a read of
 * that write. A read therefore sorts directly after the write that it saw.
 */
const getRank = (operation: Operation): number =>
  operation.kind === "get" ? 2 * (operation.version ?? 0) + 1 : 2 * getLogPosition(operation);

/** Inserts an operation by rank. Operations of equal rank stay in order of invocation. */
export function insertByRank(order: ItemOrder, operation: Operation): void {
  const rank = getRank(operation);
  if (rank >= order.highest) {
    order.highest = rank;
    order.placed.push(operation);
  } else {
    insertEarlier(order, operation, rank);
  }
}

function insertEarlier(order: ItemOrder, operation: Operation, rank: number): void {
  const { placed } = order;
  let index = placed.length;
  while (index > 0 && getRank(placed[index - 1]!) > rank) {
    index -= 1;
    const other = placed[index]!;
    if (getCompletionTime(other) < getStart(operation)) {
      const explanation = "is earlier in the log than an operation that completed before it began";
      order.breach ??= { operation, other, why: explanation };
      break;
    }
  }
  placed.splice(index, 0, operation);
}
