/** The requests and responses that all systems, workloads, histories and checkers share. */

import type { Condition, Value } from "./condition.ts";
import type { FailReason, RejectReason, Throttle } from "./error-reasons.ts";

export type { FailReason, RejectReason, Throttle };

/**
 * Identifies one attempt, uniquely within a run. It is the client's attempt count times the number
 * of clients, plus the client's index. A retry gets a new ID, so that a late response cannot be
 * mistaken for the current one.
 */
export type RequestId = number & { readonly brand: "RequestId" };

/**
 * A read or write consistency level. It is a name that the system's `Driver` declares, such as
 * "strong", "QUORUM" or "majority".
 */
export type Consistency = "strong" | "eventual" | (string & Record<never, never>);

/** The second part of a composite primary key. Numbers sort numerically, strings by bytes. */
export type SortKey = string | number;

/** Identifies an item. It has the same fields as `ItemKey`. */
export interface ItemAddress {
  /** The partition key. In a request to a storage replica, this is the full B-tree key instead. */
  readonly key: string;
  /** Absent if the table has no sort key. */
  readonly sort?: SortKey;
  /** Absent if the system has only one table. */
  readonly table?: string;
}

export interface BaseRequest extends ItemAddress {
  readonly request: RequestId;
  /** In a retry, the first attempt's ID, if the `RetryPolicy` has `identifiesRetries`. */
  readonly retryOf?: RequestId;
}

/** `transaction` is the ID of the `Begin` request of the enclosing transaction, if there is one. */
export interface RequestGrouping {
  readonly transaction?: RequestId;
  /** The ID of the enclosing batch, if there is one. */
  readonly batch?: RequestId;
}

export interface Get extends BaseRequest, RequestGrouping {
  readonly kind: "get";
  readonly consistency: Consistency;
}

/** An item's named attributes, which can be index keys. */
export type Attributes = Readonly<Record<string, SortKey>>;

export interface ConditionalWrite extends BaseRequest, RequestGrouping {
  readonly condition: Condition | undefined;
  /** An additional condition that the item has these attribute values. */
  readonly requires?: Attributes;
  /** If the condition fails, the response includes the existing item. */
  readonly returnsOld?: true;
  /** The `context` from the client's last response for this item, if it had one. */
  readonly context?: string;
  /** Defaults to the system's default level. */
  readonly consistency?: Consistency;
}

export interface Put extends ConditionalWrite {
  readonly kind: "put";
  readonly value: Value;
  /** Size of the item in bytes, including attribute names and values. */
  readonly bytes: number;
  /** Absent if the item has no indexed attributes. */
  readonly attributes?: Attributes;
}

/** Adds to the item's numeric value. A missing item counts as 0. */
export interface Update extends ConditionalWrite {
  readonly kind: "update";
  readonly add: number;
  readonly bytes: number;
  /** Attributes to set. All others are unchanged. */
  readonly sets?: Attributes;
}

export interface Delete extends ConditionalWrite {
  readonly kind: "delete";
}

/** The sort key condition of a query. The bounds of `between` are inclusive. */
export type SortKeyCondition =
  | { readonly kind: "all" }
  | {
      readonly kind: "equals" | "before" | "at-most" | "after" | "at-least";
      readonly value: SortKey;
    }
  | { readonly kind: "between"; readonly low: SortKey; readonly high: SortKey }
  | { readonly kind: "begins-with"; readonly prefix: string };

/**
 * Controls which items and attributes are returned. All items read still count toward the limit and
 * the consumed capacity.
 */
export interface ResultSelection {
  /** Returns only items with this attribute value. Defaults to all items. */
  readonly filter?: { readonly attribute: string; readonly equals: SortKey };
  /** Maximum bytes per item after projection. Defaults to the whole item. */
  readonly projection?: number;
}

