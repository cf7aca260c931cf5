/**
 * Applies prepare, commit and cancel to an item (Listings 3 and 4 of Idziorek et al., USENIX ATC
 * '23). Preparing a missing item creates a placeholder, which has no value and is invisible to
 * other requests.
 *
 * All three are idempotent (§3.5). A duplicate prepare finds its own transaction and succeeds. A
 * duplicate or late commit or cancel finds no matching prepare and changes nothing.
 *
 * A part is one transaction's action on one item. An item's `extras` hold its metadata: its
 * prepared parts, its last write timestamp (`stamp`), and the log position of the write that set
 * its value (`made`).
 */

import { assertNever } from "../../../../kernel/assert.ts";
import { itemSizeLimit } from "../../../../parts/items/item-size.ts";
import { satisfies } from "../../../../parts/requests/condition.ts";
import type {
  PreparedPart,
  Timestamp,
  TransactionId,
  WritePart,
} from "../../messages/transactions.ts";
import { evaluateDocumentChange } from "../document-writes.ts";
import type { CurrentItem, Outcome, WriteOutcome } from "../outcome.ts";
import { listPreparedParts, withPreparedParts } from "./prepared-parts.ts";
import {
  isOvertaken,
  mayAcceptOlderTransaction,
  mayWaitTogether,
  updateLookedAt,
} from "./relaxations.ts";
import {
  getLastWriteTimestamp,
  getValueLsn,
  type TimestampContext,
  withTimestamp,
} from "./write-timestamps.ts";

export function evaluateTransactionPart(
  write: WritePart,
  currentItem: CurrentItem,
  timestampContext: TimestampContext,
): Outcome {
  switch (write.kind) {
    case "prepare-part":
      return evaluatePrepare(write.part, currentItem, timestampContext);
    case "commit-part":
      return evaluateCommit(write.part, currentItem, timestampContext);
    case "cancel-part":
      if (!listPreparedParts(currentItem.extras).some(({ id }) => id === write.id))
        return { kind: "nothing" };
      return evaluateCancel(currentItem, write.id, timestampContext);
    default:
      return assertNever(write);
  }
}

const reject = (reason: Extract<Outcome, { kind: "refused" }>["reason"]): Outcome => ({
  kind: "refused",
  reason,
});

/** Listing 3. Records the transaction on the item and leaves the value unchanged. */
function evaluatePrepare(
  part: PreparedPart,
  currentItem: CurrentItem,
  timestampContext: TimestampContext,
): Outcome {
  const { action, id, stamp } = part;
  const { value, extras } = currentItem;
  const preparedParts = listPreparedParts(extras);
  if (preparedParts.some((other) => other.id === id)) return { kind: "nothing" };
  if (!mayWaitTogether([...preparedParts, part], timestampContext))
    return reject("transaction-conflict");
  const isLate = stamp <= getLastWriteTimestamp(currentItem, timestampContext);
  if (isLate && !mayPrepareLate(currentItem, part, timestampContext))
    return reject("transaction-conflict");
  if (timestampContext.readTimestamp !== undefined && stamp <= timestampContext.readTimestamp) {
    return reject("transaction-conflict");
  }
  const outcome =
    action.kind === "change-document"
      ? evaluateDocumentChange(action.change, currentItem)
      : undefined;
  if (outcome?.kind === "refused") return outcome;
  const { condition } = action;
  if (condition !== undefined && !satisfies(condition, value)) return reject("condition-failed");
  const isTooLarge = "bytes" in action && action.bytes > itemSizeLimit;
  if (isTooLarge || (action.kind === "update" && typeof value === "string")) {
    return reject("unsupported");
  }
  return keepValue(currentItem, [...preparedParts, part]);
}

/**
 * True if a transaction older than the item's last write (or the partition's last delete) may still
 * prepare the item, through a relaxation of the timestamp rule or an injected bug.
 */
const mayPrepareLate = (
  currentItem: CurrentItem,
  part: PreparedPart,
  timestampContext: TimestampContext,
): boolean =>
  mayAcceptOlderTransaction(currentItem, part, timestampContext) ||
  timestampContext.config.bugs.includes(
    currentItem.value === undefined ? "delete-stamp-not-checked" : "stamp-not-checked",
  );

