/**
 * The trace of a run: a 19-byte record for everything that happened, stored in typed arrays. Text
 * and diagrams are generated from it on demand, never during the run.
 */

import type { Scratch } from "../scratch.ts";

export const traceCodes = {
  message: 0,
  copy: 1,
  timer: 2,
  persisted: 3,
  fetched: 4,
  start: 5,
  "fault begins": 6,
  "fault ends": 7,
  dropped: 8,
  mark: 9,
  crash: 10,
  restart: 11,
  pause: 12,
  resume: 13,
  wipe: 14,
  unhost: 15,
} as const;

/** The kinds before `dropped` are events, which receive an event number. */
export const isEventCode = (code: number): boolean => code < traceCodes.dropped;

export type TraceKind = keyof typeof traceCodes;

/** The record kinds, indexed by code. */
export const traceKinds = Object.keys(traceCodes) as readonly TraceKind[];

/** The index that stands for no role or no label. */
export const noIndex = 65_535;
/** The cause of a record that no earlier event caused. */
export const noCause = 0xffff_ffff;

/** A decoded trace record. */
export interface TraceRecord {
  /** The event number, starting at 0. Undefined for a record that is not itself an event. */
  readonly event: number | undefined;
  /** Simulation time in µs. */
  readonly time: number;
  readonly kind: TraceKind;
  /** The address of the affected role. Undefined for fault and machine records. */
  readonly role: string | undefined;
  /** For messages, the sender's address. */
  readonly peer: string | undefined;
  /**
   * The kind of the message or disk record, or the name of the timer, coverage mark, fault or
   * machine.
   */
  readonly label: string;
  /** The number of the event that caused this record. */
  readonly cause: number | undefined;
}

const chunkLength = 65_536;

const recordBytes = 19;

interface Chunk {
  readonly bytes: ArrayBuffer;
  readonly time: Float64Array;
  readonly kind: Uint8Array;
  readonly role: Uint16Array;
  readonly peer: Uint16Array;
  readonly label: Uint16Array;
  readonly cause: Uint32Array;
}

export class Trace {
  length = 0;
  /** Role addresses by index. The list grows during the run. */
  readonly roles: readonly string[];
  readonly labels: readonly string[];
  /** An entry is undefined if the chunk has been spilled to `scratch`. */
  private readonly chunks: (Chunk | undefined)[] = [];
  /** For each chunk, the number of events before it. */
  private readonly firstEvents: number[] = [];
  /** For each chunk, the time of its first record. */
  private readonly firstTimes: number[] = [];
  /** For each spilled chunk, its offset in `scratch`. */
  private readonly chunkOffsets: number[] = [];
  /** The chunk that is being appended to. */
  private last!: Chunk;
  /** The chunk that was most recently read back from `scratch`. */
  private fetched: { readonly number: number; readonly chunk: Chunk } | undefined;
  private events = 0;
  private readonly scratch: Scratch | undefined;
  /** The last argument and result of `eventsBefore`, whose callers mostly move forward. */
  private lastCount: readonly [index: number, events: number] = [0, 0];

  /** A long trace spills to `scratch`. Without it, the whole trace stays in memory. */
  constructor(roles: readonly string[], labels: readonly string[], scratch?: Scratch) {
    this.roles = roles;
    this.labels = labels;
    this.scratch = scratch;
  }

  append(
    time: number,
    kind: number,
    role: number,
    peer: number,
    label: number,
    cause: number,
  ): void {
    const offset = this.length++ & (chunkLength - 1);
    if (offset === 0) this.begin(time);
    const chunk = this.last;
    chunk.time[offset] = time;
    chunk.kind[offset] = kind;
    chunk.role[offset] = role;
    chunk.peer[offset] = peer;
    chunk.label[offset] = label;
    chunk.cause[offset] = cause;
    if (isEventCode(kind)) this.events++;
  }

  /** Yields the records in order, starting at index `start`. */
  *records(start = 0): Generator<TraceRecord> {
    let event = this.eventsBefore(start);
    for (let index = start; index < this.length; index++) {
      const record = this.decodeRecord(index, event);
      yield record;
      if (record.event !== undefined) event++;
    }
  }

