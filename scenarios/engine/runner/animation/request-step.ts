/**
 * Turns a request into an animation step, with its path through the system and a sentence about its
 * outcome.
 */

import { formatLevel } from "../../../../properties/outcome/operation-text.ts";
import { precedes } from "../../../../sim/client/event-order.ts";
import { isWrite, type Operation } from "../../../../sim/client/history.ts";
import { countOf, lengthText } from "../../../../sim/parts/text/number-text.ts";
import { type RequestPath, traceLostRequestPath, traceRequestPath } from "./request-path.ts";
import { getOperationItem, type ObservedRun, type PlannedStep, targetsItem } from "./storyline.ts";

/** Returns undefined if the request's path is not in the trace. */
export function buildRequestStep(
  operation: Operation,
  run: ObservedRun,
  overrides: Partial<Pick<PlannedStep, "name" | "isWrong" | "isKey">> & {
    readonly text?: string;
  } = {},
): PlannedStep | undefined {
  const path = traceRequestPath(operation, run) ?? traceLostRequestPath(operation, run);
  const text = describeRetries(operation, run) + (overrides.text ?? "");
  return path && createStepFromPath(operation, path, { ...overrides, text });
}

function describeRetries({ request, retryOf, outcome, invoked }: Operation, { load }: ObservedRun) {
  if (outcome === "ok") return "";
  const last = load.findLast((each) => each.retryOf === (retryOf ?? request));
  if (last === undefined || last.request === request)
    return ` The client does not retry${last ? " again" : ""}.`;
  return last.outcome === "ok"
    ? ` The client retries, and is served ${lengthText(last.completed! - invoked)} after it sent this attempt.`
    : ` The client retries, but none of its ${last.attempt + 1} attempts is served.`;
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
  text: `${operation.process} ${operation.attempt > 0 ? `(attempt ${operation.attempt + 1}) ` : ""}${describeRequest(operation)}${describeOutcome(operation)}${text}`,
  from: operation.invoked,
  // Any name other than "write" or "read" refers to the outcome.
  at:
    (`a ${name}` !== describeOperationKind(operation) && operation.completed) || operation.invoked,
  client: operation.process,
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
  if (operation.outcome === "info") return `${kind} ${describeUnknownOutcome(operation)}`;
  return `${kind} ${operation.error === "throttled" ? "throttled" : "rejected"}`;
}

export function describeUnknownOutcome({ completed, error = "time-out" }: Operation): string {
  if (completed === undefined) return "gets no response";
  return error === "time-out" ? "times out" : "fails";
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

function describeRequest(operation: Operation): string {
  const { kind, key, argument, parts = [], range } = operation;
  const consistency = formatLevel(operation);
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
    return `, and the request ${describeUnknownOutcome(operation)} after ${latency}${isWrite(operation) ? ", but may still take effect" : ""}.`;
  if (outcome === "fail")
    return `, and the request is rejected after ${latency}: ${formatError(operation)}.`;
  if (page !== undefined) return `, and gets ${countOf(page.items.length, "item")}.`;
  if (operation.kind !== "get") return `, and receives an acknowledgment after ${latency}.`;
  if (siblings === undefined || siblings.length < 2)
    return `, and gets ${formatValue(siblings?.[0] ?? result ?? "no item")}.`;
  const values = siblings.map((value) => `“${formatValue(value)}”`).join(" and ");
  return `, and gets ${countOf(siblings.length, "conflicting version")}${siblings.length === 2 ? `: ${values}` : ""}.`;
}

/** Explains why the replicas no longer show the value of this write. */
export function describeLaterWrites(
  write: Operation,
  until: number,
  { load }: ObservedRun,
): string {
  const later = load
    .filter((each) => each.invoked > write.invoked && each.completed! <= until)
    .filter((each) => isWrite(each) && each.outcome === "ok")
    .filter(targetsItem(getOperationItem(write)));
  const last = later.at(-1);
  if (last === undefined) return "";
  const value = last.kind === "put" ? last.argument : last.result;
  return ` Meanwhile, ${countOf(later.length, "later write")} changed ${write.key}${value === undefined ? "" : ` to ${formatValue(value)}`}.`;
}

export const describeMissedWrite = (read: Operation, missed: Operation | undefined): string =>
  missed?.completed === undefined || !precedes(missed, read)
    ? ""
    : ` The read misses ${formatValue((missed.kind === "put" ? missed.argument : undefined) ?? "a write")}, which was acknowledged ${lengthText(read.invoked - missed.completed)} before the read started.`;
