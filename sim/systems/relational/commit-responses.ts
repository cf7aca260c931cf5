/**
 * Returns a function that builds a commit's response once its log position (`version`) is known.
 */

import { formatItemName } from "../../parts/items/item-name.ts";
import type { CommitResponder } from "./commits.ts";
import type { Transaction } from "./database.ts";
import type { SqlRequest } from "./messages.ts";
import type { CommitLevel } from "./settings.ts";
import type { ServerState } from "./state.ts";

export function createCommitResponder(
  request: SqlRequest,
  { writtenValues, writes }: Transaction,
): CommitResponder {
  const requestId = request.request;
  if (request.kind === "change-where") {
    return () => ({ kind: "done", request: requestId, value: writtenValues.length });
  }
  if (request.kind !== "commit" && request.kind !== "transact-write") {
    const value = writes.get(formatItemName(request))?.value;
    return (version) => ({ kind: "done", request: requestId, value, version });
  }
  const values =
    request.kind === "transact-write"
      ? request.actions.map((action) => writes.get(formatItemName(action))?.value)
      : [...writtenValues];
  return (version) => ({
    kind: "done",
    request: requestId,
    value: undefined,
    parts: values.map((value) => ({ value, version })),
  });
}

/**
 * Returns the commit level. A single-row write may choose its own, and all other requests use the
 * server's setting.
 */
export const getCommitLevel = ({ setup }: ServerState, request: SqlRequest): CommitLevel =>
  request.kind === "put" || request.kind === "update" || request.kind === "delete"
    ? ((request.consistency as CommitLevel | undefined) ?? setup.config.synchronousCommit)
    : setup.config.synchronousCommit;
