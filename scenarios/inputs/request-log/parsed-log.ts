/** What reading a request log gives, whatever it is written in. */

import type {
  ColumnTaken,
  LogFormat,
  RejectedLine,
} from "../../../sim/client/request-log/recorded-log.ts";
import type { LogEntry } from "./log-entry.ts";

/** A log that is being read. */
export interface LogReading {
  readonly format: LogFormat;
  /** Which of its names were taken for what; of JSON complete only when all entries are read. */
  readonly columns: readonly ColumnTaken[];
  /** What else was taken for granted, in words that fit behind "FILE: ". */
  readonly remarks: readonly string[];
  /** Once, in the order of the log, of which only a few lines are in memory at a time. */
  readonly entries: Iterable<LogEntry | RejectedLine>;
}

export const isRejected = (one: LogEntry | RejectedLine): one is RejectedLine => "why" in one;
