/**
 * Responses to clients. A node responds directly, on a connection that the request did not use. If
 * that connection is reset, the client does not notice, so the node sends its responses again.
 */

import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import type { Request, Response } from "../../parts/requests/operation.ts";
import type { DynamoEffects } from "./messages.ts";
import type { NodeState, SentResponse } from "./state.ts";

export function sendResponse(
  state: NodeState,
  client: Address,
  response: Response,
  effects: DynamoEffects,
): void {
  state.responses.recent.push({ client, response });
  effects.send(client, response);
}

/** Keeps each response for at least `peerTimeout`, because a reset takes only one round trip. */
export function expireResponses({ responses, setup }: NodeState, at: LocalTime): void {
  if (Math.abs(at - responses.rotatedAt) < setup.config.peerTimeout) return;
  responses.older = responses.recent;
  responses.recent = [];
  responses.rotatedAt = at;
}

/**
 * Resends, once, the responses that a reset may have lost. The client ignores those that it has
 * already received.
 */
export function resendResponses({ responses }: NodeState, to: Address, effects: DynamoEffects) {
  for (const { client, response } of [...responses.older, ...responses.recent])
    if (client === to) effects.send(client, response);
  const isForOtherClient = ({ client }: SentResponse): boolean => client !== to;
  responses.older = responses.older.filter(isForOtherClient);
  responses.recent = responses.recent.filter(isForOtherClient);
}

/**
 * A rejection promises that the write is never stored. No machine can promise that if the network
 * duplicates datagrams: a restart empties its duplicate filter, so it may have stored an earlier
 * copy, or may store a later one. The write then fails with an unknown outcome.
 */
export const createTooFewReplicasError = (
  { kind, request }: Request,
  usesDatagrams: boolean | undefined,
): Response => ({
  kind: usesDatagrams && kind !== "get" ? "failed" : "rejected",
  request,
  reason: "too-few-replicas",
});
