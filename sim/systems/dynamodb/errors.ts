/**
 * DynamoDB's errors. Capitalized names come from the API (API reference; developer guide,
 * throttling diagnostics).
 */

/** The reason that a request was rejected without taking effect. */
export type DynamoDbRejectionReason =
  | "condition-failed"
  | "no-leader"
  /** HTTP 503: every server that could take the request refused the connection. */
  | "unavailable"
  | "unsupported"
  | "throttled"
  /**
   * ValidationException: the change cannot be applied to this item. The response contains AWS's
   * error message.
   */
  | "invalid"
  /** ValidationException: an item can be at most 400 KB. */
  | "item-too-large"
  /** ValidationException: a partition key can be at most 2,048 bytes, and a sort key 1,024. */
  | "key-too-long"
  /** ValidationException: a batch can write at most 25 items or read at most 100. */
  | "too-many-in-batch"
  /** ValidationException: a batch cannot contain the same item twice. */
  | "item-twice-in-batch"
  /** ValidationException: the GSI does not exist yet, or is still being backfilled. */
  | "index-not-active"
  /** A batch read reached the response size limit, so the key is returned as unprocessed. */
  | "answer-full"
  /** ValidationException: the items of a transaction can total at most 4 MB. */
  | "transaction-too-large"
  /** An item collection, including its LSI entries, has reached its size limit. */
  | "item-collection-size-limit"
  /** The transaction was canceled. `reasons` has the cause. */
  | "transaction-canceled"
  /** A single-item write conflicted with a transaction in progress on the same item. */
  | "transaction-conflict"
  /** Another Region was writing the same item in a table with multi-Region strong consistency. */
  | "replicated-write-conflict"
  /** A transaction with this idempotency token is still in progress. */
  | "in-progress"
  /** A different transaction has already used this idempotency token. */
  | "idempotent-parameter-mismatch";

/**
 * The reason that one action of a transaction failed, or "None" if it did not cause the
 * cancellation (API reference, TransactWriteItems).
 */
export type CancellationReason =
  | "None"
  | "ConditionalCheckFailed"
  | "ItemCollectionSizeLimitExceeded"
  | "TransactionConflict"
  | "ThrottlingError"
  | "ProvisionedThroughputExceeded"
  | "ValidationError";

export interface Throttle {
  readonly exception:
    | "ProvisionedThroughputExceededException"
    | "ThrottlingException"
    | "RequestLimitExceeded";
  /**
   * Identifies the resource type, direction and limit, such as
   * "TableWriteKeyRangeThroughputExceeded".
   */
  readonly reason: ThrottlingReason;
  /** The table or index, plus the partition if a partition limit was exceeded. */
  readonly resource: string;
}

export type ThrottlingReason =
  `${"Table" | "Index"}${"Read" | "Write"}${"ProvisionedThroughputExceeded" | "KeyRangeThroughputExceeded" | "AccountLimitExceeded" | "MaxOnDemandThroughputExceeded"}`;
