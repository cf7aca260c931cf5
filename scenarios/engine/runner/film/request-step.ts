/** One request as a step of a film: its way through the system, and what came of it in a sentence. */

import { countOf, lengthText } from "../../../../properties/number-text.ts";
import { isWrite, type Operation } from "../../../../sim/client/history.ts";
import type { PlannedStep, SeenRun } from "./storyline.ts";
import { lostWayOf, type Way, wayOf } from "./way-of-a-request.ts";

/** Undefined where the trace does not tell its way. */
export function requestStep(
  operation: Operation,
  run: SeenRun,
  more: Partial<Pick<PlannedStep, "name" | "isWrong">> & { readonly text?: string } = {},
): PlannedStep | undefined {
  const way = wayOf(operation, run) ?? lostWayOf(operation, run);
  return way && stepOf(operation, way, more);
}

export const stepOf = (
  operation: Operation,
  { messages, until }: Way,
  { name = nameOf(operation), text = "", isWrong }: Parameters<typeof requestStep>[2] = {},
): PlannedStep => ({
  name,
  text: `${operation.process} ${askedText(operation)}${answerText(operation)}${text}`,
  from: operation.invoked,
  until,
  messages,
  requests: [operation.request],
  ...(isWrong && { isWrong }),
});

export const nameOf = (operation: Operation): string => {
  if (operation.kind.startsWith("trans")) return "a transaction";
  if (operation.kind === "query" || operation.kind === "scan") return `a ${operation.kind}`;
  return isWrite(operation) ? "a write" : "a read";
};

function askedText({ kind, key, argument, consistency, parts = [], range }: Operation): string {
  switch (kind) {
    case "put":
      return `writes ${argument} to ${key}`;
    case "update":
      return `adds ${argument} to ${key}`;
    case "delete":
      return `deletes ${key}`;
    case "get":
      return `reads ${key}${consistency === undefined ? "" : ` (${consistency})`}`;
    case "query":
    case "scan":
      return `asks for ${range?.index === undefined ? key : `${key} by the index ${range.index}`}`;
    default:
      return `asks for a transaction with ${countOf(parts.length, "item")}`;
  }
}

function answerText(operation: Operation): string {
  const { outcome, error, invoked, completed, result, siblings, page } = operation;
  if (completed === undefined) return ", and gets no answer.";
  const after = lengthText(completed - invoked);
  if (outcome === "info") return `, and does not know after ${after} whether it is done.`;
  if (outcome === "fail") return `, and is refused after ${after}: ${error}.`;
  if (page !== undefined) return `, and gets ${countOf(page.items.length, "item")}.`;
  if (operation.kind !== "get") return `, and is told after ${after} that it is done.`;
  return `, and gets ${siblings?.join(" and ") ?? result ?? "nothing"}.`;
}
