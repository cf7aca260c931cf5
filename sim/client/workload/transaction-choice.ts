import type { Duration } from "../../kernel/time.ts";
import type { Consistency } from "../../parts/requests/operation.ts";
import type { KeyChoice } from "./keys.ts";

/** Describes the transactions of a workload. */
export interface TransactionChoice {
  /** Number of items per transaction. */
  readonly items: number;
  /**
   * This many items are drawn from the workload's own keys, and the rest from `others`. Defaults to
   * all.
   */
  readonly hot?: number;
  /** The keys from which the items beyond `hot` are drawn. */
  readonly others?: KeyChoice;
  /**
   * What a transaction writes.
   *
   * "put" writes the same value to every item.
   * "update" adds 1 to each item. An interactive transaction instead reads all items and adds 1 to
   * the first, if it exists.
   * "upsert" (interactive only) adds 1 to each item and inserts missing ones.
   * A `TransferOptions` value transfers money between two accounts, and `items` is then the number of
   * accounts that a read transaction reads. The "move" request type does the same with single-item
   * requests.
   */
  readonly writes?: "put" | "update" | "upsert" | TransferOptions;
  /** Isolation level of interactive transactions. Defaults to the system's default. */
  readonly isolation?: Consistency;
  /**
   * Interactive transactions lock the items that they read, like SELECT ... FOR UPDATE. Off by
   * default.
   */
  readonly locks?: true;
  /** Interactive transactions read their items again after writing. Off by default. */
  readonly rereads?: true;
  /**
   * With "update" or "upsert", each interactive transaction writes a random subset of its items,
   * possibly none, and interleaves those writes with its reads. Off by default.
   */
  readonly randomSteps?: true;
  /**
   * Write errors that an interactive transaction ignores, committing its remaining writes. Defaults
   * to none.
   */
  readonly goesOnAfter?: readonly string[];
  /** Think time before each request of an interactive transaction. Defaults to none. */
  readonly think?: readonly [shortest: Duration, longest: Duration];
  /** Whether all attempts of a request share an idempotency token. Default true. */
  readonly token?: boolean;
}

/**
 * Money transfers between the accounts "account-0", "account-1" and so on, which the clients create
 * first.
 */
export interface TransferOptions {
  readonly accounts: number;
  /** The opening balance of each account. */
  readonly opening: number;
  readonly amount: number;
  /** Whether conditions require a sufficient balance and an existing recipient. Default true. */
  readonly checked?: boolean;
}
