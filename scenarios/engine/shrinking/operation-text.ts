/** Requests that are not sent yet, in words. */

import type { AnyCall } from "../../../sim/client/call.ts";
import { describeWanted } from "../../../sim/client/describe.ts";
import { itemName } from "../../../sim/client/item-key.ts";
import { itemsNamed } from "../../../sim/client/items-named.ts";
import { clientName, type ScriptOperation } from "./script.ts";

/** "12.345 ms client-a-1 put key-4" */
export const operationText = (operation: ScriptOperation): string =>
  `${operation.at / 1_000} ms ${clientName(operation)} ${callText(operation.call)}`;

/** "get key-4 strong" */
export function callText(call: AnyCall): string {
  const named = itemsNamed(call).map(itemName).join(", ");
  const words = [call.kind, call.kind === "query" || call.kind === "scan" ? itemName(call) : named];
  if (call.kind === "query") words.push(describeWanted(call.wanted));
  if (call.kind === "query" && call.backwards) words.push("backwards");
  if ("consistency" in call) words.push(call.consistency);
  if ("condition" in call && call.condition !== undefined) {
    words.push(`if ${typeof call.condition === "string" ? call.condition : call.condition.kind}`);
  }
  return words.filter((word) => word !== "").join(" ");
}
