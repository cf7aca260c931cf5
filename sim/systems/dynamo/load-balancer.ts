/**
 * A generic load balancer in front of Dynamo, and not part of it (SOSP '07, §4.5). It forwards each
 * request to a random node that passes its health checks. If the connection to a node fails, it
 * removes the node and fails the requests that the node may not have completed.
 */

import type { Address, Effects, Role } from "../../kernel/role.ts";
import { ms } from "../../kernel/time.ts";
import {
  createDuplicateFilter,
  type DuplicateFilter,
  isDuplicate,
} from "../../parts/collections/duplicate-filter.ts";
import type { RequestId } from "../../parts/requests/operation.ts";
import { describe } from "./describe.ts";
import type { DynamoMessage } from "./messages.ts";
import { createTooFewReplicasError } from "./responses.ts";
import type { NodeSetup } from "./state.ts";

type BalancerSetup = Pick<NodeSetup, "machines" | "usesDatagrams">;

interface BalancerState {
  readonly setup: BalancerSetup;
  healthy: readonly Address[];
  /** The nodes that have responded since the last health check. */
  readonly responders: Set<Address>;
  /** Recent request IDs, used to ignore network duplicates. */
  readonly received: DuplicateFilter;
  /**
   * The requests of this health check interval and of the previous one. Nodes respond directly to
   * clients, which ignore the failure of a request that has completed.
   */
  forwarded: ForwardedRequest[];
  olderForwarded: ForwardedRequest[];
}

interface ForwardedRequest {
  readonly to: Address;
  readonly client: Address;
  readonly request: RequestId;
}

/** Assumption: the shortest health check interval that load balancers allow. */
const checkEvery = ms(500);

export const loadBalancer: Role<BalancerState, DynamoMessage, never, BalancerSetup> = {
  name: "load-balancer",
  periodicTimers: ["check"],
  describe,
  poolsConnections: true,

  start(_self, setup, { uptime }, _at, effects) {
    sendHealthChecks(setup, effects);
    return {
      setup,
      healthy: setup.machines,
      // A shortened first period can end before the responses arrive.
      responders: new Set(uptime === undefined ? [] : setup.machines),
      received: createDuplicateFilter(),
      forwarded: [],
      olderForwarded: [],
    };
  },

  handle(state, event, effects) {
    if (event.kind === "timer") {
      state.healthy = state.setup.machines.filter((machine) => state.responders.has(machine));
      state.responders.clear();
      [state.olderForwarded, state.forwarded] = [state.forwarded, []];
      return sendHealthChecks(state.setup, effects);
    }
    if (event.kind !== "message") return;
    const { from, message } = event;
    if (message.kind === "pong") state.responders.add(from);
    else if ("key" in message && "request" in message) {
      if (isDuplicate(state.received, message.request, event.at))
        return effects.mark("copy-ignored");
      const { healthy } = state;
      const to = healthy[effects.pick(Math.max(1, healthy.length))];
      if (to === undefined)
        return effects.send(from, createTooFewReplicasError(message, state.setup.usesDatagrams));
      const bytes = "bytes" in message ? message.bytes : 0;
      state.forwarded.push({ to, client: from, request: message.request });
      effects.send(to, { kind: "forward", client: from, request: message, hops: 0 }, bytes);
    }
  },

  onDisconnect(state, { peer, reason }, effects) {
    // A reset alone is no reason to reject every request until the next health check.
    if (reason !== "reset" || state.healthy.length > 1) {
      state.healthy = state.healthy.filter((machine) => machine !== peer);
      state.responders.delete(peer);
    }
    for (const { to, client, request } of [...state.olderForwarded, ...state.forwarded]) {
      if (to === peer)
        effects.send(client, { kind: "failed", request, reason: "connection-reset" });
    }
    state.forwarded = state.forwarded.filter(({ to }) => to !== peer);
    state.olderForwarded = state.olderForwarded.filter(({ to }) => to !== peer);
  },
};

function sendHealthChecks(
  { machines }: BalancerSetup,
  effects: Effects<DynamoMessage, never>,
): void {
  for (const machine of machines) effects.send(machine, { kind: "ping" });
  effects.setTimer("check", checkEvery, checkEvery);
}
