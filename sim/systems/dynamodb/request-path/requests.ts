/** Classifies requests and computes the keys, ranges and sizes needed to route them. */

import { type KeyRange, pointAt, wholeRange } from "../../../parts/items/key-range.ts";
import { computeQueryBounds, itemKey } from "../../../parts/items/primary-key.ts";
import { toSortRange } from "../../../parts/items/sort-range.ts";
import type {
  Batch,
  Batched,
  ChangeAction,
  PageRequest,
  Response,
  Scan,
  TransactAction,
} from "../../../parts/requests/operation.ts";
import type { AnyRequest, AnyTransaction, InternalRequest } from "../messages/internal-requests.ts";
import type {
  PartAction,
  SinglePartitionWrite,
  TransactionPart,
} from "../messages/transactions.ts";
import type { DynamoMessage } from "../messages.ts";
import { soleTable } from "../tables.ts";

export function isRequest(message: DynamoMessage): message is AnyRequest {
  switch (message.kind) {
    case "get":
    case "put":
    case "update":
    case "delete":
    case "change-document":
    case "query":
    case "scan":
      return true;
    default:
      return isInternalRequest(message);
  }
}

export const isResponse = (message: DynamoMessage): message is Response =>
  message.kind === "done" || message.kind === "rejected" || message.kind === "failed";

export const isTransaction = (message: DynamoMessage): message is AnyTransaction =>
  message.kind === "transact-write" || message.kind === "transact-get";

export const isBatch = (message: DynamoMessage): message is Batch =>
  message.kind === "batch-get" || message.kind === "batch-write";

export const isPageRequest = (request: AnyRequest): request is PageRequest =>
  request.kind === "query" || request.kind === "scan";

/** True for reads, which are idempotent and can be retried safely. */
export const isRead = (request: AnyRequest): boolean =>
  request.kind === "get" || request.kind === "read-part" || isPageRequest(request);

export const isEventualRead = (request: AnyRequest): boolean =>
  (request.kind === "get" || isPageRequest(request)) && request.consistency === "eventual";

/** Returns a message's size on the network, counting the items whose size is known. */
export function computeMessageBytes(
  message: AnyRequest | AnyTransaction | Batch | Response,
): number {
  if ("bytes" in message) return message.bytes;
  if (message.kind === "prepare-part") return getActionBytes(message.part.action);
  if (message.kind === "write-together") return sumActionBytes(message);
  if (message.kind === "transact-write") {
    return message.actions.reduce((sum, action) => sum + getActionBytes(action), 0);
  }
  if (message.kind === "batch-get" || message.kind === "batch-write") {
    return message.requests.reduce((sum, request) => sum + getActionBytes(request), 0);
  }
  if (message.kind !== "done") return 0;
  if (message.answers !== undefined) {
    return message.answers.reduce(
      (sum, response) => sum + ("itemBytes" in response ? response.itemBytes! : 0),
      0,
    );
  }
  if (message.page === undefined) return 0;
  return message.page.items.reduce((sum, { bytes }) => sum + bytes, 0);
}

export const sumActionBytes = ({ actions }: SinglePartitionWrite): number =>
  actions.reduce((sum, { action }) => sum + getActionBytes(action), 0);

export const getActionBytes = (
  action: PartAction | ChangeAction | TransactAction | Batched,
): number => ("bytes" in action ? action.bytes : 0);

export const getRequestTable = ({ table }: AnyRequest): string => table ?? soleTable;

/**
 * Returns the B-tree key sent to the replica: the full item key, only the partition key for a
 * query, or an empty key for a scan. A single-table system stores keys unencoded.
 */
export function getStoredKey(request: AnyRequest, salt?: string): string {
  const { table, key } = request;
  if (isInternalRequest(request) || table === undefined || request.kind === "scan") return key;
  return itemKey(key, request.kind === "query" ? undefined : request.sort, salt);
}

/** True for DynamoDB's internal requests, which already carry a B-tree key. */
export function isInternalRequest(request: DynamoMessage): request is InternalRequest {
  switch (request.kind) {
    case "index-write":
    case "replicate":
    case "prepare-part":
    case "commit-part":
    case "cancel-part":
    case "read-part":
    case "write-together":
      return true;
    default:
      return false;
  }
}

/** True for requests from a transaction coordinator. */
export const isTransactionPart = (request: AnyRequest): request is TransactionPart =>
  isInternalRequest(request) && request.kind !== "index-write" && request.kind !== "replicate";

/**
 * Returns the full key range of a query or scan, ignoring `startAfter`. A single-table system
 * always uses the whole range.
 */
export function getFullRequestRange(request: PageRequest, salt?: string): KeyRange {
  if (request.kind === "scan") return segmentRange(request);
  if (request.table === undefined) return wholeRange;
  return computeQueryBounds(request.key, toSortRange(request.wanted), salt);
}

/**
 * Returns the key range of a parallel scan segment. It is an equal share of the hash space, which
 * never divides an item collection.
 */
export function segmentRange({ segment }: Pick<Scan, "segment">): KeyRange {
  if (segment === undefined) return wholeRange;
  const { index, of: segmentCount } = segment;
  const from = index === 0 ? "" : pointAt(index / segmentCount);
  return { from, to: index === segmentCount - 1 ? undefined : pointAt((index + 1) / segmentCount) };
}

/** Returns the part of the range that a query or scan has yet to read after `startAfter`. */
export function getRemainingRange(request: PageRequest, salt?: string): KeyRange {
  const range = getFullRequestRange(request, salt);
  const { startAfter } = request;
  if (startAfter === undefined) return range;
  if (isBackwards(request)) return { from: range.from, to: startAfter };
  return { from: getKeyJustAfter(startAfter), to: range.to };
}

export const isBackwards = (request: PageRequest): boolean =>
  request.kind === "query" && request.backwards;

/**
 * Returns a key just before `key`, with no item key in between. It is used to route to the last
 * item before `key`, and as a `startAfter` that resumes at `key`. Item keys never contain two
 * consecutive U+FFFF (`sim/parts/items/ordered-text.ts`), so none falls between the two.
 */
export function getKeyJustBefore(key: string): string {
  const last = key.charCodeAt(key.length - 1);
  const head = key.slice(0, -1);
  return last === 0 ? head : `${head}${String.fromCharCode(last - 1)}${boundarySuffix}`;
}

/**
 * Returns the smallest key after `key`. For a result of `getKeyJustBefore`, returns the original
 * key.
 */
export function getKeyJustAfter(key: string): string {
  if (!isBoundary(key)) return `${key}\0`;
  const head = key.slice(0, -boundarySuffix.length - 1);
  const last = key.charCodeAt(head.length);
  return `${head}${String.fromCharCode(last + 1)}`;
}

/**
 * True if the key came from `getKeyJustBefore`. Such a key marks a partition boundary instead of an
 * item.
 */
export const isBoundary = (key: string): boolean => key.endsWith(boundarySuffix);

const boundarySuffix = "\uffff\uffff";

/** A page ends once the items read total this many bytes (developer guide, Query: 1 MB). */
export const maxPageBytes = 1_048_576;
