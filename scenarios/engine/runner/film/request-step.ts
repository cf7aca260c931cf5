/**
 * Turns a request into an animation step, with its path through the system and a sentence about its
 * outcome.
 */

import { countOf, lengthText } from "../../../../properties/number-text.ts";
import { isWrite, type Operation } from "../../../../sim/client/history.ts";
import { type RequestPath, traceLostRequestPath, traceRequestPath } from "./request-path.ts";
import type { ObservedRun, PlannedStep } from "./storyline.ts";

/** Returns undefined if the request's path is not in the trace. */
export function buildRequestStep(
  operation: Operation,
  run: ObservedRun,
  overrides: Partial<Pick<PlannedStep, "name" | "isWrong" | "isKey">> & {
    readonly text?: string;
  } = {},
): PlannedStep | undefined {
  const path = traceRequestPath(operation, run) ?? traceLostRequestPath(operation, run);
  return path && createStepFromPath(operation, path, overrides);
}

export const createStepFromPath = (
  operation: Operation,
  { messages, until }: RequestPath,
  {
    name = nameRequestStep(operation),
    text = "",
    isWrong,
    isKey,
  }: Parameters<typeof buildRequestStep>[2] = {},
): PlannedStep => ({
  name,
  text: `${operation.process} ${describeRequest(operation)}${describeOutcome(operation)}${text}`,
  from: operation.invoked,
  until,
  messages,
  requests: [operation.request],
  ...(isWrong && { isWrong }),
  ...(isKey && { isKey }),
});

export const describeOperationKind = (operation: Operation): string => {
  if (operation.kind.startsWith("trans")) return "a transaction";
  if (operation.kind === "query" || operation.kind === "scan") return `a ${operation.kind}`;
  return isWrite(operation) ? "a write" : "a read";
};

function nameRequestStep(operation: Operation): string {
  const kind = describeOperationKind(operation).slice("a ".length);
  if (operation.outcome === "ok") return kind;
  if (operation.outcome === "info") return `${kind} times out`;
  return `${kind} ${operation.error === "throttled" ? "throttled" : "rejected"}`;
}

/** Error codes are lowercase words joined by hyphens. */
export const formatError = ({ error = "time-out" }: Operation): string =>
  error === "time-out" ? "timeout" : error.replaceAll("-", " ");

/** Abbreviates a long value, such as a list that grows with each write, to fit in a caption. */
export function formatValue(value: unknown): string {
  const text = String(value);
  if (text.length <= 32) return text;
  return text.includes(" ")
    ? `a list of ${countOf(text.split(" ").length, "item")}`
    : "a long value";
}

function describeRequest({
  kind,
  key,
  argument,
  consistency,
  parts = [],
  range,
}: Operation): string {
  switch (kind) {
    case "put":
      return `writes ${formatValue(argument)} to ${key}`;
    case "update":
      return `adds ${argument} to ${key}`;
    case "delete":
      return `deletes ${key}`;
    case "get":
      return `reads ${key}${consistency === undefined ? "" : ` (${consistency})`}`;
    case "query":
    case "scan":
      return `requests ${range?.index === undefined ? key : `${key} from the index ${range.index}`}`;
    default:
      return `sends a transaction with ${countOf(parts.length, "item")}`;
  }
}

function describeOutcome(operation: Operation): string {
  const { outcome, invoked, completed, result, siblings, page } = operation;
  if (completed === undefined) return ", and gets no response.";
  const latency = lengthText(completed - invoked);
  if (outcome === "info")
    return `, and gives up after ${latency} without knowing whether it succeeded.`;
  if (outcome === "fail")
    return `, and the request is rejected after ${latency}: ${formatError(operation)}.`;
  if (page !== undefined) return `, and gets ${countOf(page.items.length, "item")}.`;
  if (operation.kind !== "get") return `, and receives an acknowledgment after ${latency}.`;
  if (siblings === undefined || siblings.length < 2)
    return `, and gets ${formatValue(siblings?.[0] ?? result ?? "no item")}.`;
  const values = siblings.map((value) => `“${formatValue(value)}”`).join(" and ");
  return `, and gets ${countOf(siblings.length, "conflicting version")}${siblings.length === 2 ? `: ${values}` : ""}.`;
}

export const describeMissedWrite = (read: Operation, missed: Operation | undefined): string =>
  missed?.completed === undefined || missed.completed > read.invoked
    ? ""
    : ` The read misses ${formatValue((missed.kind === "put" ? missed.argument : undefined) ?? "a write")}, which was acknowledged ${lengthText(read.invoked - missed.completed)} before the read started.`;