/** Reads the items of one partition key in sort key order. */
export interface Query extends BaseRequest, ResultSelection {
  readonly kind: "query";
  /** The condition that the sort keys must satisfy. */
  readonly wanted: SortKeyCondition;
  /** Reads in descending sort key order. */
  readonly backwards: boolean;
  readonly consistency: Consistency;
  /** Maximum number of items to read. A page also ends at 1 MB. */
  readonly limit: number | undefined;
  /** The `last` value of the previous page, or undefined for the first page. */
  readonly startAfter: string | undefined;
  /** The index to query. `key` and `wanted` then refer to the index's keys. */
  readonly index?: string;
  /** Also fetches unprojected attributes from the table, at extra cost. LSIs only. */
  readonly fetches?: true;
}

/** Reads a whole table page by page. `key` is empty. */
export interface Scan extends BaseRequest, ResultSelection {
  readonly kind: "scan";
  readonly consistency: Consistency;
  readonly limit: number | undefined;
  readonly startAfter: string | undefined;
  /** The index to scan. */
  readonly index?: string;
  /** See `Query.fetches`. */
  readonly fetches?: true;
  /** The zero-based segment of a parallel scan, and the segment count. Absent for a full scan. */
  readonly segment?: { readonly index: number; readonly of: number };
}

export type Write = Put | Update | Delete;

/** The fields of a change that shared code may read. The rest are system-specific. */
interface ChangeSummary {
  /** An update creates the item if it is missing. A check writes nothing. */
  readonly write: { readonly kind: "put" | "update" | "delete" | "check" };
}

/**
 * A write whose effect the system computes from the existing item by its own rules. `change` is
 * opaque to shared code. The response has the old and new values, which is all that checkers need.
 */
export interface Change extends BaseRequest {
  readonly kind: "change-document";
  readonly change: ChangeSummary;
  readonly bytes: number;
}
export type PageRequest = Query | Scan;

/** One action of a write transaction. A condition check writes nothing. */
export type TransactAction = ItemAddress & { readonly condition: Condition | undefined } & (
    | {
        readonly kind: "put";
        readonly value: Value;
        readonly bytes: number;
        readonly attributes?: Attributes;
      }
    | Pick<Update, "kind" | "add" | "bytes" | "sets">
    | { readonly kind: "delete" }
    | { readonly kind: "condition-check" }
  );

/** A `Change` as a transaction action. Its condition is inside `change`. */
export type ChangeAction = ItemAddress &
  Pick<Change, "kind" | "change" | "bytes"> & { readonly condition?: undefined };

/** Applies all of its actions, each to a different item, or none of them. `key` is empty. */
export interface TransactWrite<Action = TransactAction> extends BaseRequest {
  readonly kind: "transact-write";
  /** At most 100. */
  readonly actions: readonly Action[];
  /** Optional idempotency token. Requests with the same token are executed only once. */
  readonly token?: string;
}

/** Reads several items from one consistent snapshot. `key` is empty. */
export interface TransactGet extends BaseRequest {
  readonly kind: "transact-get";
  readonly items: readonly ItemAddress[];
}

export type Batched = Get | Put | Delete;

/**
 * A batch of reads, or of unconditional puts and deletes, which succeed or fail individually. It is
 * sent only to systems whose driver supports batches. `key` is empty.
 */
export interface Batch extends BaseRequest {
  readonly kind: "batch-get" | "batch-write";
  readonly requests: readonly Batched[];
}

/**
 * Starts an interactive transaction. Gets and writes refer to it by ID until a commit or abort. It
 * is sent only to systems whose driver declares isolation levels. `key` is empty.
 */
interface Begin extends BaseRequest {
  readonly kind: "begin";
  /** The isolation level. Defaults to the system's default. */
  readonly consistency?: Consistency;
}

interface CommitOrAbort extends BaseRequest {
  readonly kind: "commit" | "abort";
  readonly transaction: RequestId;
}

export type SessionRequest = Begin | CommitOrAbort;

export type TransactRequest = TransactWrite | TransactGet;

/** Requests for a single item or a single range. */
export type PlainRequest = Get | Write | PageRequest;
export type Request = PlainRequest | TransactRequest;

