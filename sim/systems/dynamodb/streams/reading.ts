/** What readers of a shard are given (API reference, streams GetShardIterator and GetRecords). */

import type { Address } from "../../../kernel/role.ts";
import { between, type LocalTime } from "../../../kernel/time.ts";
import type { Lsn } from "../../../parts/replicated-log.ts";
import { partitionOf } from "./homes.ts";
import type {
  GetIterator,
  GetRecords,
  IteratorType,
  ShardIterator,
  StreamRecord,
  StreamRefused,
} from "./messages.ts";
import { type Held, heldBehind } from "./packed.ts";
import { admitReader } from "./readers.ts";
import type { StreamServerEffects, StreamServerState } from "./server-state.ts";
import type { PartitionShards, Shard } from "./shards.ts";

/** Most bytes of one answer. */
const pageBytes = 1_048_576;

/** What an answer repeats of its question. */
export const numberOf = ({ call }: { readonly call?: number }): { readonly call?: number } =>
  call === undefined ? {} : { call };

export function giveIterator(
  state: StreamServerState,
  to: Address,
  { shard: id, type, ...asked }: GetIterator,
  at: LocalTime,
  effects: StreamServerEffects,
): void {
  const found = shardOf(state, id);
  const iterator: ShardIterator | undefined = found && {
    shard: id,
    after: startOf(found, type),
    issued: at,
  };
  effects.send(to, { kind: "iterator-given", shard: id, iterator, ...numberOf(asked) });
}

function startOf({ shelf, shard }: Found, type: IteratorType): Lsn {
  switch (type.kind) {
    case "trim-horizon":
      return shard.trimmed;
    case "latest":
      return Math.max(shard.from, Math.min(shelf.shown, shard.to ?? shelf.shown)) as Lsn;
    case "at-sequence":
      return (type.sequence - 1) as Lsn;
    case "after-sequence":
      return type.sequence;
  }
}

export function giveRecords(
  state: StreamServerState,
  to: Address,
  { iterator, limit, isReplicator, ...asked }: GetRecords,
  at: LocalTime,
  effects: StreamServerEffects,
): void {
  const { shard: id, after } = iterator;
  const found = shardOf(state, id);
  const reader = isReplicator === true ? undefined : to;
  const reason = whyRefuse(state, reader, iterator, found, at);
  if (reason !== undefined || found === undefined) {
    effects.mark(`reader-refused-${reason}`);
    return effects.send(to, {
      kind: "stream-refused",
      shard: id,
      reason: reason ?? "no-such-shard",
      ...(reason === "trimmed" && { asked: after }),
      ...numberOf(asked),
    });
  }
  const { config, packing } = state.setup;
  const held = heldBehind(found.shard, after, packing);
  const { records, came, more } = readFrom(found, held, after, Math.min(limit, config.streamPage));
  const last = records[records.length - 1]?.sequence ?? after;
  const isOver = isReadOut(state, found, more);
  const next = isOver ? undefined : { shard: id, after: last, issued: at };
  const bytes = records.reduce((sum, record) => sum + record.bytes, 0);
  const page = { kind: "stream-records", shard: id, asked: after, records, next } as const;
  if (asked.call === undefined) return effects.send(to, page, bytes);
  effects.send(to, { ...page, came, call: asked.call }, bytes);
}

/** @param reader undefined: whom nobody counts */
function whyRefuse(
  { setup, readers }: StreamServerState,
  reader: Address | undefined,
  { shard: id, after, issued }: ShardIterator,
  found: Found | undefined,
  at: LocalTime,
): StreamRefused["reason"] | undefined {
  if (found === undefined) return "no-such-shard";
  if (between(issued, at) > setup.config.streamIteratorLife) return "expired-iterator";
  if (after < found.shard.trimmed) return "trimmed";
  if (reader === undefined) return undefined;
  const known = readers.get(id) ?? new Map();
  readers.set(id, known);
  return admitReader(known, reader, at, setup.config) ? undefined : "limit-exceeded";
}

/** What readers may see behind a position, as much as one answer holds. */
function readFrom(
  { shelf, shard }: Found,
  held: Held,
  after: Lsn,
  limit: number,
): Held & { readonly more: boolean } {
  const records: StreamRecord[] = [];
  const first = firstBehind(held.records, after);
  const page = (more: boolean): Held & { readonly more: boolean } => ({
    records,
    came: held.came.slice(first, first + records.length),
    more,
  });
  let bytes = 0;
  for (let place = first; place < held.records.length; place += 1) {
    const record = held.records[place]!;
    if (record.sequence > shelf.shown) return page(true);
    if (records.length >= limit || bytes >= pageBytes) return page(true);
    records.push(record);
    bytes += record.bytes;
  }
  // Behind packed ones there are always others.
  return page(held !== shard);
}

function firstBehind(records: readonly StreamRecord[], after: Lsn): number {
  let low = 0;
  let high = records.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (records[middle]!.sequence > after) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** A closed shard ends once all of it has been shown and read. */
function isReadOut({ setup }: StreamServerState, { shelf, shard }: Found, more: boolean): boolean {
  if (shard.to === undefined) return false;
  if (setup.config.bugs.includes("closed-shard-ends-early")) return true;
  return !more && shelf.shown >= shard.to;
}

interface Found {
  readonly shelf: PartitionShards;
  readonly shard: Shard;
}

function shardOf({ shelves }: StreamServerState, id: string): Found | undefined {
  const shelf = shelves.get(partitionOf(id));
  const shard = shelf?.shards.find((one) => one.id === id);
  return shelf === undefined || shard === undefined ? undefined : { shelf, shard };
}
