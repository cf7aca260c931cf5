/**
 * Single writes that wait for a transaction to be done with their item, in place of being refused: a
 * relaxation of ATC '23, §4. They are in the leader's memory alone: whoever loses leadership sends
 * them back, and nothing has been done of them.
 */

import type { Address } from "../../../../kernel/role.ts";
import type { ReplicaEffects } from "../../messages.ts";
import { refuse } from "../lease.ts";
import type { Found, SingleWrite } from "../outcome.ts";
import type { WaitingWrite } from "../parts-of-state.ts";
import { buggy, type ReplicaState } from "../state.ts";

/** In the order in which they came. */
export function letWait(
  state: ReplicaState,
  from: Address,
  write: SingleWrite,
  found: Found,
  effects: ReplicaEffects,
): void {
  effects.mark("write-waits-for-a-transaction");
  state.waitingWrites ??= new Map();
  const waiting = state.waitingWrites.get(write.key) ?? [];
  const kept = buggy(state, "waits-with-what-it-found") ? decided(write, found) : write;
  waiting.push({ from, write: kept });
  state.waitingWrites.set(write.key, waiting);
}

/** The mistake: what it will write is settled before the transaction has written. */
function decided(write: SingleWrite, { value }: Found): SingleWrite {
  if (write.kind !== "update" || typeof value === "string") return write;
  const { add, ...others } = write;
  return { ...others, kind: "put", value: (value ?? 0) + add };
}

/** Those that waited for the item: its transaction has just been logged as done, or as cancelled. */
export function noLongerWaiting(state: ReplicaState, key: string): readonly WaitingWrite[] {
  const waiting = state.waitingWrites?.get(key);
  if (waiting === undefined) return none;
  state.waitingWrites?.delete(key);
  return waiting;
}

const none: readonly WaitingWrite[] = [];

/** Sends all of them back: this replica does not lead any more, or not all of their keys. */
export function sendBackWaiting(state: ReplicaState, effects: ReplicaEffects): void {
  for (const waiting of state.waitingWrites?.values() ?? []) {
    for (const { from, write } of waiting) refuse(state, from, write.request, effects);
  }
  state.waitingWrites?.clear();
}

/** Whether a write may wait where it would be refused. */
export const mayWait = ({ setup }: ReplicaState, reason: string): boolean =>
  reason === "transaction-conflict" && setup.config.singleWritesWait;