/** A transaction's result for one item: the value read or written. */
export interface PartDone {
  readonly value: Value | undefined;
  /** See `Done.version`. It is also 0 if the version is no longer known. */
  readonly version?: number | undefined;
  /** For a `Change`, the previous value. Absent if there was no item. */
  readonly before?: Value;
}

export interface PageItem {
  readonly key: string;
  readonly sort: SortKey | undefined;
  readonly value: Value;
  readonly bytes: number;
  /** For an index entry, the key of its table item. */
  readonly of?: { readonly key: string; readonly sort: SortKey | undefined };
  /** For an index entry, the table log position of the write that produced it. */
  readonly version?: number;
}

/** The result of a query or scan. */
export interface Page {
  readonly items: readonly PageItem[];
  /** The key at which the next page starts, or undefined if this is the last page. */
  readonly last: string | undefined;
  /** The items and bytes that were read. Absent if they equal what is returned. */
  readonly read?: { readonly items: number; readonly bytes: number };
}

/** A successful response. */
export interface Done {
  readonly kind: "done";
  readonly request: RequestId;
  /** The value read or the value after a write. Undefined if there is no item. */
  readonly value: Value | undefined;
  /** For a `Change`, the previous value. Absent if there was no item. */
  readonly before?: Value;
  /** Two or more concurrent values, in stores that keep siblings. `value` is then undefined. */
  readonly siblings?: readonly Value[];
  /** An opaque version context, which the client passes back with its next write to the item. */
  readonly context?: string;
  /**
   * Position of the write that produced this value in the system's order, or 0 if there was none.
   * Absent if the system has no total order of an item's writes, in which case checkers rely on the
   * values.
   */
  readonly version?: number | undefined;
  /** Capacity units consumed. Absent if the system does not count them. */
  readonly units?: number;
  /** Units that a write consumes on GSIs. They are charged to the indexes later. */
  readonly indexUnits?: number;
  /** The size of an item read by a transaction or batch. */
  readonly itemBytes?: number;
  /** The size of the items returned. See `AnyMessage`. */
  readonly payloadBytes?: number | undefined;
  /** The part of `units` that a write consumes on LSIs, if any. */
  readonly localIndexUnits?: number;
  /** For a global table, the units that a write consumes in other Regions and their indexes. */
  readonly otherRegionUnits?: number;
  /** True for a write transaction that had already run with this token. `units` are then RCU. */
  readonly replayed?: true;
  /** The result of a query or scan. `value` is then undefined. */
  readonly page?: Page;
  /** A transaction's per-item results, in request order. `value` is then undefined. */
  readonly parts?: readonly PartDone[];
  /**
   * A batch's per-request responses, in order. At least one is done, and the rest are the
   * unprocessed items. `value` is then undefined.
   */
  readonly answers?: readonly Response[];
}

/** A definite failure: the request had no effect and never will. */
export interface Rejected {
  readonly kind: "rejected";
  readonly request: RequestId;
  readonly reason: RejectReason;
  /** Capacity units consumed despite the failure, such as by a failed condition. Defaults to 0. */
  readonly units?: number;
  /** The existing item, if any, after a failed condition of a `Change` or a `returnsOld` write. */
  readonly found?: Value;
  /** The system's own error message, if any. */
  readonly message?: string;
  /** For a throttled request, the limit that was exceeded. */
  readonly throttle?: Throttle;
  /** For a canceled transaction, the reason for each action or item, in order. */
  readonly reasons?: readonly string[];
  /**
   * For a canceled transaction with a rejected `Change`, the details that each action would have
   * received as a single request.
   */
  readonly details?: readonly Pick<Rejected, "found" | "message">[];
}

/** An indefinite failure: the request may have taken effect, or still may. */
export interface Failed {
  readonly kind: "failed";
  readonly request: RequestId;
  readonly reason: FailReason;
}

export type Response = Done | Rejected | Failed;
