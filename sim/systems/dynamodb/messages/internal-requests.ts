/**
 * Document changes and DynamoDB's internal requests. They follow the same path as client requests,
 * through a request router and admission control to a partition's leader, and get the same kinds of
 * response.
 */

import type { LocalTime } from "../../../kernel/time.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type { Value } from "../../../parts/requests/condition.ts";
import type {
  Attributes,
  Change,
  ChangeAction,
  PageRequest,
  PlainRequest,
  TransactAction,
  TransactGet,
  TransactWrite,
} from "../../../parts/requests/operation.ts";
import type { DocumentChange } from "../documents/change.ts";
import type { Version } from "../global-tables/versions.ts";
import type { ItemExtras } from "./records.ts";
import type { InternalRequestBase, TransactionPart } from "./transactions.ts";

/** Log propagator to an index partition: write or remove the entry at `key`. */
export interface IndexWrite extends InternalRequestBase {
  readonly kind: "index-write";
  /** Undefined removes the entry. */
  readonly value: Value | undefined;
  /** Size of the entry, or 0 for a removal. */
  readonly bytes: number;
  /**
   * Log position of the table write that produced the entry. An entry is never replaced by one with
   * an older source.
   */
  readonly source: Lsn;
  /** Set for a TTL deletion, which consumes no capacity. */
  readonly expired?: true;
  /** Set for an entry of a backfill, which consumes no capacity either. */
  readonly isBackfill?: true;
  readonly extras: ItemExtras;
  /**
   * The last time at which the sender knew that no later change had been sent. Undefined if its
   * clock is behind the index's.
   */
  readonly validAt?: LocalTime | undefined;
}

/** Replicator to another Region's table: write or delete the item with this version. */
export interface Replicate extends InternalRequestBase {
  readonly kind: "replicate";
  /** Undefined if the item was deleted. */
  readonly value: Value | undefined;
  readonly bytes: number;
  readonly version: Version;
  readonly attributes: Attributes | undefined;
}

/**
 * A write that the leader evaluates against the current item (API reference: PutItem, UpdateItem,
 * DeleteItem).
 */
export interface ChangeDocument extends Change {
  readonly table: string;
  readonly change: DocumentChange;
}

/** A write transaction whose actions may include document changes. */
export type TransactDocuments = TransactWrite<TransactAction | ChangeAction>;
export type AnyTransaction = TransactDocuments | TransactGet;

export type InternalRequest = IndexWrite | Replicate | TransactionPart;

/** The request to one partition for a page of results that other partitions may have started. */
export type PagePart = PageRequest & {
  /** Bytes that earlier partitions have read for this page. Defaults to 0. */
  readonly gathered?: number;
};

/** Any request that routers send to a single partition, or to several in sequence. */
export type AnyRequest = PlainRequest | ChangeDocument | InternalRequest;
