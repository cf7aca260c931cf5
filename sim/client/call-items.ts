import { type ItemKey, itemName, toItemKey } from "../parts/requests/item-key.ts";
import { type AnyCall, isPageCall } from "./call.ts";

/**
 * Lists the items that a call refers to by key. A query or scan has none, and a transaction or
 * batch has several.
 */
export function listCallItems(call: AnyCall): readonly ItemKey[] {
  if (call.kind === "transaction") {
    return [...new Map(call.steps.map(({ item }) => [itemName(item), item])).values()];
  }
  if (call.kind === "batch") return call.calls.map(({ call: one }) => toItemKey(one));
  if (call.kind === "transact-write") return call.actions.map(toItemKey);
  if (call.kind === "transact-get") return call.items.map(toItemKey);
  return isPageCall(call) ? [] : [toItemKey(call)];
}
