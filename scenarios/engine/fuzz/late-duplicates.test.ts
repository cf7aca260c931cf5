import test from "ava";
import type { Address, Role } from "../../../sim/kernel/role.ts";
import { place } from "../../../sim/kernel/topology.ts";
import { emptyStore, type ItemStore } from "../../../sim/parts/items/item-store.ts";
import { executeMeteredRequest } from "../../../sim/parts/items/metered-request.ts";
import type { Request, Response } from "../../../sim/parts/requests/operation.ts";
import { fuzz } from "../../property-tests/fuzz.ts";
import { CheckFailure } from "../testing/check-failure.ts";
import { protocol } from "../testing/protocol.ts";

interface State {
  readonly store: ItemStore;
  readonly seen: Set<number>;
}

type Write = { readonly client: Address; readonly request: Request };

/** A single server that ignores duplicate writes. Its setup says whether it still does after a restart. */
const server: Role<State, Request | Response, Write, { readonly remembers: boolean }> = {
  name: "server",
  start(_self, { remembers }, { records }) {
    const store = emptyStore();
    for (const { request } of records) executeMeteredRequest(store, request);
    return { store, seen: new Set(remembers ? records.map(({ request }) => request.request) : []) };
  },
  handle({ store, seen }, event, effects) {
    if (event.kind === "persisted")
      effects.send(event.record.client, executeMeteredRequest(store, event.record.request));
    if (event.kind !== "message") return;
    const request = event.message as Request;
    if (request.kind === "get") effects.send(event.from, executeMeteredRequest(store, request));
    else if (!seen.has(request.request)) effects.persist({ client: event.from, request });
    seen.add(request.request);
  },
};

function createProtocol(remembers: boolean) {
  const address = "server" as Address;
  return protocol({
    name: "sessions",
    deploy: ({ zones }) => ({
      machines: [{ name: address, zone: "a" }],
      placements: [place({ address, machine: address, role: server, setup: { remembers } })],
      entry: Object.fromEntries(zones.map(({ name }) => [name, address])),
    }),
  });
}

test("a client's request is replayed after the server's restart [slow]", (t) => {
  const options = { seeds: 100, shrinkBudget: 0 };
  const { message } = t.throws(() => fuzz(createProtocol(false), options), {
    instanceOf: CheckFailure,
  });
  t.regex(message, /linearizable|acknowledged-writes-survive/);
  t.is(fuzz(createProtocol(true), options).runs, 100);
});
