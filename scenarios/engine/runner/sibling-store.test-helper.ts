/**
 * A single-machine store that keeps concurrent writes as siblings, like the 2007 Dynamo. A write
 * replaces only the versions that its context names.
 */

import type { Address, Role } from "../../../sim/kernel/role.ts";
import type { System } from "../../../sim/kernel/system.ts";
import { place } from "../../../sim/kernel/topology.ts";
import type { Value } from "../../../sim/parts/requests/condition.ts";
import { describeOperation } from "../../../sim/parts/requests/describe.ts";
import type { Request, Response } from "../../../sim/parts/requests/operation.ts";

interface State {
  /** Maps each key to its values by version number. */
  readonly items: Map<string, Map<number, Value>>;
  writes: number;
}

const store: Role<State, Request | Response, never, object> = {
  name: "sibling-store",
  describe: describeOperation,
  start: () => ({ items: new Map(), writes: 0 }),
  handle(state, event, effects) {
    if (event.kind !== "message" || !("key" in event.message)) return;
    effects.send(event.from, answer(state, event.message));
  },
};

function answer(state: State, asked: Request): Response {
  const { request, key, kind } = asked;
  const versions = state.items.get(key) ?? new Map<number, Value>();
  if (kind === "put") {
    for (const seen of asked.context?.split(" ") ?? []) versions.delete(Number(seen));
    state.writes += 1;
    versions.set(state.writes, asked.value);
    state.items.set(key, versions);
    return { kind: "done", request, value: asked.value };
  }
  if (kind !== "get") return { kind: "rejected", request, reason: "unsupported" };
  const values = [...versions.values()];
  const context = [...versions.keys()].join(" ");
  return values.length > 1
    ? { kind: "done", request, value: undefined, siblings: values, context }
    : { kind: "done", request, value: values[0], context };
}

export function siblingStore(): System {
  const address = "store" as Address;
  return {
    name: "sibling-store",
    settings: [],
    with: () => siblingStore(),
    deploy: ({ zones }) => ({
      machines: [{ name: "store", zone: zones[0]!.name }],
      placements: [place({ address, machine: "store", role: store, setup: {} })],
      entry: Object.fromEntries(zones.map(({ name }) => [name, address])),
    }),
  };
}
