/**
 * Classifies requests and their failures. Metrics, checks and reports all use these functions, so
 * that they count the same requests.
 */

import { isWeak, type Operation } from "./history.ts";

/**
 * The classes differ in cost. Writes need a quorum, strong reads need the leader, and eventual reads
 * can use any replica. Queries and scans take longer the more they read. Transactions visit each
 * item several times.
 */
export const requestClasses = [
  "writes",
  "strong reads",
  "eventual reads",
  "queries and scans",
  "write transactions",
  "read transactions",
  "interactive transactions",
] as const;
export type RequestClass = (typeof requestClasses)[number];

export function classifyRequest(
  operation: Pick<Operation, "kind" | "consistency" | "promised">,
): RequestClass {
  switch (operation.kind) {
    case "put":
    case "update":
    case "delete":
      return "writes";
    case "get":
      return isWeak(operation) ? "eventual reads" : "strong reads";
    case "query":
    case "scan":
      return "queries and scans";
    case "transact-write":
      return "write transactions";
    case "transact-get":
      return "read transactions";
    case "transaction":
      return "interactive transactions";
  }
}

const writeKinds: Readonly<Record<Operation["kind"], boolean>> = {
  put: true,
  update: true,
  delete: true,
  "transact-write": true,
  transaction: true,
  get: false,
  query: false,
  scan: false,
  "transact-get": false,
};

/**
 * True if the request may change data. An interactive transaction that failed may not have reached
 * its writes, so only one that committed without writing counts as a read.
 */
export const mayWrite = ({
  kind,
  outcome,
  parts,
}: Pick<Operation, "kind"> & Partial<Pick<Operation, "outcome" | "parts">>): boolean =>
  kind === "transaction" && outcome === "ok" && parts !== undefined
    ? parts.some((part) => part.kind !== "condition-check" && writeKinds[part.kind])
    : writeKinds[kind];

/** A failed condition counts as served, because the database evaluated the request. */
export const isServed = ({
  outcome,
  error,
  neededHealing,
}: Pick<Operation, "outcome" | "error" | "neededHealing">): boolean =>
  (outcome === "ok" || error === "condition-failed") && neededHealing === undefined;

/** Returns the outcome that the client would have seen if permanent faults had never healed. */
export const getClientOutcome = ({
  outcome,
  neededHealing,
}: Pick<Operation, "outcome" | "neededHealing">): Operation["outcome"] =>
  neededHealing ? "info" : outcome;

/** The failure reason of an attempt with `neededHealing`. */
export const stillWaiting = "still-waiting";

/**
 * "throttled" exceeded a capacity limit. "aborted" conflicted with another request. "rejected" is
 * invalid or unsupported. Only "failed" means that the database was unavailable.
 */
export type FailureCause = "throttled" | "aborted" | "rejected" | "failed";

/** A user's own system may have other errors, which count as "failed". */
export const causesByError = {
  throttled: "throttled",
  "transaction-canceled": "aborted",
  "transaction-conflict": "aborted",
  "transaction-aborted": "aborted",
  "replicated-write-conflict": "aborted",
  "write-conflict": "aborted",
  "in-progress": "aborted",
  "serialization-failure": "aborted",
  deadlock: "aborted",
  "lock-timeout": "aborted",
  "query-canceled": "aborted",
  "conflict-with-recovery": "aborted",
  "rolled-back": "aborted",
  unsupported: "rejected",
  invalid: "rejected",
  "item-too-large": "rejected",
  "key-too-long": "rejected",
  "too-many-in-batch": "rejected",
  "item-twice-in-batch": "rejected",
  "index-not-active": "rejected",
  "answer-full": "rejected",
  "transaction-too-large": "rejected",
  "item-collection-size-limit": "rejected",
  "idempotent-parameter-mismatch": "rejected",
  "time-out": "failed",
  "connection-reset": "failed",
  "connection-refused": "failed",
  "connection-timeout": "failed",
  "connection-pool-timeout": "failed",
  "no-answer": "failed",
  "internal-error": "failed",
  "no-leader": "failed",
  "leader-changed": "failed",
  "too-few-replicas": "failed",
  unavailable: "failed",
  "no-host-available": "failed",
  "read-failure": "failed",
  "read-timeout": "failed",
  "write-timeout": "failed",
  "out-of-transaction-numbers": "failed",
} as const satisfies Record<string, FailureCause>;

/** Cancellation reasons that override the default cause, "aborted", of a canceled transaction. */
const causesByCancellation: ReadonlyMap<string, FailureCause> = new Map([
  ["ProvisionedThroughputExceeded", "throttled"],
  ["ThrottlingError", "throttled"],
  ["ValidationError", "rejected"],
  ["ItemCollectionSizeLimitExceeded", "rejected"],
]);

export interface Failure {
  readonly cause: FailureCause;
  /** The exceeded limit or the error, in the system's own terms. */
  readonly reason: string;
}

type Response = Pick<Operation, "outcome" | "error" | "throttle" | "reasons" | "neededHealing">;

/** Returns undefined if the attempt was served. */
export function classifyFailure(response: Response): Failure | undefined {
  if (isServed(response)) return undefined;
  if (response.neededHealing) return { cause: "failed", reason: stillWaiting };
  const { error = "time-out", throttle, reasons = [] } = response;
  for (const [reason, cause] of reasons.length === 0 ? [] : causesByCancellation) {
    if (reasons.includes(reason)) return { cause, reason };
  }
  const cause = Object.hasOwn(causesByError, error)
    ? causesByError[error as keyof typeof causesByError]
    : "failed";
  return { cause, reason: throttle?.reason ?? error };
}

export const isThrottled = (response: Response): boolean =>
  classifyFailure(response)?.cause === "throttled";