  /** Returns the number of events among the records before `index`. */
  eventsBefore(index: number): number {
    if (index >= this.length) return this.events;
    const chunkIndex = Math.floor(index / chunkLength);
    const { kind } = this.chunks[chunkIndex] ?? this.fetch(chunkIndex);
    const start = chunkIndex * chunkLength;
    let [at, events] = this.lastCount;
    if (at < start || at > index) [at, events] = [start, this.firstEvents[chunkIndex]!];
    for (; at < index; at++) if (isEventCode(kind[at - start]!)) events++;
    this.lastCount = [index, events];
    return events;
  }

  /** Returns the index of the first record at or after `time`. */
  indexAt(time: number): number {
    const later = this.firstTimes.findIndex((first) => first >= time);
    // Search only one chunk, because the other chunks of a long trace may not be in memory.
    let high = later === -1 ? this.length : later * chunkLength;
    let low = Math.max(0, Math.ceil(high / chunkLength) - 1) * chunkLength;
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if (this.row(middle)[0] < time) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Returns the raw fields of a record: time, kind, role, peer, label, cause. */
  row(index: number): [number, number, number, number, number, number] {
    const number = Math.floor(index / chunkLength);
    const chunk = this.chunks[number] ?? this.fetch(number);
    const at = index % chunkLength;
    return [
      chunk.time[at]!,
      chunk.kind[at]!,
      chunk.role[at]!,
      chunk.peer[at]!,
      chunk.label[at]!,
      chunk.cause[at]!,
    ];
  }

  /**
   * Visits the raw fields of the records from `start` up to but excluding `end`, without allocating
   * a row for each.
   */
  forEachRow(
    visit: (...row: ReturnType<Trace["row"]>) => void,
    start = 0,
    end = this.length,
  ): void {
    for (let number = Math.floor(start / chunkLength); number * chunkLength < end; number++) {
      const { time, kind, role, peer, label, cause } = this.chunks[number] ?? this.fetch(number);
      const firstIndex = number * chunkLength;
      const count = Math.min(chunkLength, end - firstIndex);
      for (let at = Math.max(0, start - firstIndex); at < count; at++) {
        visit(time[at]!, kind[at]!, role[at]!, peer[at]!, label[at]!, cause[at]!);
      }
    }
  }

  /** Starts a new chunk. `scratch.held` is the number of records to keep in memory. */
  private begin(time: number): void {
    const { chunks, scratch } = this;
    let reusedBuffer: ArrayBuffer | undefined;
    if (scratch !== undefined && chunks.length * chunkLength >= scratch.held && chunks.length > 0) {
      // Spill the oldest in-memory chunk for each new chunk, and reuse its buffer.
      const oldest = this.chunkOffsets.length;
      reusedBuffer = chunks[oldest]!.bytes;
      this.chunkOffsets.push(scratch.append(new Uint8Array(reusedBuffer)));
      chunks[oldest] = undefined;
    }
    this.last = newChunk(reusedBuffer);
    this.firstEvents.push(this.events);
    this.firstTimes.push(time);
    chunks.push(this.last);
  }

  private fetch(number: number): Chunk {
    if (this.fetched?.number !== number) {
      const chunk = newChunk(this.fetched?.chunk.bytes);
      this.scratch!.read(this.chunkOffsets[number]!, new Uint8Array(chunk.bytes));
      this.fetched = { number, chunk };
    }
    return this.fetched.chunk;
  }

  /** Decodes the record at `index`. `event` is the number of events before it. */
  private decodeRecord(index: number, event: number): TraceRecord {
    const [time, kind, role, peer, label, cause] = this.row(index);
    return {
      event: isEventCode(kind) ? event : undefined,
      time,
      kind: traceKinds[kind]!,
      role: this.roles[role],
      peer: this.roles[peer],
      label: this.labels[label] ?? "",
      cause: cause === noCause ? undefined : cause,
    };
  }
}

const newChunk = (bytes = new ArrayBuffer(chunkLength * recordBytes)): Chunk => ({
  bytes,
  time: new Float64Array(bytes, 0, chunkLength),
  cause: new Uint32Array(bytes, 8 * chunkLength, chunkLength),
  role: new Uint16Array(bytes, 12 * chunkLength, chunkLength),
  peer: new Uint16Array(bytes, 14 * chunkLength, chunkLength),
  label: new Uint16Array(bytes, 16 * chunkLength, chunkLength),
  kind: new Uint8Array(bytes, 18 * chunkLength, chunkLength),
});
