/** Divides the writes of a counter into its increments and the writes that reset it. */

import { getStart } from "../../sim/client/event-order.ts";
import type { Operation } from "../../sim/client/history.ts";
import { getOperationItem } from "./possible-writes.ts";

export interface CounterWrites {
  /** Updates that add one, and puts of a value that was read plus one. */
  readonly increments: readonly Operation[];
  /** Deletes, expiries and the writes of server-side jobs, in order of invocation. */
  readonly resets: readonly Operation[];
  /** The preloaded value, or 0. */
  readonly initial: number;
}

/** Only the name of its key shows that a put is an increment. */
export const hasCounterKey = (write: Operation): boolean =>
  getOperationItem(write).key.startsWith("counter-");

/**
 * Returns undefined if the item has no increment, or a client's write that cannot be one.
 * @param writes the writes that may have taken effect
 */
export function classifyCounterWrites(writes: readonly Operation[]): CounterWrites | undefined {
  const increments: Operation[] = [];
  const resets: Operation[] = [];
  let initial = 0;
  for (const write of writes) {
    const { kind, argument, client, completed } = write;
    if (kind === "delete" || (client === -1 && completed !== 0)) resets.push(write);
    else if (typeof argument !== "number") return undefined;
    else if (client === -1) initial = argument;
    else if (
      kind === "update"
        ? argument === 1
        : hasCounterKey(write) && argument >= 1 && argument <= initial + writes.length
    )
      increments.push(write);
    else return undefined;
  }
  resets.sort((one, other) => getStart(one) - getStart(other));
  return increments.length === 0 ? undefined : { increments, resets, initial };
}
