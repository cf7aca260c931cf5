/** The reasons why a request can fail. */

/** Why a request was throttled, in the system's own terms. */
export interface Throttle {
  readonly exception: string;
  /** The limit that was exceeded. */
  readonly reason: string;
  /** The resource that the limit applies to, such as a table. */
  readonly resource: string;
}

/** Any other string is a system-specific error name. */
export type SystemErrorName = string & Record<never, never>;

/** The listed reasons mean the same in every system, and clients and checkers rely on them. */
export type RejectReason =
  | "condition-failed"
  | "no-leader"
  /** In a leaderless store, fewer replicas responded than the request needs. */
  | "too-few-replicas"
  /** No process was listening, so the request was not received. */
  | "connection-refused"
  /** No connection could be opened in time, so the request was not sent. */
  | "connection-timeout"
  /** All of the client's connections stayed busy, so the request was not sent. */
  | "connection-pool-timeout"
  | "unsupported"
  | "throttled"
  /** A write transaction was canceled, and any retry with the same token will be too. */
  | "transaction-canceled"
  /** Another attempt with this token is in progress and may still commit. */
  | "in-progress"
  | SystemErrorName;
export type FailReason = "leader-changed" | "no-answer" | "connection-reset" | SystemErrorName;
