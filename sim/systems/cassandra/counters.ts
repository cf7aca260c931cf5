/**
 * Counters. One replica of the key leads each increment: it adds to its own share of the sum, and sends that share to the
 * others. Shares of several leaders are added up, so no increment needs to see another one. Nothing tells an increment
 * that is tried again from a new one.
 */

import type { RequestId, Response, Update } from "../../client/operation.ts";
import type { Address } from "../../kernel/role.ts";
import { after, type Duration, type LocalTime } from "../../kernel/time.ts";
import type { WriteLevel } from "./levels.ts";
import type { CassandraEffects } from "./messages.ts";
import { areEnough, nearestFirst, needsHere, replicasOf } from "./placement.ts";
import { counterCell } from "./rows.ts";
import { buggy, isDown, type NodeState } from "./state.ts";
import { nextStamp } from "./timestamps.ts";
import type { Count } from "./write-messages.ts";
import { spread } from "./writing.ts";

interface CountAsked {
  readonly client: Address;
  readonly request: Update;
  readonly key: string;
  readonly level: WriteLevel;
}

/** False: too few replicas are alive, and nobody was asked. */
export function coordinateCount(
  state: NodeState,
  { client, request, key, level }: CountAsked,
  at: LocalTime,
  effects: CassandraEffects,
): boolean {
  const replicas = nearestFirst(state, replicasOf(state, key), ++state.calls);
  const alive = replicas.filter((node) => !isDown(state, node));
  const [leader] = alive;
  if (leader === undefined || !areEnough(state, needsHere(state, level), alive)) return false;
  state.counts.set(request.request, { client, since: at });
  const { add, bytes } = request;
  effects.send(
    leader,
    { kind: "count", increment: request.request, key, add, bytes, level },
    bytes,
  );
  watchCounts(state, at, effects);
  return true;
}

/** This replica leads the increment. */
export function onCount(
  state: NodeState,
  from: Address,
  { increment: request, key, add, bytes, level }: Count,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const { counterId, shares } = state;
  const has = state.rows.get(key)?.cells[0]?.shares;
  const isSlow = buggy(state, "increments-read-the-disk");
  const own = (isSlow ? undefined : shares.get(key)) ?? has?.[counterId];
  const share = { clock: (own?.clock ?? 0) + 1, count: (own?.count ?? 0) + add };
  // The next increment may come before this one is on disk.
  shares.set(key, share);
  const cell = counterCell({ ...has, [counterId]: share }, nextStamp(state.clock, at), bytes);
  const row = { tombstone: undefined, cells: [cell] };
  spread(state, { client: from, request, key, level, row }, at, effects);
}

/** What a leader tells: that enough replicas have it. If they have not, the others wait on. */
export function onCounted(state: NodeState, answer: Response, effects: CassandraEffects): void {
  const count = state.counts.get(answer.request);
  if (count === undefined || answer.kind !== "done") return;
  state.counts.delete(answer.request);
  effects.send(count.client, answer);
}

/** One timer for all: every increment has the same time. */
function watchCounts(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  const [oldest] = state.counts.values();
  if (oldest === undefined || state.isWatchingCounts) return;
  state.isWatchingCounts = true;
  const ends = after(oldest.since, state.setup.config.counterWriteTimeout);
  const wait = Math.max(1, ends - at) as Duration;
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
