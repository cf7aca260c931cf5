/** Computes the capacity that a write consumes (developer guide, read and write operations). */

import {
  conditionCheckUnits,
  expiryUnits,
  failedConditionWriteUnits,
  transactWriteUnits,
  writeUnits,
} from "../../../parts/items/capacity-units.ts";
import type { Charge } from "../charge.ts";
import type { DynamoDbRejectionReason } from "../errors.ts";
import { countOtherBilledRegions } from "../global-tables/regions.ts";
import type { Image } from "../index-propagation/entries.ts";
import {
  computeGsiWriteUnits,
  computeLsiWriteUnits,
} from "../index-propagation/index-write-units.ts";
import { getActionBytes } from "../request-path/requests.ts";
import { computeSizeAfterChange } from "./document-writes.ts";
import { type AnyWrite, type CurrentItem, isSingleWrite } from "./outcome.ts";
import { buggy, type ReplicaState } from "./state.ts";

export function computeWriteCharge(
  state: ReplicaState,
  write: AnyWrite,
  currentItem: CurrentItem,
  newImage: Image,
): Charge {
  const { table } = state.setup.derived ?? {};
  const tableUnits = buggy(state, "write-units-rounded-down")
    ? computeRoundedDownUnits(write, currentItem.bytes, newImage.bytes)
    : computeTableWriteUnits(write, currentItem, newImage.bytes);
  if (table === undefined) return { units: tableUnits };
  const lsiUnits = computeLsiWriteUnits(table, write, currentItem, newImage);
  const indexUnits = computeGsiWriteUnits(state, write, currentItem, newImage);
  const units = tableUnits + lsiUnits;
  // The units charged in each other Region. This is an upper bound, because only the last of
  // several rapid changes may be replicated.
  const replicatedUnits = isSingleWrite(write)
    ? tableUnits
    : computeReplicatedCommitUnits(write, currentItem, newImage);
  // Deleting a missing item produces no stream record, so nothing is replicated.
  const isMissing = currentItem.value === undefined && newImage.value === undefined;
  const remoteUnits =
    replicatedUnits === 0 || isMissing
      ? 0
      : countOtherBilledRegions(table) * (replicatedUnits + lsiUnits + (indexUnits ?? 0));
  return {
    units,
    ...(indexUnits === undefined ? {} : { indexUnits }),
    ...(lsiUnits === 0 ? {} : { localIndexUnits: lsiUnits }),
    ...(remoteUnits === 0 ? {} : { otherRegionUnits: remoteUnits }),
  };
}

/** A transaction's writes are replicated to other Regions, and charged there, as single writes. */
function computeReplicatedCommitUnits(
  write: AnyWrite,
  currentItem: CurrentItem,
  newImage: Image,
): number {
  const isWritten = write.kind === "commit-part" && write.part.action.kind !== "condition-check";
  return isWritten ? writeUnits(currentItem.bytes, newImage.bytes) : 0;
}

/** Injected bug: subtracts the largest partial kilobyte, 1,023 bytes, to round sizes down. */
const computeRoundedDownUnits = (write: AnyWrite, oldBytes: number, newBytes: number): number =>
  computeTableWriteUnits(write, { bytes: oldBytes - 1_023 }, newBytes - 1_023);

/**
 * Returns the WCU on the table itself. A transaction's action is charged double when it is
 * prepared, and its commit or cancellation is free.
 */
export function computeTableWriteUnits(
  write: AnyWrite,
  currentItem: Pick<CurrentItem, "bytes"> & Partial<CurrentItem>,
  newBytes: number,
): number {
  const { bytes: oldBytes } = currentItem;
  switch (write.kind) {
    case "prepare-part": {
      const { action } = write.part;
      if (action.kind === "condition-check") return conditionCheckUnits(oldBytes);
      if (action.kind === "change-document") {
        return transactWriteUnits(oldBytes, computeSizeAfterChange(action, currentItem.value));
      }
      return transactWriteUnits(oldBytes, getActionBytes(action));
    }
    case "commit-part":
    case "cancel-part":
      return 0;
    case "index-write":
      if (write.isBackfill) return 0;
      return write.expired === undefined ? writeUnits(oldBytes, newBytes) : expiryUnits;
    default:
      return writeUnits(oldBytes, newBytes);
  }
}

/**
 * Returns the WCU that a rejected write consumes, or undefined if it is free. A failed condition is
 * charged. So is a canceled transaction, with each action charged as if it had run. AWS does not
 * document whether a single write that conflicts with a transaction is charged; in this model it is
 * not.
 */
export function computeRejectedWriteUnits(
  write: AnyWrite,
  currentItem: CurrentItem,
  reason: DynamoDbRejectionReason,
): number | undefined {
  if (write.kind === "prepare-part") {
    return reason === "unsupported" ? undefined : computeTableWriteUnits(write, currentItem, 0);
  }
  if (reason !== "condition-failed") return undefined;
  switch (write.kind) {
    case "put":
    case "update":
      return failedConditionWriteUnits(write.kind, currentItem.bytes, write.bytes);
    case "delete":
      return failedConditionWriteUnits(write.kind, currentItem.bytes, 0);
    case "change-document": {
      const { kind } = write.change.write;
      const chargedAs = kind === "put" ? "put" : "update";
      return failedConditionWriteUnits(chargedAs, currentItem.bytes, write.bytes);
    }
    default:
      return undefined;
  }
}
