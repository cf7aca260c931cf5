import type { Response } from "../../client/operation.ts";
import type { Address } from "../../kernel/role.ts";
import type { MongoEffects, RoutedMongoRequest } from "./messages.ts";
import type { OpTime } from "./optime.ts";

/** The recipient of a response: the client itself, or the driver that tracks its session. */
export interface Recipient {
  readonly client: Address;
  /**
   * The driver that tracks the session, or undefined if the response goes directly to the client.
   */
  readonly session: Address | undefined;
  /** For a partial response from one shard: the router's sequence number of the request. */
  readonly turn?: number;
}

export function getRecipient(
  driver: Address,
  { client, isInSession, isPart, turn }: RoutedMongoRequest,
): Recipient {
  const recipient = { client, session: isInSession === true ? driver : undefined };
  return isPart === true ? { ...recipient, turn } : recipient;
}

/** Sends a response. `at` is the oplog position that it reflects, which the session records. */
export function sendResponse(
  { client, session, turn }: Recipient,
  response: Response,
  at: OpTime,
  effects: MongoEffects,
  bytes = 0,
): void {
  if (session === undefined) effects.send(client, response, bytes);
  else {
    const envelope = { kind: "answer", client, response, at } as const;
    effects.send(session, turn === undefined ? envelope : { ...envelope, turn }, bytes);
  }
}
