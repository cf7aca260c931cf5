/** Cassandra's errors, named as in its protocol and drivers. */

/** Errors after which the request is known to have had no effect. */
export type CassandraRejectionReason =
  | "condition-failed"
  | "unsupported"
  /** Fewer replicas are alive than the consistency level requires. */
  | "unavailable"
  /** A replica aborted the read because it scanned too many tombstones. */
  | "read-failure"
  /** The client's driver knows of no live node, or all are at the request limit. */
  | "no-host-available";

/** Too few replicas responded in time. A write may still take effect. */
export type CassandraTimeoutReason = "read-timeout" | "write-timeout";
