import { type TextCall, text } from "../../linearizability/models/text.ts";
import { type Datum, formatEdn } from "../datum.ts";
import { buildHistoryByObject, type ObjectHistory } from "../object-history.ts";
import type { StoredCall } from "../stored-call.ts";
import { createUnsupportedOperationError } from "./registers.ts";

/**
 * Builds the history of a key-value store of strings that supports get, put and append.
 *
 * @throws FormatError for any other operation
 */
export const buildTextHistory = (stored: readonly StoredCall[]): ObjectHistory<TextCall> =>
  buildHistoryByObject(text, stored, (call) => {
    const { f: operationName, asked: argument, answer, outcome } = call;
    if (operationName !== "get" && operationName !== "put" && operationName !== "append") {
      throw createUnsupportedOperationError("key-value store", call, "get, put or append");
    }
    if (operationName === "get")
      return outcome === "ok" ? { kind: operationName, value: toText(answer) } : undefined;
    return outcome === "fail" ? undefined : { kind: operationName, value: toText(argument) };
  });

/** An unwritten key holds the empty string. */
const toText = (datum: Datum): string =>
  datum === null ? "" : typeof datum === "string" ? datum : formatEdn(datum);
