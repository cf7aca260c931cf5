import type { Duration } from "../kernel/time.ts";
import type { Condition, Value } from "../parts/requests/condition.ts";
import type { ItemKey } from "../parts/requests/item-key.ts";
import type {
  Attributes,
  Consistency,
  RequestId,
  ResultSelection,
  SortKeyCondition,
  TransactAction,
} from "../parts/requests/operation.ts";
import type { Move } from "./move.ts";
import type { SetChange } from "./workload/word-sets.ts";

/**
 * The condition that a workload puts on a write. "unchanged" is compare-and-set: the item must be
 * as this client last saw it, or absent if the client never saw it. Applications use this for
 * optimistic locking, and it gives checkers the most information, because a success reveals the
 * previous value.
 */
export type WriteRequirement = Condition | "unchanged";

/** A request before it is sent. The client adds the value and the request ID. */
export type Call = GetCall | WriteCall | PageCall | TransactCall;

/** Anything that a workload can request. */
export type AnyCall = Call | InteractiveCall | BatchCall;

/** An interactive transaction, which is sent as several requests. `key` is empty. */
export interface InteractiveCall extends CallTarget {
  readonly kind: "transaction";
  readonly isolation?: Consistency;
  /** Minimum and maximum think time between a response and the next request. Defaults to none. */
  readonly think?: readonly [shortest: Duration, longest: Duration];
  readonly steps: readonly InteractiveStep[];
  /** Write errors that the transaction ignores, continuing without that write. */
  readonly goesOnAfter?: readonly string[];
}

/** A put writes the value read plus `adds`. The transaction aborts if the result is negative. */
export type InteractiveStep =
  | {
      readonly kind: "get";
      readonly item: ItemKey;
      /** Locks the item until the transaction ends, like SELECT ... FOR UPDATE. */
      readonly locks?: true;
    }
  | {
      readonly kind: "put";
      readonly item: ItemKey;
      readonly adds: number;
      readonly bytes: number;
      /**
       * Treats a missing item as 0 and inserts it. Otherwise a missing item aborts the transaction.
       */
      readonly inserts?: true;
    };

/** A batch of requests. `key` is empty, and `bytes` is the total size. */
export interface BatchCall extends CallTarget {
  readonly kind: "batch";
  readonly calls: readonly BatchedCall[];
}

/** One request of a batch, tracked across retries. */
export interface BatchedCall {
  readonly call: GetCall | WriteCall;
  /**
   * The ID of the first attempt, which is also the value that a put writes. Absent until that
   * attempt is sent.
   */
  readonly first?: RequestId;
  /** Zero-based attempt number. */
  readonly attempt: number;
}

export interface GetCall extends CallTarget {
  readonly kind: "get";
  readonly consistency: Consistency;
  /** The transfer that this read belongs to. */
  readonly move?: Move;
}

export type WriteCall =
  | (ConditionalCall & {
      readonly kind: "put";
      readonly attributes?: Attributes;
      /** Makes this a read-modify-write that adds this amount to the value read. */
      readonly adds?: number;
      /** Makes this a read-modify-write that applies this change to a set. */
      readonly change?: SetChange;
      /** The value to write, instead of the request ID. */
      readonly value?: Value;
      /** The transfer that this write belongs to. */
      readonly move?: Move;
    })
  | (ConditionalCall & {
      readonly kind: "update";
      readonly add: number;
      // Attributes to set. All others are unchanged.
      readonly sets?: Attributes;
    })
  | (ConditionalCall & { readonly kind: "delete" });

export interface CallTarget extends ItemKey {
  /** For a put or update, the size of the item including its key. Otherwise the size of the key. */
  readonly bytes: number;
}

export interface ConditionalCall extends CallTarget {
  readonly condition: WriteRequirement | undefined;
  /** An additional condition that the item has these attribute values. */
  readonly requires?: Attributes;
  /** If the condition fails, the response includes the existing item. */
  readonly returnsOld?: true;
  /** With optimistic locking, the number of this try, from 1. "unchanged" then reads the item first. */
  readonly lockingRound?: number;
  /** The consistency of the read that precedes the write, if any. Defaults to "strong". */
  readonly readConsistency?: Consistency;
  readonly consistency?: Consistency;
  /** For a put whose key is first allocated from a counter. */
  readonly idFrom?: IdSource;
}

/**
 * The counter item that allocates IDs, and whether an ID becomes the partition key or the sort key.
 */
export interface IdSource {
  readonly counter: ItemKey;
  readonly becomes: "key" | "sort";
  /** Prefix for the generated partition keys. */
  readonly prefix: string;
}

/** One page of a query or a scan. */
export type PageCall = CallTarget &
  ResultSelection & {
    readonly consistency: Consistency;
    readonly limit: number | undefined;
    readonly startAfter: string | undefined;
    /** Whether the client requests further pages until there are no more. */
    readonly follow: boolean;
  } & (
    | {
        readonly kind: "query";
        readonly wanted: SortKeyCondition;
        readonly backwards: boolean;
        /** The index to query. */
        readonly index?: string;
        /** Also fetches attributes that the index does not project. */
        readonly fetches?: true;
      }
    | {
        readonly kind: "scan";
        readonly index?: string;
        readonly segment?: { readonly index: number; readonly of: number };
      }
  );

/** A single-request transaction. `key` is empty, and `bytes` is the total size of its writes. */
export type TransactCall = CallTarget &
  (
    | {
        readonly kind: "transact-write";
        /** A put without a value writes the request ID. */
        readonly actions: readonly (TransactAction | ValuelessPut)[];
        /** Whether all attempts share one idempotency token. */
        readonly token: boolean;
      }
    | { readonly kind: "transact-get"; readonly items: readonly ItemKey[] }
  );

export type ValuelessPut = Omit<Extract<TransactAction, { kind: "put" }>, "value"> & {
  readonly value?: undefined;
};

export const isTransactCall = (call: Call): call is TransactCall =>
  call.kind === "transact-write" || call.kind === "transact-get";

/** True if the client reads the item before it sends this write. */
export const hasReadStep = (call: WriteCall): boolean =>
  (call.lockingRound !== undefined && call.condition === "unchanged") ||
  (call.kind === "put" && (call.adds ?? call.change) !== undefined);

/** Sets the level of the reads that a call sends outside a transaction or batch. */
export function withReadLevel(call: AnyCall, level: Consistency): AnyCall {
  if (call.kind === "get" && call.move)
    return { ...call, consistency: level, move: { ...call.move, readConsistency: level } };
  if (call.kind === "get" || call.kind === "query" || call.kind === "scan")
    return { ...call, consistency: level };
  const isWrite = call.kind === "put" || call.kind === "update";
  return isWrite && hasReadStep(call) ? { ...call, readConsistency: level } : call;
}

export const isPageCall = (call: Call): call is PageCall =>
  call.kind === "query" || call.kind === "scan";

/**
 * Returns the condition to send. `lastSeen` is the value that the client last saw, or undefined if
 * it never saw the item.
 */
export function resolveCondition(
  requirement: WriteRequirement | undefined,
  lastSeen: Value | undefined,
): Condition | undefined {
  if (requirement !== "unchanged") return requirement;
  return lastSeen === undefined ? { kind: "absent" } : { kind: "equals", value: lastSeen };
}
