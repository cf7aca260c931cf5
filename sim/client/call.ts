import type { Duration } from "../kernel/time.ts";
import type { Condition, Value } from "../parts/condition.ts";
import type { ItemKey } from "./item-key.ts";
import type { Move } from "./move.ts";
import type {
  Attributes,
  Consistency,
  RequestId,
  Shown,
  SortWanted,
  TransactAction,
} from "./operation.ts";
import type { SetChange } from "./workload/word-sets.ts";

/**
 * What a workload requires of the item that a write finds. "unchanged" is compare-and-set: the item
 * must be as this client last saw it, or absent if it never saw one. That is how applications lock
 * optimistically, and it gives checkers the most to judge: a success says what the value was.
 */
export type Requirement = Condition | "unchanged";

/** A request before it is sent: values and request numbers are the client's to add. */
export type Call = GetCall | WriteCall | PageCall | TransactCall;

/** All that a load may ask for. */
export type AnyCall = Call | InteractiveCall | BatchCall;

/** A transaction that is asked request by request; `key` is empty. */
export interface InteractiveCall extends Aimed {
  readonly kind: "transaction";
  readonly isolation?: Consistency;
  /** Shortest and longest time between an answer and the next request. Absent: none. */
  readonly think?: readonly [shortest: Duration, longest: Duration];
  readonly steps: readonly InteractiveStep[];
  /** Errors of a write after which it goes on without that write, as if nothing had been wrong. */
  readonly goesOnAfter?: readonly string[];
}

/** A put writes so much more than was read of its item; below 0 the transaction is given up. */
export type InteractiveStep =
  | {
      readonly kind: "get";
      readonly item: ItemKey;
      /** Nobody else may write it until the end: SELECT ... FOR UPDATE. */
      readonly locks?: true;
    }
  | {
      readonly kind: "put";
      readonly item: ItemKey;
      readonly adds: number;
      readonly bytes: number;
      /** An item that was not there is inserted, and counts as 0; else the transaction is given up. */
      readonly inserts?: true;
    };

/** Requests that go together in a batch; `key` is empty, `bytes` those of all. */
export interface BatchCall extends Aimed {
  readonly kind: "batch";
  readonly calls: readonly BatchedCall[];
}

/** One of them, through all the batches that it is sent with. */
export interface BatchedCall {
  readonly call: GetCall | WriteCall;
  /** Its first attempt; its number is what a put writes. Absent until that is made. */
  readonly first?: RequestId;
  /** From 0. */
  readonly attempt: number;
}

export interface GetCall extends Aimed {
  readonly kind: "get";
  readonly consistency: Consistency;
  /** A transfer that it is part of. */
  readonly move?: Move;
}

export type WriteCall =
  | (ConditionalCall & {
      readonly kind: "put";
      readonly attributes?: Attributes;
      /** It reads first, and puts so much more than it found. */
      readonly adds?: number;
      /** It reads a set first, and puts it back with this change. */
      readonly change?: SetChange;
      /** What it writes, in place of the client's own number. */
      readonly value?: Value;
      /** A transfer that it is part of. */
      readonly move?: Move;
    })
  | (ConditionalCall & {
      readonly kind: "update";
      readonly add: number;
      readonly sets?: Attributes;
    })
  | (ConditionalCall & { readonly kind: "delete" });

interface Aimed extends ItemKey {
  /** put and update: size of the item, key included; else: of the key. */
  readonly bytes: number;
}

interface ConditionalCall extends Aimed {
  readonly condition: Requirement | undefined;
  readonly requires?: Attributes;
  readonly returnsOld?: true;
  readonly consistency?: Consistency;
  /** A put whose number a counter hands out first. */
  readonly idFrom?: IdSource;
}

/** The counter item that hands out numbers, and which half of the key they become. */
export interface IdSource {
  readonly counter: ItemKey;
  readonly becomes: "key" | "sort";
  /** Before the names of keys. */
  readonly prefix: string;
}

/** One page of a query or a scan. */
export type PageCall = Aimed &
  Shown & {
    readonly consistency: Consistency;
    readonly limit: number | undefined;
    readonly startAfter: string | undefined;
    /** Whether it goes on to the next page while there is one. */
    readonly follow: boolean;
  } & (
    | {
        readonly kind: "query";
        readonly wanted: SortWanted;
        readonly backwards: boolean;
        /** By this index. */
        readonly index?: string;
        /** Also what that does not hold. */
        readonly fetches?: true;
      }
    | { readonly kind: "scan"; readonly segment?: { readonly index: number; readonly of: number } }
  );

/** A transaction; `key` is empty, `bytes` those of all that it writes. */
export type TransactCall = Aimed &
  (
    | {
        readonly kind: "transact-write";
        /** A put without a value writes the client's own number. */
        readonly actions: readonly (TransactAction | ValuelessPut)[];
        /** Whether all attempts have one token. */
        readonly token: boolean;
      }
    | { readonly kind: "transact-get"; readonly items: readonly ItemKey[] }
  );

type ValuelessPut = Omit<Extract<TransactAction, { kind: "put" }>, "value"> & {
  readonly value?: undefined;
};

export const isTransactCall = (call: Call): call is TransactCall =>
  call.kind === "transact-write" || call.kind === "transact-get";

export const isPageCall = (call: Call): call is PageCall =>
  call.kind === "query" || call.kind === "scan";

/** The condition to send, given what the client last saw under the key (undefined: no item, ever). */
export function conditionOf(
  requirement: Requirement | undefined,
  lastSeen: Value | undefined,
): Condition | undefined {
  if (requirement !== "unchanged") return requirement;
  return lastSeen === undefined ? { kind: "absent" } : { kind: "equals", value: lastSeen };
}
