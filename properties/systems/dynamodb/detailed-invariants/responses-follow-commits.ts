import type { Effect } from "../../../../sim/kernel/role.ts";
import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { recordAt } from "../../../../sim/parts/replication/replicated-log.ts";
import type { AnyRequest } from "../../../../sim/systems/dynamodb/messages/internal-requests.ts";
import type { DynamoMessage } from "../../../../sim/systems/dynamodb/messages.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { formatRequestLabel } from "../request-label.ts";

/**
 * Covers the responses that do not name a record of their own: those to a prepare, to a repeated
 * commit or cancel, and to a failed condition. A failover can undo the write that they rely on.
 */
export const responsesFollowCommits = defineInvariant({
  name: "responses-follow-commits",
  label: "write responses follow commits",
  aspect: "other",
  violation: "a response relied on an uncommitted write",
  statement:
    "A leader reports the outcome of a write only after the item's latest record has committed.",
  source: "ATC '22, §3; ATC '23, §3.3",
  watches: [replica],
  subscriptions: [subscribe(replica, { receives: ["forward"], effects: ["send"] })],
  skipIfNothingChecked: true,
  createCheck({ count }) {
    /** For each replica, the position that each pending write relies on. */
    const pendingByReplica = new Map<string, Map<number, number>>();
    return ({ actor, event, effects }) => {
      const { address, state } = actor;
      if (event === undefined) pendingByReplica.set(address, new Map());
      const pending = pendingByReplica.get(address)!;
      if (
        event?.kind === "message" &&
        event.message.kind === "forward" &&
        !effects.some(marksDuplicate)
      ) {
        const { request } = event.message;
        if (!pending.has(request.request))
          pending.set(request.request, findRequiredPosition(state, request));
      }
      if (pending.size === 0) return undefined;
      for (const effect of effects) {
        if (effect.kind !== "send" || !("request" in effect.message)) continue;
        const request = effect.message.request as number;
        const position = pending.get(request);
        if (position === undefined) continue;
        pending.delete(request);
        if (position === noPosition || !reportsOutcome(effect.message)) continue;
        count();
        if (state.committed < position)
          return `${address} responded to ${formatRequestLabel(request)} before position ${position}, on which the response relies, had committed`;
      }
      return undefined;
    };
  },
});

const readKinds: ReadonlySet<string> = new Set(["get", "read-part", "query", "scan"]);

const reportsOutcome = (message: DynamoMessage): boolean =>
  message.kind === "done" || (message.kind === "rejected" && message.reason === "condition-failed");

/** The response relies on no uncommitted record. */
const noPosition = 0;

/** Returns the position of the write's last uncommitted record, or else that of its item. */
function findRequiredPosition(
  { log, committed }: Readonly<ReplicaState>,
  { kind, request, key }: AnyRequest,
): number {
  if (readKinds.has(kind)) return noPosition;
  let position = noPosition;
  for (let lsn: number = log.last; lsn > committed; lsn -= 1) {
    const record = recordAt(log, lsn);
    if (record?.request === request) return lsn;
    if (record?.key === key && position === noPosition) position = lsn;
  }
  return position;
}

const marksDuplicate = (effect: Effect<DynamoMessage, unknown>): boolean =>
  effect.kind === "mark" && effect.name === "copy-ignored";
