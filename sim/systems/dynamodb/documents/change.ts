/**
 * An API write as plain data, for the leader to evaluate. Its condition and update see the item's
 * latest state in the log.
 */

import { itemSizeLimit } from "../../../parts/items/item-size.ts";
import { satisfies } from "./condition.ts";
import type { Document } from "./document.ts";
import type { Condition, UpdateAction } from "./expression.ts";
import { documentSize } from "./item-size.ts";
import { applyUpdateActions } from "./update.ts";

export interface DocumentChange {
  readonly condition?: Condition;
  readonly write:
    | { readonly kind: "put"; readonly item: Document }
    | {
        readonly kind: "update";
        /** The key attributes, from which the update creates the item if it does not exist. */
        readonly key: Document;
        readonly actions: readonly UpdateAction[];
      }
    | { readonly kind: "delete" }
    | { readonly kind: "check" };
}

export type DocumentChangeResult =
  /** The resulting item and its size. They are undefined and 0 if no item remains. */
  | { readonly kind: "written"; readonly item: Document | undefined; readonly bytes: number }
  | { readonly kind: "condition-failed" }
  /** A ValidationException and its message. */
  | { readonly kind: "invalid"; readonly message: string };

export function changeDocument(
  change: DocumentChange,
  existing: Document | undefined,
): DocumentChangeResult {
  const { condition, write } = change;
  if (condition !== undefined && !satisfies(existing ?? {}, condition)) {
    return { kind: "condition-failed" };
  }
  switch (write.kind) {
    case "put":
      return createWrittenResult(write.item);
    case "delete":
      return createWrittenResult(undefined);
    case "check":
      return createWrittenResult(existing);
    case "update": {
      if (existing === undefined && onlyRemoves(write.actions))
        return createWrittenResult(undefined);
      const item = applyUpdateActions(existing ?? write.key, write.actions);
      if (typeof item === "string") return { kind: "invalid", message: item };
      const result = createWrittenResult(item);
      if (computeUpdateSize(result.bytes, write.key, write.actions) <= itemSizeLimit) return result;
      const message = "Item size to update has exceeded the maximum allowed size";
      return { kind: "invalid", message };
    }
  }
}

const isRemoval = ({ kind }: UpdateAction): boolean => kind === "remove" || kind === "delete";

/**
 * Such an update does not create a missing item (API reference, AttributeValueUpdate), although an
 * update without any action does. Its paths are not checked either (ScyllaDB's Alternator tests,
 * test_nested_attribute_remove_from_missing_item).
 */
const onlyRemoves = (actions: readonly UpdateAction[]): boolean =>
  actions.length > 0 && actions.every(isRemoval);

const createWrittenResult = (item: Document | undefined) =>
  ({ kind: "written", item, bytes: item === undefined ? 0 : documentSize(item) }) as const;

/**
 * Returns the size that is compared with the item size limit for an update. Key attributes are
 * excluded, but the update adds 3 bytes, plus 19 per SET or ADD action and 2 per REMOVE or DELETE
 * action (as measured on the service by the dynoxide emulator project, 2026-08). The result is
 * never less than the item's size.
 */
function computeUpdateSize(bytes: number, key: Document, actions: readonly UpdateAction[]): number {
  // Skip the calculation for items far below the limit.
  if (bytes < itemSizeLimit / 2) return bytes;
  const removalCount = actions.filter(isRemoval).length;
  const writeCount = actions.length - removalCount;
  return Math.max(bytes, bytes - documentSize(key) + 3 + 19 * writeCount + 2 * removalCount);
}
