import test from "ava";
import type { Address } from "../../../kernel/role.ts";
import { ms } from "../../../kernel/time.ts";
import { itemKey } from "../../../parts/items/primary-key.ts";
import type { RequestId } from "../../../parts/requests/operation.ts";
import type { Bug } from "../bugs.ts";
import { configure } from "../config.ts";
import type { LookUp, Route } from "../messages/routing.ts";
import { metadataServer } from "./metadata-service.ts";
import {
  createRoleHarness,
  halves,
  mapOf,
  marks,
  routeTo,
  sent,
} from "./role-harness.test-helper.ts";

const peers = ["metadata-b", "metadata-c"] as Address[];

const server = (bugs: readonly Bug[] = []) =>
  createRoleHarness(metadataServer, { config: configure({ bugs }), routes: mapOf(halves), peers });

const restarted = () =>
  createRoleHarness(
    metadataServer,
    { config: configure(), routes: mapOf(halves), peers },
    { restarted: true },
  );

const lookUp = (wanted: LookUp["wanted"], table = "t"): LookUp => {
  const [request, key] = [9 as RequestId, itemKey("key-0")];
  return { kind: "look-up", request, table, key, wanted };
};

const versionOf = (one: ReturnType<typeof server>): number | undefined =>
  sent(one.deliver("router", lookUp("route")), "routes-found")[0]?.message.routes[0]?.version;

const changed = (version: number) =>
  ({ kind: "route-changed", route: routeTo("p1", [0, 0.5], { version }) }) as const;

test("a lookup returns the partition that owns the key", (t) => {
  const [answer] = sent(server().deliver("router", lookUp("route")), "routes-found");
  t.is(answer?.to, "router" as Address);
  t.deepEqual(answer?.message.routes, [halves[0]!]);
});

test("a table lookup returns all routes, or none for an unknown table", (t) => {
  const routes = (asked: LookUp): readonly Route[] | undefined =>
    sent(server().deliver("router", asked), "routes-found")[0]?.message.routes;
  t.deepEqual(routes(lookUp("table")), halves);
  t.deepEqual(routes(lookUp("table", "none")), []);
  t.deepEqual(routes(lookUp("route", "none")), []);
});

test("only lookups consume service time", (t) => {
  const setup = { config: configure(), routes: mapOf(halves), peers };
  t.is(metadataServer.serviceTime?.(lookUp("route"), setup), ms(0.3));
  t.is(metadataServer.serviceTime?.(changed(2), setup), ms(0));
});

test("the newer version wins regardless of arrival order", (t) => {
  for (const order of [
    [2, 3, 4],
    [4, 3, 2],
    [3, 4, 2],
    [4, 2, 4],
  ]) {
    const one = server();
    for (const version of order) one.deliver("storage-a", changed(version));
    t.is(versionOf(one), 4, order.join(", "));
  }
});

test("a buggy server that accepts older versions keeps whichever arrived last", (t) => {
  const one = server(["metadata-takes-older-version"]);
  for (const version of [4, 2]) one.deliver("storage-a", changed(version));
  t.is(versionOf(one), 2);
});

test("a change reaches every metadata server", (t) => {
  const one = server();
  const [timer] = one.deliver("storage-a", changed(2)).filter(({ kind }) => kind === "set-timer");
  t.is(timer?.kind === "set-timer" ? timer.timer : undefined, "pass-p1");
  const passed = sent(one.fire("pass-p1", ms(50)), "pass-route");
  t.deepEqual(
    passed.map(({ to }) => to),
    peers,
  );
  const other = server();
  const confirmed = sent(other.deliver("self", passed[0]!.message), "route-passed");
  t.deepEqual(
    confirmed.map(({ to, message }) => [to, message.version]),
    [["self" as Address, 2]],
  );
  t.is(versionOf(other), 2);
});

