/** The state of a transaction coordinator. It is only in memory; durable state is in the ledger. */

import type { Address, Effects } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import type { SlotPool } from "../../../parts/collections/slot-pool.ts";
import type { PartDone, Rejected, RequestId } from "../../../parts/requests/operation.ts";
import type { Bug } from "../bugs.ts";
import type { Charge } from "../charge.ts";
import type { Config } from "../config.ts";
import type { CancellationReason } from "../errors.ts";
import type { AnyRequest, TransactDocuments } from "../messages/internal-requests.ts";
import type { Timestamp, TransactionId } from "../messages/transactions.ts";
import type { DynamoMessage } from "../messages.ts";
import type { RecentWrites } from "../request-path/duplicate-writes.ts";
import type { LedgerEntry } from "./ledger.ts";

export interface CoordinatorSetup {
  readonly config: Config;
  /** The coordinator's number, starting at 1. It makes the coordinator's timestamps unique. */
  readonly number: number;
  /** The coordinator's Region, if there are global tables. */
  readonly region?: string;
  /** The router on the same machine, which is used to reach the leaders of items. */
  readonly own: Address;
  /**
   * Request routers in the same zone (`near`) and in other zones (`far`), which are used to reach
   * the ledger.
   */
  readonly near: readonly Address[];
  readonly far: readonly Address[];
}

/** The router that is waiting for a response, and its request ID. */
export interface TransactionClient {
  readonly router: Address;
  readonly request: RequestId;
}

/**
 * Details of why a document change failed, in addition to the reason code. `found` is the existing
 * item.
 */
export type FailureDetail = Pick<Rejected, "found" | "message">;

/** The result for one item of a transaction. */
export type PartResult = Charge &
  (
    | ({
        readonly kind: "done";
        /** The item's size, if it was read. */
        readonly bytes: number;
      } & PartDone)
    | ({ readonly kind: "refused"; readonly reason: CancellationReason } & FailureDetail)
  );

export interface WriteTransactionState {
  readonly id: TransactionId;
  /** Undefined if no client is waiting or the response has been sent. */
  client: TransactionClient | undefined;
  /**
   * "creating" writes a new ledger entry, and "looking" reads the entry of a transaction that is
   * being recovered. In both stages, no requests have been sent to items yet.
   */
  stage: "creating" | "looking" | "preparing" | "deciding" | "ending" | "completing";
  /** Undefined if only the transaction's ID is known so far. */
  entry: LedgerEntry | undefined;
  /** The last known text of the ledger entry, or undefined if there is no entry. */
  text: string | undefined;
  /** The result for each item, or undefined until the item responds. */
  answers: (PartResult | undefined)[];
  /** An item that was found still prepared by this transaction. */
  readonly found?: { readonly table: string; readonly key: string };
  /** Requests with the same token that arrived while the ledger entry was still unknown. */
  repeats?: (readonly [router: Address, request: TransactDocuments])[];
}

/** A read transaction in progress (ATC '23, §3.4). */
export interface ReadTransactionState {
  readonly client: TransactionClient;
  readonly items: readonly { readonly table: string; readonly key: string }[];
  readonly startedAt: LocalTime;
  /** The current round, starting at 1. */
  round: number;
  /** The result for each item in the current round, or undefined until the item responds. */
  answers: (PartResult | undefined)[];
  /** The results of the previous round, if any. */
  before: readonly (PartResult | undefined)[] | undefined;
}

/**
 * The purpose of a coordinator's request, which determines how its response is handled. "part" is
 * for one item of a write transaction, "read" is for one item of a read transaction, and "at-once"
 * is for a one-round transaction.
 */
export type RequestPurpose =
  | { readonly kind: "ledger"; readonly id: TransactionId }
  | { readonly kind: "part"; readonly id: TransactionId; readonly index: number }
  | { readonly kind: "read"; readonly reading: RequestId; readonly index: number }
  | {
      readonly kind: "at-once";
      readonly client: TransactionClient;
      readonly request: TransactDocuments;
    }
  /** Nothing waits for the response. */
  | { readonly kind: "stray" };

/** A request from the coordinator that has no final response yet. */
export interface CoordinatorRequest {
  readonly about: RequestPurpose;
  readonly request: AnyRequest;
  sent: LocalTime;
  /** True if the request could not be served and will be retried soon. */
  isRetryDue: boolean;
  /** True if the request has not been sent yet. */
  readonly isDeferred?: true;
}

export interface CoordinatorState {
  readonly self: Address;
  readonly setup: CoordinatorSetup;
  /** Counter for request IDs. */
  count: number;
  /** The round-robin counter for choosing a router. */
  roundRobin: number;
  /** The last timestamp that the coordinator issued. */
  stamp: Timestamp;
  /** Write transactions in progress. */
  running: Map<TransactionId, WriteTransactionState>;
  /** Read transactions in progress. */
  readTransactions: Map<RequestId, ReadTransactionState>;
  /** The coordinator's own requests that have no final response yet. */
  pendingRequests: Map<RequestId, CoordinatorRequest>;
  /** True while the retry timer is set. */
  sweeping: boolean;
  recentWrites?: RecentWrites;
  /** The large write transactions that wait for `transactionItemDelay`, with their routers. */
  delayed?: SlotPool<readonly [Address, TransactDocuments]>;
}

export type CoordinatorEffects = Effects<DynamoMessage, never>;

export const buggy = ({ setup }: Pick<CoordinatorState, "setup">, bug: Bug): boolean =>
  setup.config.bugs.includes(bug);
