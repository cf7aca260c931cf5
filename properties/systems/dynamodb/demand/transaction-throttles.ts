/** Finds the limits that canceled transactions, because their cancellation reasons name none. */

import type { Operation } from "../../../../sim/client/history.ts";
import { isThrottled } from "../../../../sim/client/request-classes.ts";
import type { RoleStep } from "../../../../sim/kernel/observer.ts";
import { subscribe } from "../../../../sim/kernel/subscription.ts";
import type { RequestId, Throttle } from "../../../../sim/parts/requests/operation.ts";
import type { DynamoMessage } from "../../../../sim/systems/dynamodb/messages.ts";
import { isRequest, isResponse } from "../../../../sim/systems/dynamodb/request-path/requests.ts";
import { transactionCoordinator } from "../../../../sim/systems/dynamodb/transactions/coordinator.ts";
import type { CoordinatorState } from "../../../../sim/systems/dynamodb/transactions/coordinator-state.ts";

/** Throttling cancels a transaction only in its first phase. */
const firstPhase: readonly DynamoMessage["kind"][] = [
  "prepare-part",
  "read-part",
  "write-together",
];

export const coordinatorSteps = subscribe(transactionCoordinator, {
  sends: firstPhase,
  receives: ["done", "rejected", "failed"],
});

export class TransactionThrottles {
  /** The client's request and the position of the item, by the ID of the coordinator's request. */
  private readonly pending = new Map<number, ReturnType<typeof findOrigin>>();
  /** The first throttled item, by the ID of the client's request. */
  private readonly throttled = new Map<number, { throttle: Throttle; index: number }>();

  /** Returns the throttle if this step is the first to throttle a transaction. */
  onStep({
    actor,
    event,
    effects,
  }: RoleStep<CoordinatorState, DynamoMessage, unknown>): Throttle | undefined {
    for (const effect of effects) {
      if (effect.kind !== "send") continue;
      const { message } = effect;
      if (firstPhase.includes(message.kind) && isRequest(message))
        this.pending.set(message.request, findOrigin(actor.state, message.request));
    }
    if (event?.kind !== "message" || !isResponse(event.message)) return undefined;
    const { message } = event;
    const origin = this.pending.get(message.request);
    this.pending.delete(message.request);
    const throttle = message.kind === "rejected" ? message.throttle : undefined;
    if (!throttle || !origin?.client || this.throttled.has(origin.client.request)) return undefined;
    this.throttled.set(origin.client.request, { throttle, index: origin.index });
    return throttle;
  }

  /** Returns the throttle of any attempt, whether or not it is a transaction. */
  findThrottle(attempt: Operation): Throttle | undefined {
    const part = this.throttled.get(attempt.request);
    return part && isThrottled(attempt) ? part.throttle : attempt.throttle;
  }

  findThrottledKey({ request, parts, item }: Operation): string | undefined {
    const part = this.throttled.get(request);
    return (part ? parts?.[part.index]?.item : item)?.key;
  }
}

function findOrigin(
  { pendingRequests, running, readTransactions }: Readonly<CoordinatorState>,
  id: RequestId,
) {
  const purpose = pendingRequests.get(id)?.about;
  switch (purpose?.kind) {
    case "part":
      return { client: running.get(purpose.id)?.client, index: purpose.index };
    case "read":
      return { client: readTransactions.get(purpose.reading)?.client, index: purpose.index };
    case "at-once":
      return { client: purpose.client, index: 0 };
    default:
      return undefined;
  }
}
