/** What clients were told, as members' steps show it: which writes are done, and what final reads show. */

import type { RequestId } from "../../sim/client/operation.ts";
import type { ReadConcern, WriteConcern } from "../../sim/systems/mongodb/concerns.ts";
import { member } from "../../sim/systems/mongodb/member.ts";
import type { Asked } from "../../sim/systems/mongodb/messages.ts";
import type { MemberState } from "../../sim/systems/mongodb/state.ts";
import type { Step } from "../property.ts";
import { usualConcern } from "./rules/enough-members.ts";

export interface Acknowledged {
  readonly concern: WriteConcern | ReadConcern;
  readonly isWrite: boolean;
  /** The entry that made it; 0: there was nothing to read. */
  readonly at: number;
}

/** New for each run. Tells of each step what it answered; mostly nothing. */
export function readAcknowledged(): (step: Step) => readonly Acknowledged[] {
  const asked = new Map<RequestId, Omit<Acknowledged, "at">>();
  return (step) => {
    const move = step.by(member);
    if (move === undefined) return none;
    const { event, effects, who } = move;
    if (event?.kind === "message" && event.message.kind === "ask") {
      const { request } = event.message;
      const concern = concernOf(request, who.state);
      if (concern !== undefined) {
        asked.set(request.request, { concern, isWrite: !reads.has(request.kind) });
      }
    }
    if (asked.size === 0) return none;
    let found: Acknowledged[] | undefined;
    for (const effect of effects) {
      if (effect.kind !== "send") continue;
      // Of a session: by way of its driver.
      const message = effect.message.kind === "answer" ? effect.message.response : effect.message;
      if (message.kind !== "done" && message.kind !== "rejected" && message.kind !== "failed") {
        continue;
      }
      const question = asked.get(message.request);
      if (question === undefined) continue;
      asked.delete(message.request);
      if (message.kind !== "done") continue;
      found ??= [];
      // What a transaction has read is of many entries.
      const seen = question.isWrite ? [message] : (message.parts ?? [message]);
      for (const { version } of seen) found.push({ ...question, at: version ?? 0 });
    }
    return found ?? none;
  };
}

const reads: ReadonlySet<string> = new Set(["get", "query", "scan", "transact-get"]);

const none: readonly Acknowledged[] = [];

export function concernOf(
  request: Asked,
  { setup: { config, members } }: Readonly<MemberState>,
): Acknowledged["concern"] | undefined {
  // Of a transaction only the commit is final.
  if ("transaction" in request && request.transaction !== undefined && request.kind !== "commit") {
    return undefined;
  }
  switch (request.kind) {
    case "get":
    case "query":
    case "scan":
      if (request.consistency === "strong") return config.strongReads;
      if (request.consistency === "eventual") return config.eventualReads;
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
      if (config.writes !== "implicit") return config.writes;
      return usualConcern(members.length, members.filter(({ isArbiter }) => isArbiter).length);
    default:
      return undefined;
  }
}
