/**
 * The reason a statement had no effect. PostgreSQL's name is used where both databases have the
 * error.
 */
export type SqlErrorReason =
  | "condition-failed"
  | "unsupported"
  /** A concurrent transaction won. The client must retry in a new transaction. */
  | "serialization-failure"
  /**
   * Transactions were waiting for each other, and this one was aborted so that the others can
   * continue.
   */
  | "deadlock"
  | "lock-timeout"
  /** The client canceled the statement. */
  | "query-canceled"
  /** A standby had to apply a commit that removed row versions that this scan still needed. */
  | "conflict-with-recovery"
  /** Transaction IDs are exhausted, and writes are blocked until old rows are frozen. */
  | "out-of-transaction-numbers"
  /** The transaction was aborted before this statement arrived. */
  | "transaction-aborted"
  /** A statement in a single-request transaction failed. `reasons` identifies it. */
  | "rolled-back";
