import type { Duration } from "../../kernel/time.ts";
import type { Consistency } from "../operation.ts";
import type { KeyChoice } from "./keys.ts";

export interface TransactionChoice {
  /** Items of one transaction. */
  readonly items: number;
  /** So many of them are drawn as those of single requests are, the rest from `others`. Default: all. */
  readonly hot?: number;
  readonly others?: KeyChoice;
  /**
   * "put": the same number in every item. "update": 1 more in each; one that is asked request by request reads
   * them all, and adds 1 to the first, if that is there. "move": an amount from the first
   * account to the second, `items` being the accounts that a read transaction looks at. The kind
   * "move" does the same by single requests. "upsert": asked request by request, 1 more in each, and those that
   * are not there are inserted.
   */
  readonly writes?: "put" | "update" | "upsert" | Moves;
  /** Of the kind "transaction", which names it. Absent: the system's usual. */
  readonly isolation?: Consistency;
  /** Whether such a transaction locks what it reads, as SELECT ... FOR UPDATE does. Default: no. */
  readonly locks?: true;
  /** Whether such a transaction reads its items again after its writes. Default: no. */
  readonly rereads?: true;
  /**
   * With "update" or "upsert": each such transaction draws which of its items it writes, possibly none, and
   * interleaves those writes with its reads. Default: no.
   */
  readonly randomSteps?: true;
  /**
   * Errors of a write that such a transaction takes no notice of: it goes on, and commits what it has. Default:
   * none.
   */
  readonly goesOnAfter?: readonly string[];
  /** How long such a transaction thinks before each request. Default: not at all. */
  readonly think?: readonly [shortest: Duration, longest: Duration];
  /** Whether attempts of one request share a token. Default true. */
  readonly token?: boolean;
}

/** Accounts "account-0", "account-1" ..., which the clients open before anything else. */
export interface Moves {
  readonly accounts: number;
  /** What each begins with. */
  readonly opening: number;
  readonly amount: number;
  /** Whether there must be enough, and somebody to receive it, by conditions. Default true. */
  readonly checked?: boolean;
}
