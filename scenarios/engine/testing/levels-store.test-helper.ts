/**
 * A single-machine store with two copies of every item, the second lagging by 50 ms. A request's
 * consistency level selects the copy, much as it selects the number of replicas in Cassandra and
 * MongoDB.
 */

import type { Driver } from "../../../sim/client/driver.ts";
import type { Address, Role } from "../../../sim/kernel/role.ts";
import type { System } from "../../../sim/kernel/system.ts";
import { ms } from "../../../sim/kernel/time.ts";
import { place } from "../../../sim/kernel/topology.ts";
import { applyRequest, emptyStore, type ItemStore } from "../../../sim/parts/items/item-store.ts";
import { describeOperation } from "../../../sim/parts/requests/describe.ts";
import type { Get, Put, Request, Response } from "../../../sim/parts/requests/operation.ts";

export const levelsDriver: Driver = {
  reads: {
    strong: "linearizable",
    eventual: "weaker",
    ONE: "weaker",
    QUORUM: "linearizable",
  },
  writes: { ONE: "weaker", QUORUM: "linearizable" },
};

interface State {
  readonly first: ItemStore;
  readonly second: ItemStore;
  /** Writes that a copy has not yet applied, by timer name. */
  readonly late: Map<string, { readonly write: Put; readonly copy: "first" | "second" }>;
}

/** A disk record. */
interface Logged {
  readonly client: Address;
  readonly write: Put;
}

const store: Role<State, Request | Response, Logged, object> = {
  name: "levels-store",
  describe: (message) =>
    describeOperation("write" in message ? message.write : (message as Request | Response)),
  start(_self, _setup, { records }) {
    const state: State = { first: emptyStore(), second: emptyStore(), late: new Map() };
    for (const { write } of records) {
      applyRequest(state.first, write);
      applyRequest(state.second, write);
    }
    return state;
  },
  handle(state, event, effects) {
    if (event.kind === "timer") {
      const { write, copy } = state.late.get(event.timer)!;
      state.late.delete(event.timer);
      applyRequest(state[copy], write);
    } else if (event.kind === "message" && "key" in event.message) {
      const { from, message } = event;
      const { kind, request } = message;
      if (kind === "get") return effects.send(from, answered(state, message));
      if (kind !== "put" || message.condition !== undefined) {
        return effects.send(from, { kind: "rejected", request, reason: "unsupported" });
      }
      effects.persist({ client: from, write: message });
    } else if (event.kind === "persisted") {
      const { client, write } = event.record;
      const { request, value } = write;
      const isLate = write.consistency === "ONE";
      if (!isLate) applyRequest(state.first, write);
      for (const copy of isLate ? (["first", "second"] as const) : (["second"] as const)) {
        const timer = `${copy} ${request}`;
        state.late.set(timer, { write, copy });
        effects.setTimer(timer, ms(50), ms(50));
      }
      effects.send(client, { kind: "done", request, value });
    }
  },
};

function answered({ first, second }: State, get: Get): Response {
  const isWeak = get.consistency === "eventual" || get.consistency === "ONE";
  const found = applyRequest(isWeak ? second : first, get);
  const value = found.kind === "done" ? found.item?.value : undefined;
  return { kind: "done", request: get.request, value };
}

export function levelsStore(): System {
  const address = "store" as Address;
  return {
    name: "levels-store",
    settings: [],
    with: () => levelsStore(),
    deploy: ({ zones }) => ({
      machines: [{ name: "store", zone: zones[0]!.name }],
      placements: [place({ address, machine: "store", role: store, setup: {} })],
      entry: Object.fromEntries(zones.map(({ name }) => [name, address])),
    }),
  };
}
