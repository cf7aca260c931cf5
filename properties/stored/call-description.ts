import { type Datum, formatEdn, isList } from "./datum.ts";
import type { StoredCall } from "./stored-call.ts";

/**
 * Describes a call, for example "process 3 read k, got 5 (lines 12 to 15)". In a stored call, `f`
 * is the operation name, `asked` is its argument and `answer` is its result.
 */
export function describeStoredCall(call: StoredCall): string {
  const { process, f, key, line, lastLine, outcome } = call;
  const processText = process === undefined ? "" : `process ${process} `;
  const keyText = key === undefined ? "" : ` ${unquoteNames(key)}`;
  const lines = line === lastLine ? `line ${line}` : `lines ${line} to ${lastLine}`;
  return `${processText}${f}${keyText}${describeValue(call)}${outcomeSuffixes[outcome]} (${lines})`;
}

const outcomeSuffixes = { ok: "", fail: ", failed", info: ", no response" } as const;

function describeValue({ f, asked, answer, outcome }: StoredCall): string {
  const isSame = formatEdn(asked) === formatEdn(answer);
  if (outcome === "ok" && !isSame && (asked === null || isList(answer))) {
    return `, got ${formatDatum(answer)}`;
  }
  if (asked !== null) return ` ${formatDatum(asked)}`;
  return outcome === "ok" && valueReturningOperations.has(f) ? ", got nil" : "";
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
