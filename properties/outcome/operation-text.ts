/** Formats operations as text for chart boxes, tooltips and tables. */

import { isStrong, type Operation } from "../../sim/client/history.ts";
import type { SortKeyCondition } from "../../sim/parts/requests/operation.ts";
import { countOf, instantText, lengthText } from "../../sim/parts/text/number-text.ts";

export const formatCondition = ({ condition }: Pick<Operation, "condition">): string => {
  if (condition === undefined) return "";
  return "value" in condition
    ? ` if ${condition.kind} ${condition.value}`
    : ` if it ${condition.kind === "exists" ? "exists" : "is absent"}`;
};

const rightToLeft = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/;

/**
 * Wraps Hebrew and Arabic text in Unicode isolates, so that it does not swap places with adjacent
 * text.
 */
const isolateRightToLeft = <T>(value: T): T | string =>
  typeof value === "string" && rightToLeft.test(value) ? `\u2068${value}\u2069` : value;

/**
 * Formats a request and the value it read: `put k7=v12`, `get k7 → v12`, `update n +1 if below 5`.
 */
export function formatRequest(operation: Operation): string {
  const { kind, outcome } = operation;
  const [key, argument] = [
    isolateRightToLeft(operation.key),
    isolateRightToLeft(operation.argument),
  ];
  const result =
    operation.siblings?.map(isolateRightToLeft).join(" beside ") ??
    isolateRightToLeft(operation.result);
  const condition = formatCondition(operation);
  switch (kind) {
    case "get":
      return `get ${key}${outcome === "ok" ? ` → ${result ?? "nothing"}` : ""}`;
    case "put":
      return `put ${key}=${argument ?? ""}${condition}`;
    case "update":
      return `update ${key}${formatSign(argument)}${argument ?? 0}${condition}`;
    case "delete":
      return `delete ${key}${condition}`;
    case "query":
    case "scan":
      return `${kind} ${key}${formatRange(operation)}${formatPageResult(operation)}`;
    case "transact-get":
    case "transact-write":
    case "transaction":
      return `${kind} ${formatParts(operation)}`;
  }
}

const formatSign = (added: unknown): string => (Number(added) < 0 ? " " : " +");

/** Formats the parts of a transaction: `put k1=7 if it exists, get k2 → 3`. */
const formatParts = ({ parts = [], outcome }: Operation): string =>
  parts
    .map((part) => {
      const { kind, key, argument, result } = part;
      const request = `${kind} ${isolateRightToLeft(key)}`;
      const operator = kind === "update" ? formatSign(argument) : "=";
      const value = argument === undefined ? "" : `${operator}${isolateRightToLeft(argument)}`;
      if (kind !== "get") return `${request}${value}${formatCondition(part)}`;
      return `${request}${outcome === "ok" ? ` → ${isolateRightToLeft(result) ?? "nothing"}` : ""}`;
    })
    .join(", ");

/** Formats the range of a query: `, at least 7, backwards, limit 10`. */
function formatRange({ range }: Operation): string {
  if (range === undefined) return "";
  const { wanted: condition, backwards, limit, startAfter } = range;
  const parts = [
    ...(condition === undefined ? [] : [formatSortKeyCondition(condition)]),
    ...(backwards ? ["backwards"] : []),
    ...(limit === undefined ? [] : [`limit ${limit}`]),
    ...(startAfter === undefined ? [] : [`after ${startAfter}`]),
  ].filter((part) => part !== "");
  return parts.length === 0 ? "" : `, ${parts.join(", ")}`;
}

function formatSortKeyCondition(condition: SortKeyCondition): string {
  switch (condition.kind) {
    case "all":
      return "";
    case "between":
      return `between ${condition.low} and ${condition.high}`;
    case "begins-with":
      return `beginning with ${condition.prefix}`;
    default:
      return `${condition.kind.replace("-", " ")} ${condition.value}`;
  }
}

function formatPageResult({ page, outcome }: Operation): string {
  if (outcome !== "ok" || page === undefined) return "";
  const { items, last } = page;
  const count = countOf(items.length, "item");
  return ` → ${count}${last === undefined ? "" : ", more available"}`;
}

/** Formats the outcome. The history's `info` outcome means that the result is unknown. */
export function formatOutcome({ outcome, error, completed, throttle }: Operation): string {
  if (outcome === "ok") return "ok";
  const exceeded = throttle === undefined ? "" : ` (${throttle.reason}, ${throttle.resource})`;
  const errorText = error === undefined ? "" : `: ${error}${exceeded}`;
  if (outcome === "fail") return `failed${errorText}`;
  return completed === undefined ? `no response${errorText}` : `unknown${errorText}`;
}

/**
 * Names a request's consistency level. As in metrics and outcomes, "strong" and "eventual" say what
 * the read guarantees in this configuration, whichever of the two the client requested.
 */
export function formatLevel(operation: Operation): string | undefined {
  const { consistency } = operation;
  if (consistency !== "strong" && consistency !== "eventual") return consistency;
  return isStrong(operation) ? "strong" : "eventual";
}

export function formatOperation(operation: Operation): string {
  const { request, process, invoked, completed, attempt } = operation;
  const consistency = formatLevel(operation);
  const length = completed === undefined ? "" : ` after ${lengthText(completed - invoked)}`;
  const kind = consistency === undefined ? "" : `${consistency} `;
  const retry = attempt === 0 ? "" : `, attempt ${attempt + 1}`;
  return `op ${request}, ${process}${retry}: ${kind}${formatRequest(operation)}; sent at ${instantText(invoked)}; ${formatOutcome(operation)}${length}`;
}
