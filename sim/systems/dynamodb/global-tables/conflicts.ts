/**
 * Write conflicts in a global table with multi-Region strong consistency. If two Regions write the
 * same item concurrently, one write is rejected and can be retried (developer guide, global tables:
 * ReplicatedWriteConflictException). AWS does not document which one. This model rejects the write
 * that reaches the leader while the other is still uncommitted.
 */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import type { AnyRequest } from "../messages/internal-requests.ts";
import type { Forward } from "../messages/routing.ts";
import type { ReplicaEffects } from "../messages.ts";
import { isSingleWrite } from "../replication-group/outcome.ts";
import type { ReplicaState } from "../replication-group/state.ts";
import { needsQuorumRead, startQuorumRead } from "./quorum-reads.ts";

/**
 * With multi-Region strong consistency, starts a quorum read in the client's Region or rejects a
 * conflicting write. Returns true if it did either.
 */
export function interceptMultiRegionRequest(
  state: ReplicaState,
  from: Address,
  { request, region }: Forward,
  at: LocalTime,
  effects: ReplicaEffects,
): boolean {
  if (region === undefined) return false;
  if (region.readsHere && needsQuorumRead(state, request, at)) {
    startQuorumRead(state, from, request, at, effects);
    return true;
  }
  return rejectIfRegionConflict(state, from, request, region.name, effects);
}

/**
 * Rejects the write if another Region has an uncommitted write to the same item. Returns true if it
 * sent a rejection.
 */
function rejectIfRegionConflict(
  state: ReplicaState,
  from: Address,
  request: AnyRequest,
  region: string,
  effects: ReplicaEffects,
): boolean {
  const { uncommittedItems, origins } = state;
  if (!isSingleWrite(request) || state.role !== "leader" || !uncommittedItems?.has(request.key))
    return false;
  if ((origins?.get(request.key) ?? region) === region) return false;
  effects.mark("replicated-write-conflict");
  const reason = "replicated-write-conflict";
  effects.send(from, { kind: "rejected", request: request.request, reason });
  return true;
}

/**
 * Once `origins` holds this many items, entries for items with no uncommitted write are removed.
 */
const maxTrackedOrigins = 1_000;

/** Leader only: records the Region that an uncommitted write came from. */
export function recordWriteOrigin(state: ReplicaState, request: AnyRequest, region: string): void {
  if (!isSingleWrite(request) || !state.uncommittedItems?.has(request.key)) return;
  state.origins ??= new Map();
  const { origins, uncommittedItems } = state;
  if (origins.size >= maxTrackedOrigins) {
    for (const key of [...origins.keys()]) if (!uncommittedItems?.has(key)) origins.delete(key);
  }
  origins.set(request.key, region);
}
