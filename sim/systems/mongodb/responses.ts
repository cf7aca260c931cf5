import type { Address } from "../../kernel/role.ts";
import type { RejectReason, Response } from "../../parts/requests/operation.ts";
import type { MongoEffects, MongoRequest, Recipient, RoutedMongoRequest } from "./messages.ts";
import { type OpTime, zeroOpTime } from "./optime.ts";
import { isAwaited, type MemberState, type WaitingRequest } from "./state.ts";

export function getRecipient(
  driver: Address,
  { client, isInSession, turn: sequenceNumber }: RoutedMongoRequest,
): Recipient {
  return { client, session: isInSession === true ? driver : undefined, turn: sequenceNumber };
}

export const createRejection = ({ request }: MongoRequest, reason: RejectReason): Response => ({
  kind: "rejected",
  request,
  reason,
});

/** Rejects the requests that have waited for `maxTime` (error code 50), and returns the others. */
export function rejectExpired(
  state: MemberState,
  requests: readonly WaitingRequest[],
  effects: MongoEffects,
): readonly WaitingRequest[] {
  return requests.filter((waiting) => {
    if (isAwaited(state, waiting)) return true;
    const { from, routed } = waiting;
    const response = createRejection(routed.request, "max-time-expired");
    sendResponse(getRecipient(from, routed), response, zeroOpTime, effects);
    return false;
  });
}

/** Sends a response. `at` is the oplog position that it reflects, which the session records. */
export function sendResponse(
  { client, session, turn: sequenceNumber }: Recipient,
  response: Response,
  at: OpTime,
  effects: MongoEffects,
  bytes = 0,
): void {
  if (session === undefined) return effects.send(client, response, bytes);
  const payloadBytes = response.kind === "done" ? response.payloadBytes : 0;
  effects.send(
    session,
    { kind: "answer", client, response, at, turn: sequenceNumber, payloadBytes },
    bytes,
  );
}
