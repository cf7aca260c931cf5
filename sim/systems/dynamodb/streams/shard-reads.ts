/** Serves GetShardIterator and GetRecords for a shard (API reference, DynamoDB Streams). */

import type { Address } from "../../../kernel/role.ts";
import { between, type LocalTime } from "../../../kernel/time.ts";
import { countLeading } from "../../../parts/collections/binary-search.ts";
import type { RouteName } from "../../../parts/items/stream-vocabulary.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type {
  GetIterator,
  GetRecords,
  IteratorType,
  ShardIterator,
  StreamReadRejected,
  StreamRecord,
} from "./messages.ts";
import { getRecordsAfter, type ShardRecords } from "./packed-records.ts";
import { getShardPosition } from "./partition-shards.ts";
import { admitReader, takeTurn } from "./readers.ts";
import type { StreamServerEffects, StreamServerState } from "./server-state.ts";
import { parseShardPartition } from "./shard-placement.ts";
import type { PartitionShards, Shard } from "./shards.ts";

const maxResponseBytes = 1_048_576;

/** Returns the call number, if any, for the response to echo. */
export const echoCallNumber = ({ call }: { readonly call?: number }): { readonly call?: number } =>
  call === undefined ? {} : { call };

/** Returns the fields that a response has only if its call has a number. */
function describeCall(call: number | undefined, lookup: ShardLookup | undefined) {
  if (call === undefined) return undefined;
  return {
    call,
    positions: lookup === undefined ? [] : [getShardPosition(lookup.partitionShards)],
  };
}

export function onGetIterator(
  state: StreamServerState,
  to: Address,
  { shard: id, type, call }: GetIterator,
  at: LocalTime,
  effects: StreamServerEffects,
): void {
  const lookup = findShard(state, id);
  const iterator: ShardIterator | undefined = lookup && {
    shard: id,
    after: resolveStartPosition(lookup, type),
    issued: at,
  };
  // The simulated consumers, whose calls have no number, learn of trimming from GetRecords.
  const callFields = describeCall(call, lookup);
  if (call !== undefined && lookup && iterator!.after < lookup.shard.trimmed)
    return effects.send(to, {
      kind: "stream-refused",
      shard: id,
      reason: "trimmed",
      ...callFields,
    });
  effects.send(to, { kind: "iterator-given", shard: id, iterator, ...callFields });
}

function resolveStartPosition({ partitionShards, shard }: ShardLookup, type: IteratorType): Lsn {
  switch (type.kind) {
    case "trim-horizon":
      return shard.trimmed;
    case "latest": {
      const { shown: visibleUpTo } = partitionShards;
      return Math.max(shard.from, Math.min(visibleUpTo, shard.to ?? visibleUpTo)) as Lsn;
    }
    case "at-sequence":
      return (type.sequence - 1) as Lsn;
    case "after-sequence":
      return type.sequence;
  }
}

export function onGetRecords(
  state: StreamServerState,
  to: Address,
  { iterator, limit, isReplicator, via, withTimes, call }: GetRecords,
  at: LocalTime,
  effects: StreamServerEffects,
): void {
  const { shard: id, after } = iterator;
  const lookup = findShard(state, id);
  const reader = isReplicator === true ? undefined : { address: to, via };
  const reason = findRejectionReason(state, reader, iterator, lookup, at);
  if (reason !== undefined || lookup === undefined) {
    effects.mark(`reader-refused-${reason}`);
    return effects.send(to, {
      kind: "stream-refused",
      shard: id,
      reason: reason ?? "no-such-shard",
      ...(reason === "trimmed" && { asked: after }),
      ...describeCall(call, lookup),
    });
  }
  const { config, packing } = state.setup;
  const stored = getRecordsAfter(lookup.shard, after, packing);
  const pageLimit = Math.min(limit, config.getRecordsLimit);
  const { records, came: arrivalTimes, more } = readPage(lookup, stored, after, pageLimit);
  const last = records[records.length - 1]?.sequence ?? after;
  const isExhausted = isShardExhausted(state, lookup, more);
  const next = isExhausted ? undefined : { shard: id, after: last, issued: at };
  const bytes = records.reduce((sum, record) => sum + record.bytes, 0);
  const page = { kind: "stream-records", shard: id, asked: after, records, next } as const;
  if (call === undefined && !withTimes) return effects.send(to, page, bytes);
  effects.send(to, { ...page, came: arrivalTimes, ...describeCall(call, lookup) }, bytes);
}

