/** Which commits clients were told are done, as the primary's steps show it. */

import type { RequestId } from "../../sim/client/operation.ts";
import { server } from "../../sim/systems/relational/server.ts";
import type { CommitLevel } from "../../sim/systems/relational/settings.ts";
import type { Step } from "../property.ts";

export interface Acknowledged {
  readonly request: RequestId;
  readonly level: CommitLevel;
  /** Where the log has it. */
  readonly position: number;
}

const writing = new Set(["put", "update", "delete", "transact-write", "commit"]);

/** New for each run. Tells of each step what it acknowledged; mostly nothing. */
export function readAcknowledged(): (step: Step) => readonly Acknowledged[] {
  const asked = new Map<RequestId, CommitLevel>();
  return (step) => {
    const move = step.by(server);
    if (move === undefined) return none;
    const { event, effects, who } = move;
    // Its client no longer waits for standbys.
    if (event?.kind === "message" && event.message.kind === "cancel") {
      const { request } = event.message;
      const isCancelable =
        who.state.setup.config.engine === "postgresql" && asked.get(request) !== "off";
      if (isCancelable && asked.has(request)) asked.set(request, "local");
    }
    if (event?.kind === "message" && event.message.kind === "ask") {
      const { request } = event.message;
      if (writing.has(request.kind) && !asked.has(request.request)) {
        const named = "consistency" in request ? request.consistency : undefined;
        const usual = who.state.setup.config.synchronousCommit;
        asked.set(request.request, (named as CommitLevel | undefined) ?? usual);
      }
    }
    if (asked.size === 0) return none;
    let found: Acknowledged[] | undefined;
    for (const effect of effects) {
      if (effect.kind !== "send") continue;
      const { message } = effect;
      if (message.kind !== "done" && message.kind !== "rejected" && message.kind !== "failed") {
        continue;
      }
      const level = asked.get(message.request);
      if (level === undefined) continue;
      asked.delete(message.request);
      if (message.kind !== "done") continue;
      const position = message.version ?? message.parts?.[0]?.version;
      // A transaction that wrote nothing has no commit.
      if (position === undefined || position === 0) continue;
      found ??= [];
      found.push({ request: message.request, level, position });
    }
    return found ?? none;
  };
}

const none: readonly Acknowledged[] = [];
