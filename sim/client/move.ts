import type { ItemKey } from "../parts/requests/item-key.ts";
import type { Consistency } from "../parts/requests/operation.ts";

/** The progress of a money transfer that is made with single-item requests. */
export interface Move {
  readonly from: ItemKey;
  readonly to: ItemKey;
  readonly amount: number;
  /**
   * True if the transfer uses conditional writes and records its ID in each account, so that a
   * retry is not applied twice.
   */
  readonly checked: boolean;
  /** Size of an account item. */
  readonly bytes: number;
  /** The level of its reads. Defaults to "strong". */
  readonly readConsistency?: Consistency;
  /** The half of the transfer that is in progress. */
  readonly side: "debit" | "credit";
  /** The transfer's ID. Undefined until its first request has an ID. */
  readonly mark: string | undefined;
}
