/** Detects, from the primary's steps, the commits that were acknowledged to clients. */

import type { RequestId } from "../../../sim/parts/requests/operation.ts";
import type { DiskRecord, RelationalMessage } from "../../../sim/systems/relational/messages.ts";
import { server } from "../../../sim/systems/relational/server.ts";
import type { CommitLevel } from "../../../sim/systems/relational/settings.ts";
import type { ServerState } from "../../../sim/systems/relational/state.ts";
import type { RoleStep, Step } from "../../contracts/property.ts";

/** One event that a server handled, and its effects. A step without an event is a start. */
export type ServerStep = RoleStep<ServerState, RelationalMessage, DiskRecord>;

export interface Acknowledged {
  readonly request: RequestId;
  readonly level: CommitLevel;
  /** The commit's log position. */
  readonly position: number;
}

const writeKinds = new Set(["put", "update", "delete", "transact-write", "commit"]);

/**
 * Creates a reader for one run. It returns the commits that a step acknowledged, which is usually
 * none.
 */
export function readAcknowledged(): (step: Step) => readonly Acknowledged[] {
  const pendingLevels = new Map<RequestId, CommitLevel>();
  return (step) => {
    const roleStep = step.by(server);
    if (roleStep === undefined) return none;
    const { event, effects, actor } = roleStep;
    // A canceled commit no longer waits for standbys.
    if (event?.kind === "message" && event.message.kind === "cancel") {
      const { request } = event.message;
      const isCancelable =
        actor.state.setup.config.engine === "postgresql" && pendingLevels.get(request) !== "off";
      if (isCancelable && pendingLevels.has(request)) pendingLevels.set(request, "local");
    }
    if (event?.kind === "message" && event.message.kind === "ask") {
      const { request } = event.message;
      if (writeKinds.has(request.kind) && !pendingLevels.has(request.request)) {
        const requestedLevel = "consistency" in request ? request.consistency : undefined;
        const defaultLevel = actor.state.setup.config.synchronousCommit;
        pendingLevels.set(
          request.request,
          (requestedLevel as CommitLevel | undefined) ?? defaultLevel,
        );
      }
    }
    if (pendingLevels.size === 0) return none;
    let acknowledged: Acknowledged[] | undefined;
    for (const effect of effects) {
      if (effect.kind !== "send") continue;
      const { message } = effect;
      if (message.kind !== "done" && message.kind !== "rejected" && message.kind !== "failed") {
        continue;
      }
      const level = pendingLevels.get(message.request);
      if (level === undefined) continue;
      pendingLevels.delete(message.request);
      if (message.kind !== "done") continue;
      const position = message.version ?? message.parts?.[0]?.version;
      // A transaction that wrote nothing has no commit.
      if (position === undefined || position === 0) continue;
      acknowledged ??= [];
      acknowledged.push({ request: message.request, level, position });
    }
    return acknowledged ?? none;
  };
}

/** The kinds of message that can end a request. */
export const responseKinds = ["done", "rejected", "failed"] as const;

const none: readonly Acknowledged[] = [];
