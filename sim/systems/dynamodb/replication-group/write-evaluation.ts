/** Evaluates a write against the current item. The leader does this before it logs anything. */

import type { Attributes, Update } from "../../../client/operation.ts";
import { satisfies } from "../../../parts/condition.ts";
import { parseItemKey } from "../../../parts/primary-key.ts";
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

/** @param stamping undefined if the table does not support transactions */
export function evaluateWrite(
  write: AnyWrite,
  found: CurrentItem,
  stamping: TimestampContext | undefined,
): Outcome {
  switch (write.kind) {
    case "index-write":
      return evaluateIndexWrite(write, found);
    case "replicate":
      return stamping === undefined
        ? resolveReplicatedWrite(write, found)
        : evaluateTimestampedReplication(write, found, stamping);
    case "prepare-part":
    case "commit-part":
    case "cancel-part":
      if (stamping === undefined) return { kind: "refused", reason: "unsupported" };
      return evaluateTransactionPart(write, found, stamping);
    default:
      return stamping === undefined
        ? evaluateSingleWrite(write, found)
        : evaluateTimestampedWrite(write, found, stamping);
  }
}

/**
 * Evaluates a single write on a table with transactions. The write is rejected if a transaction has
 * prepared the item (ATC '23, §3.3).
 */
function evaluateTimestampedWrite(
  write: SingleWrite,
  found: CurrentItem,
  stamping: TimestampContext,
): Outcome {
  const outcome = evaluateSingleWrite(write, found);
  const prepared = found.extras?.transaction;
  if (prepared !== undefined) {
    const passing =
      outcome.kind === "write" && found.extras?.further === undefined
        ? reorderAroundPrepared(write, outcome, found, prepared, stamping)
        : undefined;
    return passing ?? { kind: "refused", reason: "transaction-conflict" };
  }
  if (outcome.kind !== "write") return outcome;
  const stamp = computeNextTimestamp(found, stamping);
  if (outcome.value === undefined) return { deleteStamp: stamp, ...outcome, extras: undefined };
  const readDependency = updateLookedAt(write, stamp, found.extras, stamping.config);
  return { ...outcome, extras: { ...withTimestamp(outcome.extras, stamp), ...readDependency } };
}

/**
 * A write from another Region is rejected while a local transaction has the item prepared. The
 * replicator retries it.
 */
function evaluateTimestampedReplication(
  write: Replicate,
  found: CurrentItem,
  stamping: TimestampContext,
): Outcome {
  const outcome = resolveReplicatedWrite(write, found);
  if (outcome.kind !== "write") return outcome;
  if (found.extras?.transaction !== undefined) {
    return { kind: "refused", reason: "transaction-conflict" };
  }
  const stamp = computeNextTimestamp(found, stamping);
  if (outcome.value === undefined) return { deleteStamp: stamp, ...outcome };
  return { ...outcome, extras: withTimestamp(outcome.extras, stamp) };
}

/** An update of an item that is not a number fails as if it had a condition requiring a number. */
function evaluateSingleWrite(write: SingleWrite, found: CurrentItem): Outcome {
  if (write.kind === "change-document") return evaluateDocumentChange(write.change, found);
  const { value: current, extras } = found;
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

/** Only needed for conditional updates. The router has already checked the size of the others. */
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
  found: CurrentItem,
): Outcome {
  if (found.extras?.source !== undefined && found.extras.source >= source) return noEffect;
  return { kind: "write", value, bytes, extras: { source, ...extras } };
}
