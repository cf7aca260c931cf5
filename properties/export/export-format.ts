import type { Operation } from "../../sim/client/history.ts";

/** An operation converted to another tool's format. `f` is the name of the operation. */
export interface ExportedOperation {
  readonly f: string;
  /** The value to write in the invocation (`asked`) and in a successful response (`answered`). */
  readonly asked: string;
  readonly answered: string;
}

/** A history format of an external checker. */
export interface ExportFormat {
  /**
   * Returns a clause that explains why an item with these operations cannot be exported, or
   * undefined if it can.
   */
  whyNot(operations: readonly Operation[]): string | undefined;
  /**
   * Converts an operation. Returns undefined if the operation had no effect and observed nothing.
   */
  tell(operation: Operation): ExportedOperation | undefined;
  /** Formats an event as one line. */
  line(event: ExportEvent): string;
  /** True if a transaction is exported as a whole, and false if it is split by item. */
  readonly joinsItems: boolean;
  /**
   * True if an operation without a response is exported as completing at the end of the history.
   */
  readonly answersAll: boolean;
}

export interface ExportEvent {
  readonly index: number;
  /** The time in microseconds. */
  readonly time: number;
  readonly process: number;
  readonly type: "invoke" | "ok" | "fail" | "info";
  readonly key: string;
  readonly f: string;
  readonly value: string;
}

/**
 * Returns a reason not to export the item if it has an increment without a response (outcome
 * "info"). The result of such an increment is unknown, which the external checkers' models cannot
 * express. For all other updates, the response gives the written value.
 */
export const findUnansweredUpdate = (operations: readonly Operation[]): string | undefined =>
  operations.some(({ kind, outcome }) => kind === "update" && outcome === "info")
    ? "the format cannot express an increment that got no response"
    : undefined;

/**
 * Infers the value before an increment from its response. Returns undefined if that value would be
 * 0, because the item may not have existed.
 */
export function inferValueBeforeUpdate({ argument, result }: Operation): number | undefined {
  if (!Number.isSafeInteger(argument) || !Number.isSafeInteger(result)) return undefined;
  const before = (result as number) - (argument as number);
  return before === 0 ? undefined : before;
}

/** Formats a value as EDN: numbers unchanged, strings in quotes, and undefined as nil. */
export const formatEdn = (value: string | number | undefined): string =>
  value === undefined ? "nil" : typeof value === "number" ? `${value}` : JSON.stringify(value);
