/**
 * Optimistic locking (developer guide, optimistic locking with version number): the application
 * reads an item, writes it on the condition that it is unchanged, and starts over if it has changed.
 */

import type { Value } from "../parts/requests/condition.ts";
import type { Rejected } from "../parts/requests/operation.ts";
import { type Call, resolveCondition, type WriteCall } from "./call.ts";

/** An assumption. Without a limit, retries on a contended item would pile up indefinitely. */
export const maxLockingRounds = 3;

export const usesOptimisticLocking = (
  call: Call,
): call is WriteCall & { readonly lockingRound: number } =>
  (call.kind === "put" || call.kind === "update") && call.lockingRound !== undefined;

/** Fixes the condition, so that the client's other requests for the item cannot change it. */
export const withExpectedValue = (call: WriteCall, value: Value | undefined): WriteCall => ({
  ...call,
  condition: resolveCondition("unchanged", value),
});

/** Returns the write's next round, if it gets one. The condition "unchanged" needs a new read. */
export function planNextRound(call: Call, { reason, found }: Rejected): WriteCall | undefined {
  if (reason !== "condition-failed" || !usesOptimisticLocking(call)) return undefined;
  // A condition on attributes would fail again.
  if (call.lockingRound >= maxLockingRounds || call.requires !== undefined) return undefined;
  const next: WriteCall = { ...call, condition: "unchanged", lockingRound: call.lockingRound + 1 };
  return call.returnsOld ? withExpectedValue(next, found) : next;
}
