/**
 * A client that repeatedly writes a new key and reads it a fixed time after the acknowledgment. It
 * sends directly to storage machines instead of through a load balancer.
 */

import type { Address, Role } from "../../../sim/kernel/role.ts";
import { between, type Duration, type LocalTime, ms } from "../../../sim/kernel/time.ts";
import type { Request, RequestId } from "../../../sim/parts/requests/operation.ts";
import type { DynamoEffects, DynamoMessage } from "../../../sim/systems/dynamo/messages.ts";

export interface Round {
  readonly key: string;
  /** The coordinators of the write and of the read. */
  readonly writeTo: Address;
  readonly readFrom: Address;
}

interface ClientSetup {
  readonly rounds: readonly Round[];
  /** Delay between the write's acknowledgment and the read. */
  readonly after: Duration;
}

interface ClientState {
  readonly self: Address;
  readonly setup: ClientSetup;
  /** The index of the current round, or -1 before the first. */
  round: number;
  /** The number of completed reads. */
  answered: number;
  /** The number of completed reads that saw the write. */
  fresh: number;
  sentAt: LocalTime;
  /** Latency of each read. */
  readonly took: Duration[];
}

/**
 * Long enough for all messages of the previous round to arrive, so that they do not delay the next
 * round.
 */
const pause = ms(100);

export const client: Role<ClientState, DynamoMessage, never, ClientSetup> = {
  name: "dynamo-client",
  start(self, setup, _disk, at, effects) {
    effects.setTimer("write", pause, pause);
    return { self, setup, round: -1, answered: 0, fresh: 0, sentAt: at, took: [] };
  },
  handle(state, event, effects) {
    const { after } = state.setup;
    if (event.kind === "timer") {
      if (event.timer === "write") state.round += 1;
      state.sentAt = event.at;
      sendRequest(state, event.timer === "write", effects);
    } else if (event.kind === "message" && event.message.kind === "done") {
      const { request, value } = event.message;
      if (isWrite(request)) return effects.setTimer("read", after, after);
      state.answered += 1;
      state.took.push(between(state.sentAt, event.at));
      if (value !== undefined) state.fresh += 1;
      effects.setTimer("write", pause, pause);
    }
  },
};

/** Round n uses request ID 2n for its write and 2n + 1 for its read. */
const isWrite = (request: RequestId): boolean => request % 2 === 0;

function sendRequest(
  { self, setup, round }: ClientState,
  write: boolean,
  effects: DynamoEffects,
): void {
  const current = setup.rounds[round];
  if (current === undefined) return;
  const { key, writeTo, readFrom } = current;
  const request: Request = write
    ? {
        kind: "put",
        request: (2 * round) as RequestId,
        key,
        value: 1,
        bytes: 1,
        condition: undefined,
      }
    : { kind: "get", request: (2 * round + 1) as RequestId, key, consistency: "eventual" };
  effects.send(write ? writeTo : readFrom, { kind: "forward", client: self, request, hops: 0 });
}
