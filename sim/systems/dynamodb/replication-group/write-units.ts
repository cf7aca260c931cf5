/**
 * Computes the capacity units that a write consumes (developer guide, read and write operations).
 */

import {
  conditionCheckUnits,
  expiryUnits,
  failedConditionWriteUnits,
  transactWriteUnits,
  writeUnits,
} from "../../../parts/capacity-units.ts";
import type { Charge } from "../charge.ts";
import type { DynamoDbRejectionReason } from "../errors.ts";
import { countOtherBilledRegions } from "../global-tables/regions.ts";
import type { Image } from "../index-propagation/entries.ts";
import {
  computeGsiWriteUnits,
  computeLsiWriteUnits,
} from "../index-propagation/index-write-units.ts";
import { computeSizeAfterChange } from "./document-writes.ts";
import { type AnyWrite, type CurrentItem, isSingleWrite } from "./outcome.ts";
import { buggy, type ReplicaState } from "./state.ts";

/** Returns the charge for a write, given the item before and after it. */
export function computeWriteCharge(
  state: ReplicaState,
  write: AnyWrite,
  found: CurrentItem,
  newImage: Image,
): Charge {
  const { table } = state.setup.derived ?? {};
  const tableUnits = buggy(state, "write-units-rounded-down")
    ? computeTableWriteUnits(
        write,
        { bytes: found.bytes - maxPartialKilobyte },
        newImage.bytes - maxPartialKilobyte,
      )
    : computeTableWriteUnits(write, found, newImage.bytes);
  if (table === undefined) return { units: tableUnits };
  const local = computeLsiWriteUnits(table, write, found, newImage);
  const indexUnits = computeGsiWriteUnits(state, write, found, newImage);
  const units = tableUnits + local;
  // This is an upper bound, because only the last of several rapid changes may be replicated.
  const replicated = isSingleWrite(write)
    ? tableUnits
    : computeReplicatedCommitUnits(write, found, newImage);
  const remoteUnits =
    replicated === 0
      ? 0
      : countOtherBilledRegions(table) * (replicated + local + (indexUnits ?? 0));
  return {
    units,
    ...(indexUnits === undefined ? {} : { indexUnits }),
    ...(local === 0 ? {} : { localIndexUnits: local }),
    ...(remoteUnits === 0 ? {} : { otherRegionUnits: remoteUnits }),
  };
}

/** A transaction's writes are replicated to other Regions, and charged there, as single writes. */
function computeReplicatedCommitUnits(
  write: AnyWrite,
  found: CurrentItem,
  newImage: Image,
): number {
  const isWritten = write.kind === "commit-part" && write.part.action.kind !== "condition-check";
  return isWritten ? writeUnits(found.bytes, newImage.bytes) : 0;
}

/** The largest partial kilobyte, in bytes. The injected bug subtracts it to round sizes down. */
const maxPartialKilobyte = 1_023;

/**
 * Returns the WCU on the table itself. A transaction's action is charged double when it is
 * prepared, and its commit or cancellation is free.
 */
export function computeTableWriteUnits(
  write: AnyWrite,
  found: Pick<CurrentItem, "bytes"> & Partial<CurrentItem>,
  after: number,
): number {
  const { bytes: before } = found;
  switch (write.kind) {
    case "prepare-part": {
      const { action } = write.part;
      if (action.kind === "condition-check") return conditionCheckUnits(before);
      if (action.kind === "change-document") {
        return transactWriteUnits(before, computeSizeAfterChange(action, found.value));
      }
      return transactWriteUnits(before, "bytes" in action ? action.bytes : 0);
    }
    case "commit-part":
    case "cancel-part":
      return 0;
    case "index-write":
      return write.expired === undefined ? writeUnits(before, after) : expiryUnits;
    default:
      return writeUnits(before, after);
  }
}

/**
 * A failed condition is charged. So is a canceled transaction, with each action charged as if it
 * had run. AWS does not document whether a single write that conflicts with a transaction is
 * charged; in this model it is not.
 */
export function computeRejectedWriteUnits(
  write: AnyWrite,
  found: CurrentItem,
  reason: DynamoDbRejectionReason,
): number | undefined {
  if (write.kind === "prepare-part") {
    return reason === "unsupported" ? undefined : computeTableWriteUnits(write, found, 0);
  }
  if (reason !== "condition-failed") return undefined;
  switch (write.kind) {
    case "put":
    case "update":
      return failedConditionWriteUnits(write.kind, found.bytes, write.bytes);
    case "delete":
      return failedConditionWriteUnits(write.kind, found.bytes, 0);
    case "change-document": {
      const { kind } = write.change.write;
      return failedConditionWriteUnits(kind === "put" ? "put" : "update", found.bytes, write.bytes);
    }
    default:
      return undefined;
  }
}
