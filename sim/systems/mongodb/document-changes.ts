/** Computes the effect of a write on a document, or the reason it is rejected. */

import { formatItemName, pickKeyFields } from "../../parts/items/item-name.ts";
import { satisfies, type Value } from "../../parts/requests/condition.ts";
import type {
  RejectReason,
  RequestId,
  TransactAction,
  Write,
} from "../../parts/requests/operation.ts";
import type { Change, Content } from "./documents.ts";

export type WriteAction = Write | Exclude<TransactAction, { readonly kind: "condition-check" }>;

/** The document's content before the write. Undefined if it has never existed. */
export type PriorContent = Pick<Content, "value" | "attributes"> | undefined;

export function findWriteRejection(
  action: Write | TransactAction,
  before: PriorContent,
): RejectReason | undefined {
  if (action.condition !== undefined && !satisfies(action.condition, before?.value)) {
    return "condition-failed";
  }
  return action.kind === "update" && typeof before?.value === "string" ? "unsupported" : undefined;
}

export function computeChange(
  action: WriteAction,
  before: PriorContent,
  request: RequestId,
): Change {
  const { table, sort } = action;
  const attributes = computeNewAttributes(action, before);
  return {
    key: formatItemName(action),
    value: computeNewValue(action, before?.value),
    bytes: action.kind === "delete" ? 0 : action.bytes,
    request,
    ...(table === undefined && sort === undefined ? {} : { of: pickKeyFields(action) }),
    ...(attributes === undefined ? {} : { attributes }),
  };
}

function computeNewValue(action: WriteAction, before: Value | undefined): Value | undefined {
  switch (action.kind) {
    case "put":
      return action.value;
    case "update":
      return Number(before ?? 0) + action.add;
    case "delete":
      return undefined;
  }
}

function computeNewAttributes(action: WriteAction, before: PriorContent): Content["attributes"] {
  if (action.kind === "put") return action.attributes;
  if (action.kind === "delete") return undefined;
  const existing = before?.value === undefined ? undefined : before.attributes;
  return action.sets === undefined ? existing : { ...existing, ...action.sets };
}
