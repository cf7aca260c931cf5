/**
 * Decides whether a replica may serve a request, and redirects the request if not. The lease itself
 * is implemented in `sim/parts/consensus`.
 */

import type { Address } from "../../../kernel/role.ts";
import type { KeyRange } from "../../../parts/items/key-range.ts";
import type { RequestId } from "../../../parts/requests/operation.ts";
import type { ReplicaEffects } from "../messages.ts";
import type { ReplicaState } from "./state.ts";

export { findReasonNotToServe, getServingDeadline } from "../../../parts/consensus/lease.ts";

/**
 * True if the key is moving to the child of a split. No replica serves it until the split
 * completes. While a split is uncommitted, `leaving` is the first key that moves.
 */
export const isKeySplittingOff = ({ leaving }: ReplicaState, key: string): boolean =>
  leaving !== undefined && key >= leaving;

/** True if any key in the range is moving to the child of a split. */
export const isRangeSplittingOff = ({ leaving }: ReplicaState, { to }: KeyRange): boolean =>
  leaving !== undefined && (to === undefined || to > leaving);

/**
 * Rejects a request with `not-leader` and a leader hint for the router. Nothing was logged, so the
 * request definitely had no effect.
 *
 * @param sequenceNumber The sequence number of the forwarded write. A router that took a duplicate
 * of this response for the response to its retry would send the write again.
 */
export function rejectAsNotLeader(
  state: ReplicaState,
  to: Address,
  request: RequestId,
  effects: ReplicaEffects,
  sequenceNumber?: number,
): void {
  // During a leadership transfer, point the router to the next leader.
  const leader = state.successor ?? state.leader;
  effects.mark("request-refused");
  effects.send(to, {
    kind: "not-leader",
    request,
    leader: leader === state.self ? undefined : leader,
    turn: sequenceNumber,
  });
}
