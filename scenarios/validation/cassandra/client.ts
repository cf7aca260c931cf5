/**
 * A Cassandra client that sends each request to a specific node, instead of letting a driver
 * choose.
 */

import type { Address, Role } from "../../../sim/kernel/role.ts";
import { between, type Duration, type LocalTime } from "../../../sim/kernel/time.ts";
import type { Request, RequestId, Response } from "../../../sim/parts/requests/operation.ts";
import type {
  CassandraEffects,
  CassandraMessage,
} from "../../../sim/systems/cassandra/messages.ts";

/** A scheduled request. Steps must be sorted by time. */
export interface ScheduledRequest {
  readonly at: Duration;
  readonly to: Address;
  readonly request: Request;
}

export interface TimedResponse {
  readonly response: Response;
  /** The request's latency. */
  readonly took: Duration;
}

interface ClientState {
  readonly self: Address;
  readonly steps: readonly ScheduledRequest[];
  next: number;
  readonly sentAt: Map<RequestId, LocalTime>;
  readonly answers: Map<RequestId, TimedResponse>;
}

export const client: Role<
  ClientState,
  CassandraMessage,
  never,
  { readonly steps: readonly ScheduledRequest[] }
> = {
  name: "cassandra-client",
  start(self, { steps }, _disk, at, effects) {
    const state = { self, steps, next: 0, sentAt: new Map(), answers: new Map() };
    scheduleNext(state, at, effects);
    return state;
  },
  handle(state, event, effects) {
    const { self, steps, sentAt, answers } = state;
    if (event.kind === "timer") {
      const { to, request } = steps[state.next]!;
      state.next += 1;
      sentAt.set(request.request, event.at);
      effects.send(to, { kind: "ask", client: self, request, stamp: undefined });
      scheduleNext(state, event.at, effects);
    } else if (event.kind === "message" && isResponse(event.message)) {
      const { message: response, at } = event;
      answers.set(response.request, {
        response,
        took: between(sentAt.get(response.request)!, at),
      });
    }
  },
};

const isResponse = (message: CassandraMessage): message is Response =>
  message.kind === "done" || message.kind === "rejected" || message.kind === "failed";

function scheduleNext(
  { steps, next }: ClientState,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const step = steps[next];
  if (step === undefined) return;
  const wait = Math.max(1, step.at - at) as Duration;
  effects.setTimer("next", wait, wait);
}
