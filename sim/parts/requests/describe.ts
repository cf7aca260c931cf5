/** Formats requests and responses for traces, such as "put r42 key-1=42" and "done r42 42". */

import { counted } from "../text/counted.ts";
import type { Value } from "./condition.ts";
import { itemName } from "./item-key.ts";
import type {
  Batch,
  Batched,
  ChangeAction,
  PageRequest,
  Request,
  Response,
  SortKeyCondition,
  Throttle,
  TransactAction,
  TransactWrite,
} from "./operation.ts";

export function describeRequest(
  request: Request | TransactWrite<TransactAction | ChangeAction> | Batch,
): string {
  const head = `${request.kind} r${request.request} ${itemName(request)}`;
  switch (request.kind) {
    case "get":
      return `${head} ${request.consistency}`;
    case "query":
    case "scan":
      return `${head}${describeRange(request)} ${request.consistency}`;
    case "transact-write":
      return `${request.kind} r${request.request} ${request.actions.map(describeAction).join(", ")}`;
    case "batch-get":
    case "batch-write":
      return `${request.kind} r${request.request} ${request.requests.map(describeBatchEntry).join(", ")}`;
    case "transact-get":
      return `${request.kind} r${request.request} ${request.items.map(itemName).join(", ")}`;
  }
  const conditionText = request.condition === undefined ? "" : ` if ${request.condition.kind}`;
  if (request.kind === "put") return `${head}=${formatValue(request.value)}${conditionText}`;
  return request.kind === "update"
    ? `${head}+=${request.add}${conditionText}`
    : `${head}${conditionText}`;
}

/** Examples: "r43 key-1", "put r43 key-1=42". */
const describeBatchEntry = (request: Batched): string =>
  request.kind === "get" ? `r${request.request} ${itemName(request)}` : describeRequest(request);

/** Examples: "put key-1=42", "condition-check key-2 if exists". */
function describeAction(action: TransactAction | ChangeAction): string {
  if (action.kind === "change-document") {
    return `${action.change.write.kind}-document ${itemName(action)}`;
  }
  const conditionText = action.condition === undefined ? "" : ` if ${action.condition.kind}`;
  const head = `${action.kind} ${itemName(action)}`;
  if (action.kind === "put") return `${head}=${formatValue(action.value)}${conditionText}`;
  return action.kind === "update"
    ? `${head}+=${action.add}${conditionText}`
    : `${head}${conditionText}`;
}

/** Truncates long values, such as those in DynamoDB's internal tables. */
function formatValue(value: Value | undefined): string {
  const text = String(value ?? "none");
  return text.length <= maxValueLength ? text : `${text.slice(0, maxValueLength - 1)}…`;
}

const maxValueLength = 40;

function describeRange(request: PageRequest): string {
  const { limit, startAfter } = request;
  return [
    request.kind === "query" ? ` ${describeSortKeyCondition(request.wanted)}` : "",
    request.kind === "query" && request.backwards ? " backwards" : "",
    limit === undefined ? "" : ` limit ${limit}`,
    startAfter === undefined ? "" : ` after ${startAfter}`,
  ].join("");
}

/** Examples: "all", "at-least 7", "between 3 and 9", "begins-with 01AB". */
export function describeSortKeyCondition(condition: SortKeyCondition): string {
  switch (condition.kind) {
    case "all":
      return "all";
    case "between":
      return `between ${condition.low} and ${condition.high}`;
    case "begins-with":
      return `begins-with ${condition.prefix}`;
    default:
      return `${condition.kind} ${condition.value}`;
  }
}

export function describeResponse(response: Response): string {
  const head = `${response.kind} r${response.request}`;
  if (response.kind === "done") {
    const { page, parts, value, siblings, answers } = response;
    if (answers !== undefined) {
      const unprocessed = answers.filter(({ kind }) => kind !== "done").length;
      const done = `${head} ${counted(answers.length - unprocessed, "item")}`;
      return unprocessed === 0 ? done : `${done}, ${unprocessed} unprocessed`;
    }
    if (parts !== undefined)
      return `${head} ${parts.map((part) => formatValue(part.value)).join(", ")}`;
    if (siblings !== undefined) return `${head} ${siblings.map(formatValue).join(" beside ")}`;
    if (page === undefined) return `${head} ${formatValue(value)}`;
    return `${head} ${counted(page.items.length, "item")}${page.last === undefined ? "" : ", more"}`;
  }
  if (response.kind === "failed") return `${head} ${response.reason}`;
  const { reason, throttle, reasons } = response;
  const details = reasons === undefined ? describeThrottle(throttle) : ` ${reasons.join(", ")}`;
  return `${head} ${reason}${details}`;
}

const describeThrottle = (throttle: Throttle | undefined): string =>
  throttle === undefined ? "" : ` ${throttle.reason} ${throttle.resource}`;

export const describeOperation = (message: Request | Batch | Response): string =>
  message.kind === "done" || message.kind === "rejected" || message.kind === "failed"
    ? describeResponse(message)
    : describeRequest(message);

/**
 * Formats a message or record of a role that has no `describe` function. Requests and responses use
 * their usual format, and anything else prints as its kind and fields, such as 'log {"after":0}'.
 */
export function describeAny(item: unknown): string {
  if (isOperation(item)) return describeOperation(item);
  if (typeof item !== "object" || item === null) return formatValue(String(item));
  const { kind, ...rest } = item as { readonly kind?: unknown };
  const fields = JSON.stringify(rest);
  const text =
    fields.length <= 2 * maxValueLength ? fields : `${fields.slice(0, 2 * maxValueLength - 1)}…`;
  return typeof kind === "string" ? `${kind} ${text}` : text;
}

/** True for a client request or response. Both have a request ID, and a request also has a key. */
const isOperation = (item: unknown): item is Request | Batch | Response => {
  const { kind, request, key } = (item ?? {}) as Readonly<Record<string, unknown>>;
  if (typeof kind !== "string" || typeof request !== "number") return false;
  return responseKinds.has(kind) || (typeof key === "string" && requestKinds.has(kind));
};

const responseKinds = new Set(["done", "rejected", "failed"]);
const requestKinds = new Set(
  "get put update delete query scan transact-write transact-get batch-write batch-get begin commit abort".split(
    " ",
  ),
);
