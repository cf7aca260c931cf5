/**
 * Evaluates a write against the current item. The leader does this before it logs anything. A
 * "part" is one action of a transaction. An item's `extras` hold its metadata: `transaction` is the
 * transaction that has prepared the item, and `further` lists any additional ones.
 */

import { parseItemKey } from "../../../parts/items/primary-key.ts";
import { satisfies } from "../../../parts/requests/condition.ts";
import type { Attributes, Update } from "../../../parts/requests/operation.ts";
import { resolveReplicatedWrite } from "../global-tables/last-writer-wins.ts";
import type { InternalRequest, Replicate } from "../messages/internal-requests.ts";
import type { ItemExtras } from "../messages/records.ts";
import { exceedsItemSizeLimit } from "../request-path/validation.ts";
import { evaluateDocumentChange } from "./document-writes.ts";
import type { AnyWrite, CurrentItem, Outcome, SingleWrite } from "./outcome.ts";
import { reorderAroundPrepared, updateLookedAt } from "./transactions/relaxations.ts";
import { evaluateTransactionPart } from "./transactions/transaction-parts.ts";
import {
  computeNextTimestamp,
  type TimestampContext,
  withTimestamp,
} from "./transactions/write-timestamps.ts";

const conditionFailed: Outcome = { kind: "refused", reason: "condition-failed" };
const tooLarge: Outcome = { kind: "refused", reason: "item-too-large" };
const noEffect: Outcome = { kind: "nothing" };

/**
 * Returns the write's outcome: a new item, a rejection or no effect.
 *
 * @param context undefined if the table does not support transactions
 */
export function evaluateWrite(
  write: AnyWrite,
  currentItem: CurrentItem,
  context: TimestampContext | undefined,
): Outcome {
  switch (write.kind) {
    case "index-write":
      return evaluateIndexWrite(write, currentItem);
    case "replicate":
      return context === undefined
        ? resolveReplicatedWrite(write, currentItem)
        : evaluateTimestampedReplication(write, currentItem, context);
    case "prepare-part":
    case "commit-part":
    case "cancel-part":
      if (context === undefined) return { kind: "refused", reason: "unsupported" };
      return evaluateTransactionPart(write, currentItem, context);
    default:
      return context === undefined
        ? evaluateSingleWrite(write, currentItem)
        : evaluateTimestampedWrite(write, currentItem, context);
  }
}

/**
 * Evaluates a single write on a table with transactions. If a transaction has prepared the item,
 * the write is rejected (ATC '23, §3.3), unless an optimization can order it before or after that
 * transaction.
 */
function evaluateTimestampedWrite(
  write: SingleWrite,
  currentItem: CurrentItem,
  context: TimestampContext,
): Outcome {
  const outcome = evaluateSingleWrite(write, currentItem);
  const prepared = currentItem.extras?.transaction;
  if (prepared !== undefined) {
    const reordered =
      outcome.kind === "write" && currentItem.extras?.further === undefined
        ? reorderAroundPrepared(write, outcome, currentItem, prepared, context)
        : undefined;
    return reordered ?? { kind: "refused", reason: "transaction-conflict" };
  }
  if (outcome.kind !== "write") return outcome;
  const stamp = computeNextTimestamp(currentItem, context);
  if (outcome.value === undefined) return { deleteStamp: stamp, ...outcome, extras: undefined };
  const readDependency = updateLookedAt(write, stamp, currentItem.extras, context.config);
  return { ...outcome, extras: { ...withTimestamp(outcome.extras, stamp), ...readDependency } };
}

/**
 * A write from another Region is rejected while a local transaction has the item prepared. The
 * replicator retries it.
 */
function evaluateTimestampedReplication(
  write: Replicate,
  currentItem: CurrentItem,
  context: TimestampContext,
): Outcome {
  const outcome = resolveReplicatedWrite(write, currentItem);
  if (outcome.kind !== "write") return outcome;
  if (currentItem.extras?.transaction !== undefined) {
    return { kind: "refused", reason: "transaction-conflict" };
  }
  const stamp = computeNextTimestamp(currentItem, context);
  if (outcome.value === undefined) return { deleteStamp: stamp, ...outcome };
  return { ...outcome, extras: withTimestamp(outcome.extras, stamp) };
}

/**
 * Evaluates a non-transactional write. An update of an item that is not a number fails as if it had
 * a condition requiring a number.
 */
function evaluateSingleWrite(write: SingleWrite, currentItem: CurrentItem): Outcome {
  if (write.kind === "change-document") return evaluateDocumentChange(write.change, currentItem);
  const { value: current, extras } = currentItem;
  if (write.condition !== undefined && !satisfies(write.condition, current)) return conditionFailed;
  if (write.requires !== undefined && !hasRequiredAttributes(write.requires, extras))
    return conditionFailed;
  switch (write.kind) {
    case "put": {
      const { value, bytes, attributes } = write;
      const attributeExtras = attributes === undefined ? undefined : { attributes };
      return { kind: "write", value, bytes, extras: attributeExtras };
    }
    case "delete":
      return { kind: "write", value: undefined, bytes: 0, extras: undefined };
    case "update":
      if (typeof current === "string") return conditionFailed;
      if (write.condition !== undefined && isTooLarge(write)) return tooLarge;
      return {
        kind: "write",
        value: (current ?? 0) + write.add,
        bytes: write.bytes,
        extras: write.sets === undefined ? extras : withSetAttributes(write.sets, extras),
      };
  }
}

const hasRequiredAttributes = (required: Attributes, extras: CurrentItem["extras"]): boolean =>
  Object.entries(required).every(([name, value]) => extras?.attributes?.[name] === value);

const withSetAttributes = (sets: Attributes, extras: CurrentItem["extras"]): ItemExtras => ({
  ...extras,
  attributes: { ...extras?.attributes, ...sets },
});

/**
 * True if the update exceeds the item size limit. Only conditional updates need this check, because
 * the router has already checked the size of the others.
 */
function isTooLarge(update: Update): boolean {
  const { table, key } = update;
  if (table === undefined) return exceedsItemSizeLimit(update, { key });
  const { partition, sort } = parseItemKey(key);
  return exceedsItemSizeLimit(update, { key: partition, sort });
}

/**
 * An index entry reflects the newest table write it has received, whatever the arrival order. A
 * removed entry keeps its source position, so that an older write cannot bring it back.
 */
function evaluateIndexWrite(
  { value, bytes, source, extras }: Extract<InternalRequest, { kind: "index-write" }>,
  currentItem: CurrentItem,
): Outcome {
  if (currentItem.extras?.source !== undefined && currentItem.extras.source >= source)
    return noEffect;
  return { kind: "write", value, bytes, extras: { source, ...extras } };
}
