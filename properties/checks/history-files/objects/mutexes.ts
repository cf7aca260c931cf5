import { type MutexCall, mutex } from "../../linearizability/models/mutex.ts";
import { buildHistoryByObject, type ObjectHistory } from "../object-history.ts";
import type { StoredCall } from "../stored-call.ts";
import { createUnsupportedOperationError } from "./registers.ts";

/**
 * Builds the history of locks that support acquire and release.
 * @throws FormatError for any other operation
 */
export const buildMutexHistory = (stored: readonly StoredCall[]): ObjectHistory<MutexCall> =>
  buildHistoryByObject(mutex, stored, (call) => {
    const { f: operationName, outcome } = call;
    if (operationName !== "acquire" && operationName !== "release")
      throw createUnsupportedOperationError("mutex", call, "acquire or release");
    return outcome === "fail" ? undefined : { kind: operationName };
  });
