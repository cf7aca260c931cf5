/** What a client is told of its commit, and what that commit waits for. */

import type { Answer } from "./commits.ts";
import type { Transaction } from "./database.ts";
import type { Asked } from "./messages.ts";
import { nameOf } from "./rows.ts";
import type { CommitLevel } from "./settings.ts";
import type { ServerState } from "./state.ts";

export function answerTo(request: Asked, { left, writes }: Transaction): Answer {
  const asked = request.request;
  if (request.kind === "transact-write") {
    const parts = request.actions.map((action) => writes.get(nameOf(action))?.value);
    return (version) => ({
      kind: "done",
      request: asked,
      value: undefined,
      parts: parts.map((value) => ({ value, version })),
    });
  }
  if (request.kind === "change-where") {
    return () => ({ kind: "done", request: asked, value: left.length });
  }
  if (request.kind !== "commit") {
    const value = writes.get(nameOf(request))?.value;
    return (version) => ({ kind: "done", request: asked, value, version });
  }
  const values = [...left];
  return (version) => ({
    kind: "done",
    request: asked,
    value: undefined,
    parts: values.map((value) => ({ value, version })),
  });
}

export const levelOf = ({ setup }: ServerState, request: Asked): CommitLevel =>
  request.kind === "put" || request.kind === "update" || request.kind === "delete"
    ? ((request.consistency as CommitLevel | undefined) ?? setup.config.synchronousCommit)
    : setup.config.synchronousCommit;
