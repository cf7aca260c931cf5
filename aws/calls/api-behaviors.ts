/**
 * The behavior that DynamoDB's documentation allows and that programs tend to overlook. The tables in
 * docs/generated/api-behaviors.md come from this list, and a test checks that seeds draw each fault.
 */

import type { Operation } from "../operations/shapes/requests.ts";

export interface ApiBehavior {
  readonly operations: readonly Operation[];
  readonly text: string;
  /** The weakest mode that produces it. "always" needs no fault. */
  readonly mode: "always" | "random" | "strict";
  /** The fields that identify the fault. */
  readonly fault?: Readonly<Record<string, string>>;
  readonly source: string;
}

const reference = (page: string): string => `API Reference, ${page}`;
const guide = (page: string): string => `Developer Guide, ${page}`;
const dataTypes = guide("Supported data types and naming rules");
const transactionGuide = guide("DynamoDB transactions: How it works");
const streamGuide = guide("Change data capture for DynamoDB Streams");

const itemReads = ["GetItem", "BatchGetItem", "Query", "Scan", "TransactGetItems"] as const;
const singleWrites = ["PutItem", "UpdateItem", "DeleteItem", "ExecuteStatement"] as const;
const transactions = ["TransactWriteItems", "TransactGetItems", "ExecuteTransaction"] as const;
const tableChanges = [
  "UpdateTable",
  "DeleteTable",
  "UpdateTimeToLive",
  "TagResource",
  "UntagResource",
] as const;

type Row = readonly [
  operations: ApiBehavior["operations"],
  text: string,
  mode: ApiBehavior["mode"],
  fault: ApiBehavior["fault"],
  source: string,
];

const toBehaviors = (...rows: readonly Row[]): readonly ApiBehavior[] =>
  rows.map(([operations, text, mode, fault, source]) => ({
    operations,
    text,
    mode,
    ...(fault && { fault }),
    source,
  }));

const reorder = (of: string) => ({ kind: "reorder", of });
const reject = (error: string) => ({ kind: "reject", error });

