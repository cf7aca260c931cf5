import type { AnyCall } from "../../sim/client/call.ts";
import { listCallItems } from "../../sim/client/call-items.ts";
import { describeSortKeyCondition } from "../../sim/parts/requests/describe.ts";
import { itemName } from "../../sim/parts/requests/item-key.ts";
import { formatCondition } from "../outcome/operation-text.ts";

/** Example: "get key-4 strong". */
export function formatCall(call: AnyCall): string {
  if (call.kind === "batch")
    return `batch ${call.calls.map((each) => formatCall(each.call)).join(", ")}`;
  if (call.kind === "transact-write") {
    const actions = call.actions.map(
      (action) => `${action.kind} ${itemName(action)}${formatCondition(action)}`,
    );
    return `${call.kind} ${actions.join(", ")}`;
  }
  const itemNames = listCallItems(call).map(itemName).join(", ");
  const words = [
    call.kind,
    call.kind === "query" || call.kind === "scan" ? itemName(call) : itemNames,
  ];
  if (call.kind === "query") words.push(describeSortKeyCondition(call.wanted));
  if (call.kind === "query" && call.backwards) words.push("backwards");
  if ("consistency" in call) words.push(call.consistency);
  if ("condition" in call && call.condition !== undefined) {
    words.push(`if ${typeof call.condition === "string" ? call.condition : call.condition.kind}`);
  }
  return words.filter((word) => word !== "").join(" ");
}
