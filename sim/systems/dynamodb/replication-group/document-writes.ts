/**
 * Evaluates document changes at the leader against the latest logged version of the item, so that
 * no other write can come between a condition or an update's arithmetic and the resulting write.
 */

import { itemSizeLimit } from "../../../parts/items/item-size.ts";
import type { Value } from "../../../parts/requests/condition.ts";
import { changeDocument, type DocumentChange } from "../documents/change.ts";
import type { Document } from "../documents/document.ts";
import { areEqualItemTexts } from "../documents/value-comparison.ts";
import type { CurrentItem, Outcome } from "./outcome.ts";

export function evaluateDocumentChange(
  change: DocumentChange,
  { value }: Pick<CurrentItem, "value">,
): Outcome {
  if (typeof value === "number") return { kind: "refused", reason: "unsupported" };
  const changed = changeDocument(
    change,
    isBlindChange(change) ? undefined : parseStoredDocument(value),
  );
  if (changed.kind === "condition-failed") return { kind: "refused", reason: "condition-failed" };
  if (changed.kind === "invalid") {
    return { kind: "refused", reason: "invalid", message: changed.message };
  }
  if (change.write.kind === "check") return { kind: "nothing" };
  const { item, bytes } = changed;
  if (item === undefined) return { kind: "write", value: undefined, bytes: 0, extras: undefined };
  if (bytes > itemSizeLimit) return { kind: "refused", reason: "item-too-large" };
  // An equal item keeps its text, so that streams, indexes and other Regions see no change.
  const text = JSON.stringify(item);
  const stored = value !== undefined && areEqualItemTexts(value, text) ? value : text;
  return { kind: "write", value: stored, bytes, extras: undefined };
}

/** Parses a stored item. Returns undefined if the item does not exist. */
const parseStoredDocument = (value: Exclude<Value, number> | undefined): Document | undefined =>
  value === undefined ? undefined : (JSON.parse(value) as Document);

/** True if the change does not depend on the current item. */
export const isBlindChange = ({ condition, write }: DocumentChange): boolean =>
  condition === undefined && (write.kind === "put" || write.kind === "delete");

/**
 * Returns the item size after a transaction's change. A rejected change counts as the size of its
 * request, and a condition check as 0.
 */
export function computeSizeAfterChange(
  { change, bytes }: { readonly change: DocumentChange; readonly bytes: number },
  value: Value | undefined,
): number {
  if (change.write.kind === "check") return 0;
  const outcome = evaluateDocumentChange(change, { value });
  return outcome.kind === "write" ? outcome.bytes : bytes;
}