/**
 * Returns why the read must be rejected, or undefined if it is allowed.
 *
 * @param reader undefined for a caller that does not count toward the reader limit
 */
function findRejectionReason(
  state: StreamServerState,
  reader: Reader | undefined,
  { shard: id, after, issued }: ShardIterator,
  lookup: ShardLookup | undefined,
  at: LocalTime,
): StreamReadRejected["reason"] | undefined {
  const { setup, readers } = state;
  if (lookup === undefined) return "no-such-shard";
  if (between(issued, at) > setup.config.shardIteratorTtl) return "expired-iterator";
  if (after < lookup.shard.trimmed) return "trimmed";
  if (reader === undefined) return undefined;
  const shardReaders = readers.get(id) ?? new Map();
  readers.set(id, shardReaders);
  const isAdmitted =
    hasTurn(state, id, reader, at) && admitReader(shardReaders, reader.address, at, setup.config);
  return isAdmitted ? undefined : "limit-exceeded";
}

interface Reader {
  readonly address: Address;
  readonly via: RouteName | undefined;
}

/** All consumers behind a route are one reader of the shard. DynamoDB writes to Kinesis without one. */
function hasTurn(
  state: StreamServerState,
  shard: string,
  { address, via }: Reader,
  at: LocalTime,
): boolean {
  const { config } = state.setup;
  if (config.bugs.includes("shard-serves-any-number")) return true;
  state.turns ??= new Map();
  if (!state.turns.has(shard)) state.turns.set(shard, new Map());
  const groups = state.turns.get(shard)!;
  const take = (group: string, name: string, limit: number): boolean => {
    if (!groups.has(group)) groups.set(group, { served: new Map(), waiting: new Map() });
    return takeTurn(groups.get(group)!, name, at, limit);
  };
  if (via === undefined) return take("", address, config.maxReadersPerShard);
  if (!take(via, address, config[`${via}MaxReaders`])) return false;
  return via === "kinesis" || take("", `route ${via}`, config.maxReadersPerShard);
}

/**
 * Reads the visible records after a position, up to the limits of one response. `more` is true if
 * the shard has further records.
 */
function readPage(
  { partitionShards, shard }: ShardLookup,
  stored: ShardRecords,
  after: Lsn,
  limit: number,
): ShardRecords & { readonly more: boolean } {
  const records: StreamRecord[] = [];
  const firstIndex = countLeading(stored.records, ({ sequence }) => sequence <= after);
  const page = (more: boolean): ShardRecords & { readonly more: boolean } => ({
    records,
    came: stored.came.slice(firstIndex, firstIndex + records.length),
    more,
  });
  let bytes = 0;
  for (let index = firstIndex; index < stored.records.length; index += 1) {
    const record = stored.records[index]!;
    if (record.sequence > partitionShards.shown) return page(true);
    if (records.length >= limit || bytes >= maxResponseBytes) return page(true);
    records.push(record);
    bytes += record.bytes;
  }
  // If `stored` is an unpacked group instead of the shard itself, there are more records, because
  // packed records are always followed by unpacked ones.
  return page(stored !== shard);
}

/**
 * A closed shard ends once all of its records are visible and have been read, and no crash can
 * reopen it. A closure in the log is already durable. Any other is persisted with the next batch.
 */
function isShardExhausted(
  { setup }: StreamServerState,
  { partitionShards, shard }: ShardLookup,
  more: boolean,
): boolean {
  if (shard.to === undefined) return false;
  if (setup.config.bugs.includes("closed-shard-ends-early")) return true;
  const { kept: durableUpTo, shown: visibleUpTo } = partitionShards;
  // An unreplicated server decides on a rollover by itself.
  const isClosedInLog = shard.next.length > (setup.peers === undefined ? 1 : 0);
  const isClosedDurably = isClosedInLog || durableUpTo > shard.to;
  return !more && visibleUpTo >= shard.to && isClosedDurably;
}

interface ShardLookup {
  readonly partitionShards: PartitionShards;
  readonly shard: Shard;
}

function findShard({ shardsByPartition }: StreamServerState, id: string): ShardLookup | undefined {
  const partitionShards = shardsByPartition.get(parseShardPartition(id));
  const shard = partitionShards?.shards.find((candidate) => candidate.id === id);
  return partitionShards === undefined || shard === undefined
    ? undefined
    : { partitionShards, shard };
}