test("a change is resent until the server acknowledges it", (t) => {
  const one = server();
  one.deliver("storage-a", changed(2));
  one.fire("pass-p1", ms(50));
  const confirm = { kind: "route-passed", partition: "p1", version: 2 } as const;
  one.deliver("metadata-b", confirm);
  const again = sent(one.fire("repeat", ms(1_050)), "pass-route");
  t.deepEqual(
    again.map(({ to }) => to),
    ["metadata-c" as Address],
  );
  one.deliver("metadata-c", confirm);
  t.deepEqual(one.fire("repeat", ms(2_050)), [], "nothing is left to tell");
});

test("an acknowledgment of an older change does not count for a newer one", (t) => {
  const one = server();
  one.deliver("storage-a", changed(2));
  one.deliver("storage-a", changed(3));
  one.fire("pass-p1", ms(50));
  for (const peer of peers) {
    one.deliver(peer, { kind: "route-passed", partition: "p1", version: 2 });
  }
  t.is(sent(one.fire("repeat", ms(1_050)), "pass-route").length, 2);
});

test("a change that is already known is not forwarded again", (t) => {
  const one = server();
  one.deliver("metadata-b", { kind: "pass-route", route: changed(2).route });
  const asked = one.deliver("storage-a", changed(2));
  t.deepEqual(sent(asked, "pass-route"), []);
  t.is(sent(asked, "route-passed").length, 1, "and its node need not say it again");
});

test("changes are forwarded with a median delay of 50 ms and a p99 of 500 ms", (t) => {
  const boundsOf = (drawn: number): readonly [number, number] => {
    const setup = { config: configure(), routes: mapOf(halves), peers };
    const one = createRoleHarness(metadataServer, setup, { pick: () => drawn });
    const [timer] = one.deliver("storage-a", changed(2));
    return timer?.kind === "set-timer" ? [timer.min, timer.max] : [0, 0];
  };
  const [usual, slow] = [boundsOf(50), boundsOf(1)];
  t.deepEqual(usual, [ms(25), ms(75)]);
  // The slowest 2% are drawn uniformly from this range, so its midpoint is the p99.
  t.is((slow[0] + slow[1]) / 2, ms(500));
});

test("a restarted server serves no lookups until it has the map from a peer", (t) => {
  const one = restarted();
  t.deepEqual(
    sent(one.started, "ask-routes").map(({ to }) => to),
    ["metadata-b" as Address],
  );
  t.deepEqual(marks(one.deliver("router", lookUp("route"))), ["metadata-not-ready"]);
  const other = server();
  other.deliver("storage-a", changed(7));
  const [told] = sent(other.deliver("self", { kind: "ask-routes" }), "all-routes");
  one.deliver("metadata-b", told!.message);
  t.is(versionOf(one), 7);
});

test("a server that gets no map from any peer falls back to the initial map, so that lookups are still served", (t) => {
  const one = restarted();
  t.deepEqual(
    sent(one.fire("ask", ms(1_000)), "ask-routes").map(({ to }) => to),
    ["metadata-c" as Address],
  );
  t.deepEqual(marks(one.fire("ask", ms(2_000))), ["metadata-starts-over"]);
  t.is(versionOf(one), 1);
});

test("a server that fell back to the initial map keeps asking each peer until it responds", (t) => {
  const one = restarted();
  const ask = (at: number) => sent(one.fire("ask", ms(at)), "ask-routes").map(({ to }) => `${to}`);
  ask(1_000);
  t.deepEqual(ask(2_000), ["metadata-b", "metadata-c"]);
  const other = server();
  other.deliver("storage-a", changed(7));
  const [map] = sent(other.deliver("self", { kind: "ask-routes" }), "all-routes");
  one.deliver("metadata-c", map!.message);
  t.is(versionOf(one), 7);
  t.deepEqual(ask(3_000), ["metadata-b"]);
  one.deliver("metadata-b", map!.message);
  t.deepEqual(ask(4_000), []);
});
