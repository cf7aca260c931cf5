import { type Datum, formatEdn, isList } from "./datum.ts";
import type { StoredCall } from "./stored-call.ts";

/** Describes a call, for example "process 3 read k, got 5 (lines 12 to 15)". */
export function describeStoredCall(call: StoredCall): string {
  const { process, f: operationName, key, line, lastLine, outcome } = call;
  const processText = process === undefined ? "" : `process ${process} `;
  const keyText = key === undefined ? "" : ` ${unquoteNames(key)}`;
  const lines = line === lastLine ? `line ${line}` : `lines ${line} to ${lastLine}`;
  return `${processText}${operationName}${keyText}${describeValue(call)}${outcomeSuffixes[outcome]} (${lines})`;
}

const outcomeSuffixes = { ok: "", fail: ", failed", info: ", no response" } as const;

function describeValue({ f: operationName, asked: argument, answer, outcome }: StoredCall): string {
  const isSame = formatEdn(argument) === formatEdn(answer);
  if (outcome === "ok" && !isSame && (argument === null || isList(answer))) {
    return `, got ${formatDatum(answer)}`;
  }
  if (argument !== null) return ` ${formatDatum(argument)}`;
  return outcome === "ok" && valueReturningOperations.has(operationName) ? ", got nil" : "";
}

/**
 * Operations that return a value. For any other operation, a nil response carries no information.
 */
const valueReturningOperations: ReadonlySet<string> = new Set(["read", "get", "dequeue"]);

const maxValueLength = 120;

/** Removes the quotes around simple names. */
const unquoteNames = (text: string): string => text.replaceAll(/"([A-Za-z][\w.-]*)"/g, "$1");

function formatDatum(datum: Datum): string {
  const text = unquoteNames(formatEdn(datum));
  return text.length > maxValueLength ? `${text.slice(0, maxValueLength)}…` : text;
}
