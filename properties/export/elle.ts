import type { Operation } from "../../sim/client/history.ts";
import {
  type ExportedOperation,
  type ExportFormat,
  findUnansweredUpdate,
  formatEdn,
  inferValueBeforeUpdate,
} from "./export-format.ts";

/**
 * Exports transactions for Elle's rw-register model. A single request becomes a transaction with
 * one operation, and a successful condition becomes a read before the write. Elle identifies
 * versions by value, so an item is omitted if it was deleted or was written twice with the same
 * value.
 */
export const elle: ExportFormat = {
  joinsItems: true,
  answersAll: false,
  whyNot: (operations) => findUnansweredUpdate(operations) ?? findAmbiguousVersion(operations),
  tell: convertOperation,
  line: ({ index, time, process, type, value }) =>
    `{:type :${type}, :f :txn, :value [${value}], :process ${process}, :time ${time}000, :index ${index}}`,
};

/**
 * Returns the reason why the values of an item do not identify its versions, or undefined if they
 * do.
 */
function findAmbiguousVersion(operations: readonly Operation[]): string | undefined {
  const written = new Set<Operation["argument"]>();
  for (const { kind, outcome, argument, result } of operations) {
    if (kind === "get" || outcome === "fail") continue;
    const value = kind === "update" ? result : argument;
    if (value === undefined) return "a delete has no value that identifies its version";
    if (written.has(value)) return "the same value was written twice";
    written.add(value);
  }
  return undefined;
}

/**
 * Converts an operation to Elle's notation. `asked` is the value of the invocation, and `answered`
 * is the value of a successful response.
 */
function convertOperation(operation: Operation): ExportedOperation | undefined {
  const { kind, key, argument, outcome, result } = operation;
  const name = JSON.stringify(key);
  if (kind === "get") {
    return { f: "txn", asked: `[:r ${name} nil]`, answered: `[:r ${name} ${formatEdn(result)}]` };
  }
  if (kind === "update" && outcome !== "ok") return undefined;
  const write = `[:w ${name} ${formatEdn(kind === "update" ? result : argument)}]`;
  const previous = inferPreviousValue(operation);
  if (previous === undefined) return { f: "txn", asked: write, answered: write };
  return {
    f: "txn",
    asked: `[:r ${name} nil] ${write}`,
    answered: `[:r ${name} ${previous}] ${write}`,
  };
}

/** Returns the value that a write must have replaced, if exactly one value is possible. */
function inferPreviousValue(operation: Operation): string | undefined {
  const { kind, condition } = operation;
  if (condition?.kind === "equals") return formatEdn(condition.value);
  if (condition?.kind === "absent") return "nil";
  const previous = kind === "update" ? inferValueBeforeUpdate(operation) : undefined;
  return previous === undefined ? undefined : formatEdn(previous);
}
