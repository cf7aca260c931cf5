/**
 * The facts that a client records for the history. They are plain data, which `history-recorder.ts`
 * pairs into operations.
 */

import type { Value } from "../parts/requests/condition.ts";
import type {
  Change,
  ChangeAction,
  Consistency,
  Page,
  PartDone,
  Request,
  RequestId,
  Throttle,
  TransactAction,
  TransactWrite,
} from "../parts/requests/operation.ts";
import type { Operation, Outcome, PartOperation } from "./history.ts";

/** Recorded when an attempt is sent. */
export interface Invoked {
  readonly kind: "invoked";
  readonly client: number;
  readonly request:
    | Request
    | Change
    | TransactWrite<TransactAction | ChangeAction>
    | InteractiveTransaction;
  readonly attempt: number;
  readonly retryOf: RequestId | undefined;
  readonly phase: Operation["phase"];
  readonly tenant?: string;
  /** For a later page of a query or scan, the ID of the first attempt at the first page. */
  readonly pageOf?: RequestId;
  readonly readsBack?: RequestId;
  /** Set for the read of a read-modify-write. */
  readonly startsWrite?: true;
  /** Set for a put that adds to a set or removes from it. */
  readonly changesSet?: true;
}

/** An interactive transaction as it appears in the history. Its steps are recorded later. */
interface InteractiveTransaction {
  readonly kind: "transaction";
  readonly request: RequestId;
  readonly key: "";
  readonly consistency?: Consistency;
  readonly sort?: never;
  readonly table?: never;
}

/** Recorded when the transaction's commit is sent. */
export interface TransactionSteps {
  readonly kind: "transaction-steps";
  readonly request: RequestId;
  readonly parts: readonly PartOperation[];
}

/**
 * Recorded when an attempt gets a response or times out. Most fields mean the same as in
 * `Operation` (`history.ts`).
 */
export interface Completed {
  readonly kind: "completed";
  readonly request: RequestId;
  readonly outcome: Outcome;
  readonly result: Value | undefined;
  /** For a `Change` that succeeded or failed its condition, the previous item, if any. */
  readonly found?: Value;
  /** Undefined if the system has no log positions. */
  readonly version: number | undefined;
  /** Undefined if the system does not count capacity units. */
  readonly units: number | undefined;
  readonly indexUnits?: number;
  readonly localIndexUnits?: number;
  readonly otherRegionUnits?: number;
  readonly replayed?: true;
  readonly error: Operation["error"];
  readonly siblings?: readonly Value[];
  readonly page?: Page;
  readonly parts?: readonly PartDone[];
  readonly reasons?: readonly string[];
  readonly throttle?: Throttle;
}

/** A batch succeeded without this request. It is not part of `Completed`, which fingerprints cover. */
export interface Unprocessed {
  readonly kind: "left-unprocessed";
  readonly request: RequestId;
}

export const isUnprocessed = (fact: { readonly kind: string }): fact is Unprocessed =>
  fact.kind === "left-unprocessed";

/** Recorded when a client gives up requests only because its retry quota is empty. */
export interface RetryDenied {
  readonly kind: "retry-denied";
  readonly requests: number;
}

/** Recorded when a client starts to send its requests to another Region. */
export interface RegionSwitched {
  readonly kind: "region-switched";
  readonly region: string;
}

/** Recorded by a system when it completes a transaction that no client is waiting for. */
export interface TransactionCharged {
  readonly kind: "transaction-charged";
  /** The request's idempotency token, or a name that ends in the request's ID. */
  readonly token: string;
  readonly units: number;
  readonly indexUnits?: number;
  readonly localIndexUnits?: number;
  readonly otherRegionUnits?: number;
}

/** Recorded by a system when TTL deletes an item. There is no client request or response. */
export interface ItemExpired {
  readonly kind: "item-expired";
  readonly request: RequestId;
  readonly table: string;
  /** The item's full primary key. */
  readonly key: string;
  /** Capacity units consumed by the delete. Absent if they are not counted. */
  readonly units?: number;
  /** For a global table, the units consumed in the other Regions. */
  readonly otherRegionUnits?: number;
}
