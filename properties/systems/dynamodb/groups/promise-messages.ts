import type { AnyMessage, Effect } from "../../../../sim/kernel/role.ts";
import type { DynamoMessage } from "../../../../sim/systems/dynamodb/messages.ts";
import {
  ballotAt,
  type ReplicaState,
} from "../../../../sim/systems/dynamodb/replication-group/state.ts";

/**
 * Whether the effect sends a message that binds the replica to its ballot: a promise, a lease grant
 * (a heartbeat response with `renew`), or an acknowledgment of a record of that ballot. A heartbeat
 * response that grants nothing is not binding, so the replica may forget it in a crash.
 */
export function sendsPromise(
  state: Readonly<ReplicaState>,
  effect: Effect<AnyMessage, unknown>,
): boolean {
  if (effect.kind !== "send") return false;
  const message = effect.message as DynamoMessage;
  switch (message.kind) {
    case "promised":
      return true;
    case "heartbeat-ack":
      return message.renew !== undefined || ballotAt(state, message.upTo) === message.ballot;
    case "append-ack":
      return ballotAt(state, message.upTo) === message.ballot;
    default:
      return false;
  }
}
