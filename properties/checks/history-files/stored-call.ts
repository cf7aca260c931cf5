import type { Datum } from "./datum.ts";

/** One event in a history file: an invocation or its outcome. */
export interface StoredEvent {
  /** The line number in the file, starting at 1. */
  readonly line: number;
  /** The client process, or undefined if the file does not name one. */
  readonly process: string | undefined;
  readonly type: "invoke" | "ok" | "fail" | "info";
  /** The operation name, such as "read", "write" or "txn". */
  readonly f: string;
  /** The object's key, or undefined if there is only one object. */
  readonly key: string | undefined;
  readonly value: Datum;
  readonly error?: string;
}

/** An operation from its invocation to its response. */
export interface StoredCall {
  readonly process: string | undefined;
  /** The operation name, such as "read", "write" or "txn". */
  readonly f: string;
  readonly key: string | undefined;
  /** The argument of the invocation. */
  readonly asked: Datum;
  /** The value in the response, or the same as `asked` if there was no response. */
  readonly answer: Datum;
  /** `info` means that the outcome is unknown and the operation may still take effect. */
  readonly outcome: "ok" | "fail" | "info";
  /** Positions in the order of events, starting at 0. `returned` is infinite for `info`. */
  readonly invoked: number;
  readonly returned: number;
  /** The line numbers of the invocation and the response. */
  readonly line: number;
  readonly lastLine: number;
}
