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
  /** The driver's sequence number of the attempt. */
  readonly turn: number;
}

export function getRecipient(
  driver: Address,
  { client, isInSession, turn }: RoutedMongoRequest,
): Recipient {
  return { client, session: isInSession === true ? driver : undefined, turn };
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
  else effects.send(session, { kind: "answer", client, response, at, turn }, bytes);
}
