/** Types for a write, the item that it finds, and its outcome. */

import type { Value } from "../../../parts/requests/condition.ts";
import type { Write } from "../../../parts/requests/operation.ts";
import type { DynamoDbRejectionReason } from "../errors.ts";
import type { AnyRequest, ChangeDocument, InternalRequest } from "../messages/internal-requests.ts";
import type { Item, ItemExtras } from "../messages/records.ts";
import type { ReadPart, SinglePartitionWrite, Timestamp } from "../messages/transactions.ts";

/** A client's single-item write. */
export type SingleWrite = Write | ChangeDocument;

/** A write from a client or from an internal DynamoDB component. */
export type AnyWrite = SingleWrite | Exclude<InternalRequest, ReadPart | SinglePartitionWrite>;

/** The current state of a key. `lsn` is 0 if the key has never been written. */
export type CurrentItem = Pick<Item, "value" | "bytes" | "lsn" | "extras">;

export type Outcome =
  | {
      readonly kind: "write";
      /** Undefined if no item remains after the write. */
      readonly value: Value | undefined;
      readonly bytes: number;
      readonly extras: ItemExtras | undefined;
      /**
       * If no item remains: the delete timestamp for the partition to record. Absent if
       * transactions are disabled.
       */
      readonly deleteStamp?: Timestamp;
      /** The version to report in the response. Defaults to the record's version. */
      readonly version?: number;
      /** Set if TTL is deleting the item. */
      readonly byService?: true;
    }
  /** The write has already taken effect. Nothing is logged, and the response is "done". */
  | { readonly kind: "nothing"; readonly version?: number }
  | {
      readonly kind: "refused";
      readonly reason: DynamoDbRejectionReason;
      /** The API's error message, if it has one. */
      readonly message?: string;
    };

export type WriteOutcome = Extract<Outcome, { kind: "write" }>;

export const isSingleWrite = (request: AnyRequest): request is SingleWrite =>
  request.kind === "put" ||
  request.kind === "update" ||
  request.kind === "delete" ||
  request.kind === "change-document";
