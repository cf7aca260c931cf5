/**
 * The operations on one item in log order: each write at its position, and each read after the
 * write that it saw. Operations are inserted in order of invocation and checked against real time.
 * An operation may be placed before another only if that one was still in progress when it began.
 */

import type { Operation } from "../../sim/client/history.ts";

export interface ItemOrder {
  readonly name: string;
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
  /** True if the log was not recorded, so those writes may have taken effect after all. */
  mayHaveMore: boolean;
  /** True if a write has an unknown position, so the item cannot be checked by log order. */
  isOpen: boolean;
  breach: LogOrderViolation | undefined;
}

/** An operation that is invalid at its log position. */
export interface LogOrderViolation {
  readonly operation: Operation;
  /** The predicate of a message that starts with `operation` and ends with `other`. */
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

/** The completion time. An operation with an unknown outcome may take effect at any later time. */
export const getCompletionTime = ({ outcome, completed }: Operation): number =>
  outcome === "info" || completed === undefined ? Number.POSITIVE_INFINITY : completed;

/** A read ranks directly after the write that it saw. */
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
    if (getCompletionTime(other) < operation.invoked) {
      const why = "is earlier in the log than an operation that completed before it began";
      order.breach ??= { operation, other, why };
      break;
    }
  }
  placed.splice(index, 0, operation);
}
