/**
 * Counters. One replica leads each increment: it adds to its own share (shard) of the counter and
 * replicates that share. The counter's value is the sum of all shares, so increments need no
 * coordination. A retried increment cannot be distinguished from a new one.
 */

import type { Address } from "../../kernel/role.ts";
import { after, type Duration, type LocalTime } from "../../kernel/time.ts";
import type { RequestId, Response, Update } from "../../parts/requests/operation.ts";
import type { WriteLevel } from "./levels.ts";
import type { CassandraEffects } from "./messages.ts";
import {
  canSatisfyLevel,
  getReplicas,
  getRequiredResponses,
  sortByProximity,
} from "./placement.ts";
import { counterCell } from "./rows.ts";
import { hasCassandraBug, isDown, type NodeState } from "./state.ts";
import { nextTimestamp } from "./timestamps.ts";
import type { Count } from "./write-messages.ts";
import { replicateWrite } from "./write-path.ts";

interface CounterRequest {
  readonly client: Address;
  readonly request: Update;
  readonly key: string;
  readonly level: WriteLevel;
}

/** Returns false, without contacting any replica, if too few are alive. */
export function coordinateCount(
  state: NodeState,
  { client, request, key, level }: CounterRequest,
  at: LocalTime,
  effects: CassandraEffects,
): boolean {
  const replicas = sortByProximity(state, getReplicas(state, key), ++state.calls);
  const alive = replicas.filter((node) => !isDown(state, node));
  const [leader] = alive;
  if (leader === undefined || !canSatisfyLevel(state, getRequiredResponses(state, level), alive))
    return false;
  state.counts.set(request.request, { client, since: at });
  const { add, bytes } = request;
  effects.send(
    leader,
    { kind: "count", increment: request.request, key, add, bytes, level, createdAt: state.now },
    bytes,
  );
  watchCounts(state, at, effects);
  return true;
}

/** Applies an increment on the replica that leads it. */
export function onCount(
  state: NodeState,
  from: Address,
  { increment: request, key, add, bytes, level }: Count,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const { counterId, shares } = state;
  const storedShares = state.rows.get(key)?.cells[0]?.shares;
  const readsFromDisk = hasCassandraBug(state, "increments-read-the-disk");
  const ownShare = (readsFromDisk ? undefined : shares.get(key)) ?? storedShares?.[counterId];
  const share = { clock: (ownShare?.clock ?? 0) + 1, count: (ownShare?.count ?? 0) + add };
  // Keep the share in memory, because the next increment may arrive before this one is durable.
  shares.set(key, share);
  const cell = counterCell(
    { ...storedShares, [counterId]: share },
    nextTimestamp(state.clock, at),
    bytes,
  );
  const row = { tombstone: undefined, cells: [cell] };
  replicateWrite(state, { client: from, request, key, level, row }, at, effects);
}

/**
 * Forwards the leader's success response to the client. After a failure, the request waits for its
 * own timeout.
 */
export function onCounted(state: NodeState, response: Response, effects: CassandraEffects): void {
  const increment = state.counts.get(response.request);
  if (increment === undefined || response.kind !== "done") return;
  state.counts.delete(response.request);
  effects.send(increment.client, response);
}

/** Sets one timer, for the oldest increment, because all increments have the same timeout. */
function watchCounts(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  const [oldest] = state.counts.values();
  if (oldest === undefined || state.isWatchingCounts) return;
  state.isWatchingCounts = true;
  const deadline = after(oldest.since, state.setup.config.counterWriteTimeout);
  const wait = Math.max(1, deadline - at) as Duration;
  effects.setTimer("count-time-out", wait, wait);
}

export function onCountTimeOut(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  state.isWatchingCounts = false;
  for (const [request, { client, since }] of state.counts) {
    if (after(since, state.setup.config.counterWriteTimeout) > at) break;
    state.counts.delete(request);
    effects.mark("count-timed-out");
    effects.send(client, {
      kind: "failed",
      request: request as RequestId,
      reason: "write-timeout",
    });
  }
  watchCounts(state, at, effects);
}
