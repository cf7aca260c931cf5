/**
 * The trace of a run: one fixed-width record for everything that happened, 19 bytes each, in typed
 * arrays. Texts and pictures are made of it on demand, never while the run goes on.
 */

import type { Scratch } from "../scratch.ts";

/** What a record tells, with its code. Those before `dropped` are events and count as such. */
export const traced = {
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

export type TraceKind = keyof typeof traced;

/** By code. */
export const traceKinds = Object.keys(traced) as readonly TraceKind[];

/** In place of a role or a label: there is none. */
export const noIndex = 65_535;
/** In place of a cause: the beginning of the run. */
export const noCause = 0xffff_ffff;

/** One record, spelled out. */
export interface TraceRecord {
  /** Number of the event, from 0; undefined for what is not an event of its own. */
  readonly event: number | undefined;
  /** µs */
  readonly time: number;
  readonly kind: TraceKind;
  /** To whom it happened; undefined for faults and machines. */
  readonly role: string | undefined;
  /** Messages: from whom. */
  readonly peer: string | undefined;
  /** Kind of message or record, or name of the timer, mark, fault or machine. */
  readonly label: string;
  /** Number of the event in whose handling it was caused. */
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
  /** Addresses by index. Grows while the run goes on. */
  readonly roles: readonly string[];
  readonly labels: readonly string[];
  /** Undefined: it lies in `scratch`. */
  private readonly chunks: (Chunk | undefined)[] = [];
  private readonly firstEvents: number[] = [];
  private readonly firstTimes: number[] = [];
  private readonly starts: number[] = [];
  private last!: Chunk;
  /** The latest that was fetched back. */
  private fetched: { readonly number: number; readonly chunk: Chunk } | undefined;
  private events = 0;
  private readonly scratch: Scratch | undefined;

  /** @param scratch room for a long trace; absent: all of it stays in memory */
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
    const at = this.length++ & (chunkLength - 1);
    if (at === 0) this.begin(time);
    const chunk = this.last;
    chunk.time[at] = time;
    chunk.kind[at] = kind;
    chunk.role[at] = role;
    chunk.peer[at] = peer;
    chunk.label[at] = label;
    chunk.cause[at] = cause;
    if (kind < traced.dropped) this.events++;
  }

  /** Records from `start` on, in order. */
  *records(start = 0): Generator<TraceRecord> {
    let event = this.eventsBefore(start);
    for (let index = start; index < this.length; index++) {
      const record = this.spell(index, event);
      yield record;
      if (record.event !== undefined) event++;
    }
  }

  private eventsBefore(index: number): number {
    if (index >= this.length) return this.events;
    const number = Math.floor(index / chunkLength);
    const { kind } = this.chunks[number] ?? this.fetch(number);
    let events = this.firstEvents[number]!;
    for (let at = 0; at < index % chunkLength; at++) if (kind[at]! < traced.dropped) events++;
    return events;
  }

  /** Where the first record at this instant or after it lies. */
  indexAt(time: number): number {
    const later = this.firstTimes.findIndex((first) => first >= time);
    // Within one chunk: long traces have the others outside memory.
    let high = later === -1 ? this.length : later * chunkLength;
    let low = Math.max(0, Math.ceil(high / chunkLength) - 1) * chunkLength;
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if (this.row(middle)[0] < time) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** The bare numbers of a record: time, kind, role, peer, label, cause. */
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

  private begin(time: number): void {
    const { chunks, scratch } = this;
    let room: ArrayBuffer | undefined;
    if (scratch !== undefined && chunks.length * chunkLength >= scratch.held && chunks.length > 0) {
      // Chunks go in their order, one for each new one: the oldest that is here is next.
      const oldest = this.starts.length;
      room = chunks[oldest]!.bytes;
      this.starts.push(scratch.append(new Uint8Array(room)));
      chunks[oldest] = undefined;
    }
    this.last = newChunk(room);
    this.firstEvents.push(this.events);
    this.firstTimes.push(time);
    chunks.push(this.last);
  }

  private fetch(number: number): Chunk {
    if (this.fetched?.number !== number) {
      const chunk = newChunk(this.fetched?.chunk.bytes);
      this.scratch!.read(this.starts[number]!, new Uint8Array(chunk.bytes));
      this.fetched = { number, chunk };
    }
    return this.fetched.chunk;
  }

  private spell(index: number, event: number): TraceRecord {
    const [time, kind, role, peer, label, cause] = this.row(index);
    return {
      event: kind < traced.dropped ? event : undefined,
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
