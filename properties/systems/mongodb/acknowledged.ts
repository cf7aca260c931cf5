/**
 * Detects the writes and reads that were acknowledged to clients, by observing each event (step)
 * that a replica set member handles.
 */

import type { RequestId } from "../../../sim/parts/requests/operation.ts";
import type { ReadConcern, WriteConcern } from "../../../sim/systems/mongodb/concerns.ts";
import { member } from "../../../sim/systems/mongodb/member.ts";
import type { MongoRequest } from "../../../sim/systems/mongodb/messages.ts";
import type { MemberState } from "../../../sim/systems/mongodb/state.ts";
import type { Step } from "../../contracts/property.ts";
import { getDefaultWriteConcern } from "./rules/write-concern.ts";

export interface Acknowledged {
  readonly request: RequestId;
  readonly concern: WriteConcern | ReadConcern;
  readonly isWrite: boolean;
  /** The oplog entry that was written or read, or 0 if the read found nothing. */
  readonly at: number;
}

/**
 * Creates a reader for one run. It returns the requests that a step acknowledged, which is usually
 * none.
 */
export function readAcknowledged(): (step: Step) => readonly Acknowledged[] {
  const pending = new Map<RequestId, Omit<Acknowledged, "at" | "request">>();
  return (step) => {
    const roleStep = step.by(member);
    if (roleStep === undefined) return none;
    const { event, effects, actor } = roleStep;
    if (event?.kind === "message" && event.message.kind === "ask") {
      const { request } = event.message;
      const concern = resolveConcern(request, actor.state);
      if (concern !== undefined) {
        pending.set(request.request, { concern, isWrite: !readKinds.has(request.kind) });
      }
    }
    if (pending.size === 0) return none;
    let acknowledged: Acknowledged[] | undefined;
    for (const effect of effects) {
      if (effect.kind !== "send") continue;
      // A session's response is wrapped in a message to its driver.
      const message = effect.message.kind === "answer" ? effect.message.response : effect.message;
      if (message.kind !== "done" && message.kind !== "rejected" && message.kind !== "failed") {
        continue;
      }
      const pendingRequest = pending.get(message.request);
      if (pendingRequest === undefined) continue;
      pending.delete(message.request);
      if (message.kind !== "done") continue;
      acknowledged ??= [];
      // A read transaction returns versions from several oplog entries.
      const results = pendingRequest.isWrite ? [message] : (message.parts ?? [message]);
      const { concern, isWrite } = pendingRequest;
      for (const { version } of results)
        acknowledged.push({ request: message.request, concern, isWrite, at: version ?? 0 });
    }
    return acknowledged ?? none;
  };
}

const readKinds: ReadonlySet<string> = new Set(["get", "query", "scan", "transact-get"]);

/** The kinds of message that can end a request. */
export const responseKinds = ["answer", "done", "rejected", "failed"] as const;

const none: readonly Acknowledged[] = [];

/** Returns the read or write concern that applies to a request, or undefined if none does. */
export function resolveConcern(
  request: MongoRequest,
  { setup: { config, members } }: Readonly<MemberState>,
): Acknowledged["concern"] | undefined {
  // Within a transaction, only the commit has a concern.
  if ("transaction" in request && request.transaction !== undefined && request.kind !== "commit") {
    return undefined;
  }
  switch (request.kind) {
    case "get":
    case "query":
    case "scan":
      if (request.consistency === "strong") return config.strongReadLevel;
      if (request.consistency === "eventual") return config.eventualReadLevel;
      return request.consistency as ReadConcern;
    case "put":
    case "update":
    case "delete":
    case "commit":
    case "transact-write":
    case "transact-get":
      if ("consistency" in request && request.consistency !== undefined) {
        return request.consistency as WriteConcern;
      }
      if (config.writeConcern !== "implicit") return config.writeConcern;
      return getDefaultWriteConcern(
        members.length,
        members.filter(({ isArbiter }) => isArbiter).length,
      );
    default:
      return undefined;
  }
}
