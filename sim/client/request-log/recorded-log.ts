import type { Scratch } from "../../kernel/scratch.ts";
import type { AnyCall } from "../call.ts";
import type { Consistency } from "../operation.ts";

/** A log of requests, one column an array: entry i is at place i of each. */
export interface RecordedLog {
  readonly format: LogFormat;
  /** µs since the first entry; never going back. */
  readonly times: readonly number[];
  readonly operations: readonly RecordedOperation[];
  /** Places in `keyNames`. */
  readonly keys: readonly number[];
  /** Size of the item, key and value. */
  readonly bytes: readonly number[];
  /** Recorded clients, numbered as they appear; -1 where the log names none. */
  readonly clients: readonly number[];
  /** Of reads, where the log says; absent if it never does. */
  readonly consistencies?: readonly (Consistency | undefined)[];
  /** Written by ourselves: what each entry asks, where it is more than the columns can say. */
  readonly calls?: readonly AnyCall[];
  /** Every key once, in the order of its first appearance. */
  readonly keyNames: readonly string[];
  /** Where the columns lie, if not in memory; they can be read all the same. */
  readonly scratch?: Scratch;
  /** The first ten thousand rejected lines, in the order of the log. */
  readonly rejected: readonly RejectedLine[];
  /** How many there are in all. */
  readonly rejectedCount: number;
  /** Which of the log's names were taken for what. */
  readonly columns?: readonly ColumnTaken[];
  /** What else was taken for granted, in words that fit behind "FILE: ". */
  readonly remarks?: readonly string[];
}

export type LogFormat =
  /** Seven columns without a header, as in Twitter's cache traces (OSDI 2020). */
  | "twitter"
  /** A table: a header names the columns, in any order. */
  | "csv"
  /** One JSON object a line. */
  | "jsonl"
  /** JSON objects in an array, or over several lines each. */
  | "json";

/** A line that is no request, and why. */
export interface RejectedLine {
  /** From 1, blank lines counted. */
  readonly line: number;
  /** Its first 80 characters; empty for a line that is wrong only beside the others. */
  readonly text: string;
  readonly why: string;
}

/** What a recorded request did, in this simulator's terms. */
export type RecordedOperation =
  | "get"
  | "put"
  | "put-if-absent"
  | "put-if-exists"
  | "put-if-unchanged"
  | "increment"
  | "decrement"
  | "delete";

export type Column =
  | "time"
  /** Where `time` has the time of day alone. */
  | "date"
  | "operation"
  | "key"
  /** Size of the item, key and value. */
  | "bytes"
  | "keyBytes"
  | "valueBytes"
  | "client"
  | "consistent"
  | "timeToLive";

/** Which of a log's names was taken for what. */
export interface ColumnTaken {
  readonly column: Column;
  readonly name: string;
}
