/**
 * A stream server copies the records that it has missed from its peers, because the leader keeps
 * them only until a majority of the servers have them.
 */

import type { Address } from "../../../kernel/role.ts";
import { countLeading } from "../../../parts/collections/binary-search.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type { CopyRequest, ShardPosition, StreamAppend } from "./messages.ts";
import { getRecordsAfter } from "./packed-records.ts";
import type { CopyState, StreamServerEffects, StreamServerState } from "./server-state.ts";
import { sumRecordBytes } from "./stream-record.ts";

/** Returns the position up to which the server has received a partition, or -1 if it has nothing. */
export const getReceivedPosition = (state: StreamServerState, partition: string): Lsn =>
  state.shardsByPartition.get(partition)?.upTo ?? (-1 as Lsn);

function getCopyState(state: StreamServerState): CopyState {
  state.copying ??= { gaps: new Map(), unlistedPeers: new Set(), isTimerSet: false };
  return state.copying;
}

/** After a restart, finds out what the peers have. An idle partition sends no batch that would show it. */
export function comparePeers(state: StreamServerState, effects: StreamServerEffects): void {
  getCopyState(state).unlistedPeers = new Set(state.setup.peers);
  onCopyTimer(state, effects);
}

export function onPeerPositions(
  state: StreamServerState,
  from: Address,
  positions: readonly ShardPosition[],
  effects: StreamServerEffects,
): void {
  state.copying?.unlistedPeers.delete(from);
  for (const { table, partition, durableUpTo } of positions) {
    if (durableUpTo > getReceivedPosition(state, partition))
      fillGap(state, { table, partition }, durableUpTo, undefined, effects);
  }
}

/** Copies a partition up to `end`. `nextBatch` is the leader's batch that follows the gap. */
export function fillGap(
  state: StreamServerState,
  { table, partition }: Pick<StreamAppend, "table" | "partition">,
  end: Lsn,
  nextBatch: StreamAppend | undefined,
  effects: StreamServerEffects,
): void {
  const { gaps } = getCopyState(state);
  const known = gaps.get(partition);
  if (known === undefined || end > known.end || (end === known.end && nextBatch !== undefined))
    gaps.set(partition, { table, end, nextBatch });
  if (known !== undefined) return;
  effects.mark("stream-server-behind");
  for (const peer of state.setup.peers ?? []) requestCopy(state, peer, partition, effects);
  setCopyTimer(state, effects);
}

export function requestCopy(
  state: StreamServerState,
  peer: Address,
  partition: string,
  effects: StreamServerEffects,
): void {
  const after = getReceivedPosition(state, partition);
  effects.send(peer, { kind: "copy-shard", partition, after });
}

/** Repeats the requests that are still open. */
export function onCopyTimer(state: StreamServerState, effects: StreamServerEffects): void {
  const copying = getCopyState(state);
  copying.isTimerSet = false;
  for (const peer of copying.unlistedPeers) effects.send(peer, { kind: "list-shard-positions" });
  for (const partition of copying.gaps.keys())
    for (const peer of state.setup.peers ?? []) requestCopy(state, peer, partition, effects);
  if (copying.unlistedPeers.size + copying.gaps.size > 0) setCopyTimer(state, effects);
}

function setCopyTimer(state: StreamServerState, effects: StreamServerEffects): void {
  const copying = getCopyState(state);
  if (copying.isTimerSet) return;
  copying.isTimerSet = true;
  const { streamRetryInterval } = state.setup.config;
  effects.setTimer("copy", streamRetryInterval, streamRetryInterval);
}

export function onCopyRequest(
  state: StreamServerState,
  from: Address,
  request: CopyRequest,
  effects: StreamServerEffects,
): void {
  const batch = buildCopy(state, request);
  const bytes = sumRecordBytes(batch?.records ?? []);
  effects.send(from, { kind: "shard-copy", partition: request.partition, batch }, bytes);
}

/** Rebuilds a batch from the first shard that extends beyond `after`, if there is one. */
function buildCopy(
  { shardsByPartition, setup }: StreamServerState,
  { partition, after: position }: CopyRequest,
): StreamAppend | undefined {
  const source = shardsByPartition.get(partition);
  const shard = source?.shards.find(({ to = source.upTo }) => to > position);
  if (source === undefined || shard === undefined) return undefined;
  const { from, to, next, trimmed, isFirst, label } = shard;
  const after = Math.max(position, from) as Lsn;
  const stored = getRecordsAfter(shard, after, setup.packing).records;
  const first = countLeading(stored, ({ sequence }) => sequence <= after);
  const records = stored.slice(first, first + setup.config.streamPublishBatchSize);
  const isComplete = records.length === 0 || records.at(-1) === shard.records.at(-1);
  const upTo = isComplete ? (to ?? source.upTo) : records.at(-1)!.sequence;
  // A shard without children ended because its stream was disabled.
  const isClosed = isComplete && next.length > 0;
  const child = next[1]?.partition;
  return {
    kind: "stream-append",
    table: source.table,
    partition,
    after,
    upTo,
    records,
    splits: isClosed && child !== undefined ? [{ at: upTo, child }] : [],
    ...(isClosed && child === undefined && { rollovers: [upTo] }),
    ...(isFirst && { since: from }),
    ...(trimmed > after && { trimmed }),
    ...(label !== undefined && { label }),
  };
}