/** Listing 4. Items that only had a condition check also get the transaction's timestamp. */
function evaluateCommit(
  part: PreparedPart,
  currentItem: CurrentItem,
  timestampContext: TimestampContext,
): Outcome {
  const { extras } = currentItem;
  const { bugs } = timestampContext.config;
  const isPrepared = listPreparedParts(extras).some(({ id }) => id === part.id);
  if (!isPrepared && !bugs.includes("commit-without-prepare")) {
    // The old value of a changed document is no longer known, so its version is not reported
    // either.
    const isLastWriter = extras?.stamp === part.stamp && part.action.kind !== "change-document";
    return { kind: "nothing", version: isLastWriter ? getValueLsn(currentItem) : 0 };
  }
  const remainingParts = listPreparedParts(extras).filter(({ id }) => id !== part.id);
  if (isPrepared && isOvertaken(currentItem, part, timestampContext)) {
    // A later write has superseded this one, so the commit creates no version.
    return { ...keepValue(currentItem, remainingParts), version: 0 };
  }
  const written = withLookedAt(applyAction(part, currentItem), part, currentItem, timestampContext);
  return withRemainingPrepares(written, remainingParts);
}

/**
 * Updates the item's `lookedAt`, the timestamp of the last write that depended on its value. It is
 * kept only if older transactions can be accepted out of order.
 */
function withLookedAt(
  outcome: WriteOutcome,
  { action, stamp }: PreparedPart,
  { extras }: CurrentItem,
  { config }: TimestampContext,
): WriteOutcome {
  if (outcome.extras === undefined) return outcome;
  return {
    ...outcome,
    extras: { ...outcome.extras, ...updateLookedAt(action, stamp, extras, config) },
  };
}

/**
 * Adds the other prepared transactions back to the written item. A deleted item needs a placeholder
 * for them.
 */
function withRemainingPrepares(
  outcome: WriteOutcome,
  remainingParts: readonly PreparedPart[],
): Outcome {
  if (remainingParts.length === 0) return outcome;
  const { deleteStamp } = outcome;
  const stamp = deleteStamp === undefined ? {} : { stamp: deleteStamp };
  return { ...outcome, extras: { ...withPreparedParts(outcome.extras, remainingParts), ...stamp } };
}

function applyAction({ action, stamp }: PreparedPart, currentItem: CurrentItem): WriteOutcome {
  const { value, extras } = currentItem;
  switch (action.kind) {
    case "put": {
      const { attributes } = action;
      const attributeExtras = attributes === undefined ? undefined : { attributes };
      const newExtras = withTimestamp(attributeExtras, stamp);
      return { kind: "write", value: action.value, bytes: action.bytes, extras: newExtras };
    }
    case "update": {
      const sum = Number(value ?? 0) + action.add;
      const { sets } = action;
      const updated = sets && { ...extras, attributes: { ...extras?.attributes, ...sets } };
      return {
        kind: "write",
        value: sum,
        bytes: action.bytes,
        extras: withTimestamp(updated ?? extras, stamp),
      };
    }
    case "delete":
      return deleteItem(stamp);
    case "condition-check":
      return applyConditionCheck(currentItem, stamp);
    case "change-document": {
      const outcome = evaluateDocumentChange(action.change, currentItem);
      // The change was validated during the prepare, so only a condition check has nothing to
      // write.
      if (outcome.kind !== "write") return applyConditionCheck(currentItem, stamp);
      if (outcome.value === undefined) return deleteItem(stamp);
      return { ...outcome, extras: withTimestamp(undefined, stamp) };
    }
    default:
      return assertNever(action);
  }
}

function applyConditionCheck(currentItem: CurrentItem, stamp: Timestamp): WriteOutcome {
  const { value, bytes, extras } = currentItem;
  if (value === undefined) return deleteItem(stamp);
  const newExtras = { ...withTimestamp(extras, stamp), made: getValueLsn(currentItem) };
  return { kind: "write", value, bytes, extras: newExtras };
}

/** Deletes the item without a tombstone. The partition records the timestamp instead. */
const deleteItem = (deleteStamp: Timestamp): WriteOutcome => ({
  kind: "write",
  value: undefined,
  bytes: 0,
  extras: undefined,
  deleteStamp,
});

/** Restores the item to its state before the prepare. A placeholder is removed. */
function evaluateCancel(
  currentItem: CurrentItem,
  id: TransactionId,
  { config: { bugs } }: TimestampContext,
): Outcome {
  const keepsPlaceholder =
    currentItem.value === undefined && bugs.includes("placeholder-outlives-cancel");
  if (keepsPlaceholder) return { kind: "nothing" };
  const remainingParts = listPreparedParts(currentItem.extras).filter((part) => part.id !== id);
  return keepValue(currentItem, remainingParts);
}

/** Keeps the item's value and changes only its list of prepared transactions. */
function keepValue(
  currentItem: CurrentItem,
  remainingParts: readonly PreparedPart[],
): WriteOutcome {
  const { value, bytes, extras } = currentItem;
  if (value === undefined && remainingParts.length === 0) {
    return { kind: "write", value, bytes: 0, extras: undefined };
  }
  const valuePosition = value === undefined ? {} : { made: getValueLsn(currentItem) };
  return {
    kind: "write",
    value,
    bytes,
    extras: { ...withPreparedParts(extras, remainingParts), ...valuePosition },
  };
}