export const apiBehaviors: Readonly<Record<string, readonly ApiBehavior[]>> = {
  "Orders that are not promised": toBehaviors(
    [
      ["BatchGetItem", "BatchWriteItem"],
      "Returned and unprocessed items are not in request order.",
      "random",
      reorder("batch-items"),
      reference("BatchGetItem"),
    ],
    [
      itemReads,
      "The elements of a set have no order, in any response or Lambda event.",
      "random",
      reorder("sets"),
      dataTypes,
    ],
    [
      itemReads,
      "The attributes of an item, a key or a map have no order, in any response or Lambda event.",
      "random",
      reorder("attributes"),
      dataTypes,
    ],
    [
      ["Scan", "ExecuteStatement"],
      "Partition keys have no order without `ORDER BY`.",
      "random",
      reorder("scan-items"),
      guide("Partitions and data distribution"),
    ],
    [
      ["Query", "Scan", "ExecuteStatement"],
      "Items with equal index keys have no order.",
      "random",
      reorder("equal-index-keys"),
      guide("Using global secondary indexes"),
    ],
    [
      ["DescribeTable", "ListTagsOfResource", "BatchGetItem", "BatchWriteItem", "TransactGetItems"],
      "Indexes, attribute definitions, projected attributes, tags and `ConsumedCapacity` lists have no order.",
      "random",
      reorder("metadata"),
      reference("TableDescription and each operation, which state no order"),
    ],
  ),
  "Errors inside a successful response": toBehaviors(
    [
      ["BatchGetItem", "BatchWriteItem"],
      "Some keys or items are returned as unprocessed.",
      "random",
      { kind: "unprocessed" },
      reference("BatchGetItem and BatchWriteItem"),
    ],
    [
      ["BatchExecuteStatement"],
      "A statement fails with `ThrottlingError`, or with `ProvisionedThroughputExceeded` on a provisioned table.",
      "random",
      { kind: "fail-statements", reason: "throttling" },
      reference("BatchStatementError"),
    ],
    [
      ["BatchExecuteStatement"],
      "A write fails with `TransactionConflict`.",
      "strict",
      { kind: "fail-statements", reason: "conflict" },
      reference("BatchStatementError"),
    ],
    [
      ["BatchExecuteStatement"],
      "A statement fails with `InternalServerError`.",
      "strict",
      { kind: "fail-statements", reason: "server-error" },
      reference("BatchStatementError"),
    ],
    [
      ["ListTagsOfResource"],
      "The tags do not yet show the last change.",
      "strict",
      { kind: "stale-tags" },
      reference("TagResource"),
    ],
  ),
  "Errors that reach the program": toBehaviors(
    [
      transactions,
      "The transaction is canceled with `ThrottlingError`, or with `ProvisionedThroughputExceeded` on a provisioned table.",
      "strict",
      { kind: "cancel-transaction", reason: "throttling" },
      reference("TransactionCanceledException"),
    ],
    [
      transactions,
      "The transaction is canceled with `TransactionConflict`.",
      "strict",
      { kind: "cancel-transaction", reason: "conflict" },
      transactionGuide,
    ],
    [
      singleWrites,
      "A write fails with `TransactionConflictException`.",
      "strict",
      reject("TransactionConflictException"),
      transactionGuide,
    ],
    [
      singleWrites,
      "The SDK retries a write that took effect. It is applied twice, or fails its own condition.",
      "random",
      { kind: "lose-response" },
      guide("Error handling"),
    ],
    [
      ["TransactWriteItems", "ExecuteTransaction"],
      "A retry fails with `TransactionInProgressException`. The SDK for JavaScript retries again.",
      "strict",
      reject("TransactionInProgressException"),
      reference("TransactWriteItems"),
    ],
    [
      ["CreateTable", "DeleteTable", "UpdateTimeToLive"],
      "The SDK retries a change that took effect, and the retry fails, for example with `ResourceInUseException`.",
      "strict",
      { kind: "lose-response" },
      reference("ResourceInUseException"),
    ],
    [
      tableChanges,
      "Just after CreateTable or UpdateTable, a change fails with `ResourceInUseException`.",
      "strict",
      reject("ResourceInUseException"),
      reference("ResourceInUseException"),
    ],
    [
      ["CreateTable", ...tableChanges],
      "A change fails with `LimitExceededException`. The SDK for JavaScript retries it.",
      "strict",
      reject("LimitExceededException"),
      reference("LimitExceededException"),
    ],
    [
      ["DescribeTable"],
      "Just after CreateTable, the table is not found.",
      "strict",
      reject("ResourceNotFoundException"),
      reference("DescribeTable"),
    ],
  ),
  "Short and empty pages": toBehaviors(
    [
      ["Query", "Scan", "ExecuteStatement"],
      "A page ends early. It can be empty, and the last item can be followed by a key to continue from.",
      "strict",
      { kind: "short-page" },
      reference("Query, Scan and ExecuteStatement"),
    ],
    [
      ["Query", "Scan", "ExecuteStatement"],
      "A page ends at `Limit` or at 1 MB before the filter is applied, so it can be empty.",
      "always",
      undefined,
      reference("Query and Scan"),
    ],
    [
      ["ListTables", "ListTagsOfResource"],
      "A page ends early.",
      "strict",
      { kind: "short-page" },
      reference("ListTables and ListTagsOfResource"),
    ],
  ),
  "Streams and background work": toBehaviors(
    [
      ["DescribeStream", "GetRecords"],
      "A shard closes, and later records go to its child.",
      "random",
      { kind: "close-shards" },
      streamGuide,
    ],
    [
      ["GetRecords"],
      "The records of one transaction are not in request order.",
      "random",
      { kind: "reorder-records" },
      transactionGuide,
    ],
    [
      ["GetRecords"],
      "Empty pages come before the next records. Only `NextShardIterator` gets past them.",
      "random",
      { kind: "empty-pages" },
      reference("GetRecords"),
    ],
    [
      ["GetRecords"],
      "An iterator expires, as after a stall of 15 minutes. Inside `process(name, code)`, default seeds do this too.",
      "strict",
      { kind: "expire-iterator" },
      reference("GetRecords"),
    ],
    [
      ["GetRecords"],
      "A Lambda event has only some of the available records.",
      "random",
      { kind: "short-event" },
      guide("DynamoDB Streams and AWS Lambda triggers"),
    ],
    [
      ["GetRecords"],
      "Any items can share a partition, and so a shard and a Lambda event.",
      "random",
      { kind: "share-partition" },
      guide("Partitions and data distribution"),
    ],
    [
      ["ListStreams", "DescribeStream"],
      "A page of streams or shards ends early.",
      "strict",
      { kind: "short-listings" },
      reference("ListStreams and DescribeStream"),
    ],
    [
      ["DescribeStream"],
      "A child shard is listed before its parent.",
      "strict",
      { kind: "reorder-shards" },
      reference("DescribeStream, which states no order"),
    ],
    [
      ["GetItem", "Query", "Scan"],
      "An expired item is deleted after about a minute, or at once under strict.",
      "random",
      { kind: "delete-expired" },
      guide("Time to Live"),
    ],
    [
      ["Scan", "DescribeStream"],
      "A partition splits, which can end a page and gives a shard two children.",
      "strict",
      { kind: "split-partition" },
      guide("Partitions and data distribution"),
    ],
  ),
};

export const producesBehavior = (fault: object, behavior: ApiBehavior): boolean =>
  behavior.fault !== undefined &&
  Object.entries(behavior.fault).every(([field, value]) => Reflect.get(fault, field) === value);

/**
 * Returns the page of AWS's documentation that allows the fault. A lost response needs none.
 *
 * @param operation the operation of the targeted call, if it is known
 */
export function findSource(
  fault: { readonly kind: string },
  operation?: string,
): string | undefined {
  if (fault.kind === "lose-response") return undefined;
  const behaviors = Object.values(apiBehaviors)
    .flat()
    .filter((each) => producesBehavior(fault, each));
  const exact = behaviors.find(({ operations }) => operations.some((name) => name === operation));
  return (exact ?? behaviors[0])?.source;
}
