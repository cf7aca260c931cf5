/**
 * The stream records of a `--keep` folder. The Region's own shards cannot be restored: they follow
 * its partitions, and receive a record only after the write was acknowledged. A saved stream is
 * therefore one shard, whose records are added in the same log record as their writes.
 */

import type { LocalTime } from "../../sim/kernel/time.ts";
import type { Lsn } from "../../sim/parts/replication/replicated-log.ts";
import type {
  GetIterator,
  GetRecords,
  StreamRecord,
} from "../../sim/systems/dynamodb/streams/messages.ts";
import type { StreamRequest, StreamResponse } from "../operations/region.ts";

/** The limits of DynamoDB Streams (API reference, GetShardIterator and GetRecords). */
const retentionMs = 86_400_000;
const iteratorLifetimeMs = 900_000;
const maxPageBytes = 1_048_576;

interface SavedRecord {
  /** Unix milliseconds. */
  readonly at: number;
  /** The JSON text of the item. */
  readonly before: string | undefined;
  readonly after: string | undefined;
  readonly byService?: true | undefined;
}

export type StreamChange = { readonly stream: string } & (
  | { readonly record: SavedRecord }
  /** Discards all records. The next one has the position `trimmed + 1`. */
  | { readonly trimmed: number }
);

interface SavedStream {
  /** The position before the first record. */
  trimmed: number;
  records: SavedRecord[];
}

export const formatStreamName = (table: string, label: string): string => `${table}/${label}`;

export class SavedStreams {
  /** The approximate bytes that the records take in a snapshot. */
  bytes = 0;
  private readonly streams = new Map<string, SavedStream>();

  /** Returns the change as JSON for the log. */
  apply(change: StreamChange): string {
    this.replay(change);
    return JSON.stringify(change);
  }

  replay(change: StreamChange): void {
    const stream = this.streams.get(change.stream) ?? { trimmed: 0, records: [] };
    this.streams.set(change.stream, stream);
    if ("record" in change) {
      stream.records.push(change.record);
      this.bytes += estimateRecordBytes(change.record);
    } else {
      this.discard(stream, stream.records.length);
      stream.trimmed = change.trimmed;
    }
  }

  dropTable(table: string): void {
    for (const [name, stream] of this.streams) {
      if (!name.startsWith(formatStreamName(table, ""))) continue;
      this.discard(stream, stream.records.length);
      this.streams.delete(name);
    }
  }

  /** Discards expired records. This is not logged, because their times are. */
  trim(now: number): void {
    for (const stream of this.streams.values()) {
      const firstKept = stream.records.findIndex(({ at }) => now - at < retentionMs);
      this.discard(stream, firstKept === -1 ? stream.records.length : firstKept);
    }
  }

  /**
   * Discards all records, before writes that will not be recorded. It also skips a position, so
   * that a reader that had caught up learns of the gap. Returns false if no stream was saved.
   */
  interrupt(): boolean {
    for (const [stream, { trimmed, records }] of this.streams)
      this.replay({ stream, trimmed: trimmed + records.length + 1 });
    return this.streams.size > 0;
  }

  *listChanges(): Generator<StreamChange> {
    for (const [stream, { trimmed, records }] of this.streams) {
      yield { stream, trimmed };
      for (const record of records) yield { stream, record };
    }
  }

  /** @param listLabels returns the labels of a table's readable streams */
  read(
    request: StreamRequest,
    now: number,
    listLabels: (table: string) => readonly string[],
  ): StreamResponse {
    this.trim(now);
    if (request.kind === "get-iterator") return this.getIterator(request, now);
    if (request.kind === "get-records") return this.getRecords(request, now);
    const shards = listLabels(request.table).map((label) => {
      const partition = formatStreamName(request.table, label);
      const id = `${partition}:0`;
      const { trimmed, records } = this.findShard(id)!;
      return { id, partition, label, last: (trimmed + records.length) as Lsn };
    });
    return { kind: "shards", shards };
  }

  private getIterator({ shard, type }: GetIterator, now: number): StreamResponse {
    const { trimmed, records } = this.findShard(shard)!;
    const after =
      "sequence" in type
        ? type.sequence - (type.kind === "at-sequence" ? 1 : 0)
        : trimmed + (type.kind === "latest" ? records.length : 0);
    const iterator = { shard, after: after as Lsn, issued: now as LocalTime };
    return { kind: "iterator-given", shard, iterator };
  }

  private getRecords({ iterator, limit }: GetRecords, now: number): StreamResponse {
    const { shard, after, issued } = iterator;
    const stream = this.findShard(shard);
    if (stream === undefined || now - issued > iteratorLifetimeMs)
      return { kind: "stream-refused", shard, reason: "expired-iterator" };
    const start = after - stream.trimmed;
    if (start < 0) return { kind: "stream-refused", shard, reason: "trimmed" };
    let bytes = 0;
    const page = stream.records.slice(start, start + limit).filter((record, index) => {
      bytes += estimateRecordBytes(record);
      return index === 0 || bytes <= maxPageBytes;
    });
    return {
      kind: "stream-records",
      shard,
      asked: after,
      records: page.map((record, index) => toStreamRecord(record, after + index + 1)),
      came: page.map(({ at }) => at),
      next: { shard, after: (after + page.length) as Lsn, issued: now as LocalTime },
    };
  }

  /** Returns undefined for a shard of the Region, which an earlier server may have listed. */
  private findShard(id: string): SavedStream | undefined {
    const [, name] = /^([^/]+\/\d{4}-.*):0$/.exec(id) ?? [];
    return name === undefined ? undefined : (this.streams.get(name) ?? { trimmed: 0, records: [] });
  }

  private discard(stream: SavedStream, count: number): void {
    for (const record of stream.records.splice(0, count)) this.bytes -= estimateRecordBytes(record);
    stream.trimmed += count;
  }
}

const lineOverhead = 100;

const estimateRecordBytes = ({ before = "", after = "" }: SavedRecord): number =>
  Buffer.byteLength(before) + Buffer.byteLength(after) + lineOverhead;

/** The API computes the key and the sizes from the images. */
function toStreamRecord({ before, after, byService }: SavedRecord, position: number): StreamRecord {
  return {
    sequence: position as Lsn,
    event: before === undefined ? "INSERT" : after === undefined ? "REMOVE" : "MODIFY",
    key: "",
    bytes: 0,
    ...(before !== undefined && { before: { value: before, bytes: 0 } }),
    ...(after !== undefined && { after: { value: after, bytes: 0 } }),
    ...(byService && { byService }),
  };
}
