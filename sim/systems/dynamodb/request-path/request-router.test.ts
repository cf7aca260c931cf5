import test from "ava";
import type { RequestId } from "../../../client/operation.ts";
import type { Address } from "../../../kernel/role.ts";
import { ms } from "../../../kernel/time.ts";
import { itemKey } from "../../../parts/items/primary-key.ts";
import { type Config, configure } from "../config.ts";
import { requestRouter } from "./request-router.ts";
import {
  createRoleHarness,
  get,
  halves,
  mapOf,
  marks,
  put,
  routeTo,
  sent,
} from "./role-harness.test-helper.ts";
import { createSingleRouteMap } from "./route-cache.ts";

const metadata = ["metadata-a", "metadata-b", "metadata-c"] as Address[];

const router = (changes: Partial<Config> = {}, routes = halves, cold = false) =>
  createRoleHarness(requestRouter, {
    config: configure(changes),
    routes: mapOf(routes),
    metadata,
    cold,
  });

const done = (request: number) =>
  ({ kind: "done", request: request as RequestId, value: 1, version: 1, units: 1 }) as const;

const found = (request: number, routes: typeof halves, key = "key-0") =>
  ({ kind: "routes-found", request: request as RequestId, key: itemKey(key), routes }) as const;

test("a request goes to the node that hosts the leader of the key's partition", (t) => {
  const asked = router().tell("client", put(1, "key-1"));
  t.deepEqual(sent(asked, "forward"), [
    {
      to: "storage-b" as Address,
      message: {
        kind: "forward",
        turn: 1,
        request: { ...put(1), key: itemKey("key-1") },
        partition: "p2",
        version: 1,
      },
    },
  ]);
});

test("a cache hit also refreshes the route", (t) => {
  const asked = router().tell("client", get(1));
  t.deepEqual(marks(asked), ["cache-hit", "metadata-lookup"]);
  t.is(sent(asked, "forward").length, 1, "it does not wait");
  const [lookUp] = sent(asked, "look-up");
  t.is(lookUp?.message.key, itemKey("key-0"));
});

test("an empty cache sends no more lookups than a full one", (t) => {
  const lookUpsOf = (cold: boolean): number => {
    const one = router({}, halves, cold);
    const requests = Array.from({ length: 20 }, (_, index) => get(index, `key-${index}`));
    return requests.flatMap((request) => sent(one.tell("client", request), "look-up")).length;
  };
  t.is(lookUpsOf(false), 20);
  t.is(lookUpsOf(true), 20);
});

test("with refresh on miss, a full cache sends no lookups and an empty one fetches the whole table", (t) => {
  const changes = { routeCacheRefresh: "on-miss", routeCacheMissRate: 0 } as const;
  t.deepEqual(sent(router(changes).tell("client", get(1)), "look-up"), []);
  const [lookUp] = sent(router(changes, halves, true).tell("client", get(1)), "look-up");
  t.is(lookUp?.message.wanted, "table");
});

test("with refresh on miss, one hit in 400 finds its route expired", (t) => {
  const setup = {
    config: configure({ routeCacheRefresh: "on-miss" }),
    routes: mapOf(halves),
    metadata,
  };
  const asked = (drawn: number) =>
    createRoleHarness(requestRouter, setup, { pick: (count) => Math.min(drawn, count - 1) }).tell(
      "c",
      get(1),
    );
  t.deepEqual(marks(asked(2_621)), ["cache-miss", "metadata-lookup"]);
  t.deepEqual(marks(asked(2_622)), ["cache-hit"]);
});

test("a request that misses the cache waits for its lookup", (t) => {
  const cold = router({}, halves, true);
  const asked = cold.tell("client", get(1));
  t.deepEqual(marks(asked), ["cache-miss", "metadata-lookup"]);
  t.deepEqual(sent(asked, "forward"), []);
  const routes = [halves[0]!];
  const answered = cold.tell("metadata-a", found(1, routes));
  t.deepEqual(
    sent(answered, "forward").map(({ to }) => to),
    ["storage-a" as Address],
  );
  t.deepEqual(marks(cold.tell("client", get(2))), ["cache-hit", "metadata-lookup"]);
});

test("a crash empties the cache", (t) => {
  const setup = { config: configure(), routes: mapOf(halves), metadata };
  const again = createRoleHarness(requestRouter, setup, { restarted: true });
  t.deepEqual(marks(again.tell("client", get(1))), ["cache-miss", "metadata-lookup"]);
});

test("a lookup at a slow metadata server is hedged to others with increasing delays", (t) => {
  const cold = router({}, halves, true);
  const [first] = sent(cold.tell("client", get(1)), "look-up");
  const later = [5, 10, 15, 20, 25, 30, 35].map((at) =>
    sent(cold.fire("hedge", ms(at)), "look-up"),
  );
  t.deepEqual(
    later.map((lookUps) => lookUps.length),
    [1, 0, 1, 0, 0, 0, 1],
  );
  t.not(later[0]![0]!.to, first!.to);
});

test("a request is definitely rejected if no server responds to its lookup", (t) => {
  const cold = router({}, halves, true);
  cold.tell("client", get(1));
  const refused = sent(cold.fire("hedge", ms(900)), "rejected");
  t.deepEqual(
    refused.map(({ to, message }) => [to, message.reason]),
    [["client" as Address, "no-leader"]],
  );
});

test("a table unknown to the metadata service is treated as nonexistent", (t) => {
  const cold = router({}, halves, true);
  cold.tell("client", get(1));
  const asked = cold.tell("metadata-a", found(1, []));
  t.is(sent(asked, "rejected")[0]?.message.reason, "unsupported");
});

test("a full cache evicts its oldest route", (t) => {
  const small = router({ routeCacheSize: 1 }, halves);
  t.deepEqual(marks(small.tell("client", get(1, "key-0"))).slice(0, 1), ["cache-hit"]);
  t.deepEqual(marks(small.tell("client", get(2, "key-1"))).slice(0, 1), ["cache-miss"]);
  const routes = [halves[1]!];
  const answered = small.tell("metadata-a", found(2, routes, "key-1"));
  t.is(sent(answered, "forward").length, 1);
  t.deepEqual(marks(small.tell("client", get(3, "key-0"))).slice(0, 1), ["cache-miss"]);
});

test("a route evicted during its refresh is cached again", (t) => {
  const small = router({ routeCacheSize: 1 }, halves);
  t.deepEqual(marks(small.tell("client", get(1, "key-0"))).slice(0, 1), ["cache-hit"]);
  small.tell("client", get(2, "key-1"));
  small.tell("metadata-a", found(2, [halves[1]!], "key-1"));
  small.tell("metadata-b", found(1, [halves[0]!], "key-0"));
  t.deepEqual(marks(small.tell("client", get(3, "key-0"))).slice(0, 1), ["cache-hit"]);
});

test("a request without a table name keeps its key unchanged and causes no lookups", (t) => {
  const members = ["storage-a", "storage-b", "storage-c"] as Address[];
  const routes = createSingleRouteMap(members, members[1]);
  const sole = createRoleHarness(requestRouter, { config: configure(), routes, metadata: [] });
  const { table, ...request } = put(1);
  t.is(table, "t");
  const asked = sole.tell("client", request);
  t.deepEqual(sent(asked, "forward"), [
    { to: members[1]!, message: { kind: "forward", turn: 1, request } },
  ]);
  t.deepEqual(marks(asked), []);
});

test("an eventually consistent read can go to any replica, and a strongly consistent read only to the leader", (t) => {
  const parts = 1 << 20;
  const nodeOf = (drawn: number, consistency: "eventual" | "strong") => {
    const setup = { config: configure(), routes: mapOf(halves), metadata };
    const pick = (count: number): number => (count === parts ? Math.floor(drawn * parts) : 0);
    const asked = createRoleHarness(requestRouter, setup, { pick }).tell("c", {
      ...get(1),
      consistency,
    });
    return sent(asked, "forward")[0]?.to;
  };
  const draws = [0.1, 0.5, 0.9];
  t.deepEqual(
    draws.map((drawn) => nodeOf(drawn, "eventual")),
    ["storage-a", "storage-b", "storage-c"] as Address[],
  );
  t.deepEqual(new Set(draws.map((drawn) => nodeOf(drawn, "strong"))), new Set(["storage-a"]));
});

test("a timeout on one partition does not change the leader hints of others", (t) => {
  const warm = router();
  warm.tell("client", get(1, "key-0"), 1);
  warm.tell("client", get(2, "key-1"), 1);
  warm.tell("storage-b", done(2), ms(2));
  warm.fire("sweep", ms(301));
  const next = (key: string, request: number) =>
    sent(warm.tell("client", put(request, key), ms(302)), "forward")[0]?.to;
  t.is(next("key-0", 3), "storage-b" as Address, "another member is believed in");
  t.is(next("key-1", 4), "storage-b" as Address, "as before");
});

test("a newer route sets the leader hint, but the same route again does not override hints from replicas", (t) => {
  const warm = router();
  warm.tell("client", put(1));
  const leader = "p1@storage-c" as Address;
  warm.tell("storage-a", { kind: "not-leader", request: 1 as RequestId, leader });
  const next = (request: number, routes: typeof halves) => {
    warm.tell("metadata-a", found(0, routes));
    return sent(warm.tell("client", put(request)), "forward")[0]?.to;
  };
  t.is(next(2, [halves[0]!]), "storage-c" as Address);
  t.is(
    next(3, [routeTo("p1", [0, 0.5], { version: 2, leader: "storage-b" })]),
    "storage-b" as Address,
  );
});

test("a request waits for tokens until they arrive or 200 ms have passed", (t) => {
  const tables = new Map([
    ["t", { name: "t", capacity: { mode: "provisioned", read: 5, write: 5 } } as const],
  ]);
  const config = configure({ admissionCreditUnits: 0 });
  const admission = ["gac-1" as Address];
  const one = createRoleHarness(requestRouter, {
    config,
    routes: mapOf(halves),
    metadata,
    admission,
    tables,
  });
  t.deepEqual(marks(one.tell("client", put(1))), ["waits-for-tokens"]);
  t.deepEqual(one.tell("client", put(1)), [], "the network's copy of it");
  const limit = { mode: "provisioned", limit: "provisioned" } as const;
  const grant = { spent: 0, granted: 1, share: 1, limit, peak: 0, saved: false };
  const tokens = { kind: "tokens", table: "t", ask: 1, read: grant, write: grant } as const;
  t.is(sent(one.tell("gac-1", tokens), "forward").length, 1);
  one.tell("client", put(2), ms(100));
  t.is(sent(one.fire("tokens", ms(300)), "rejected")[0]?.message.reason, "throttled");
});

for (const kind of ["wrong-partition", "not-leader"] as const) {
  test(`a duplicate of a ${kind} response does not make the router send a write twice`, (t) => {
    const warm = router();
    const [first] = sent(warm.tell("client", put(1)), "forward");
    const redirect = (turn: number, version: number) => {
      const response = { request: 1 as RequestId, turn };
      const newer = [routeTo("p3", [0, 0.5], { version })];
      const asked = warm.tell(
        "storage-a",
        kind === "not-leader"
          ? { kind, ...response, leader: "p1@storage-a" as Address }
          : { kind, ...response, partition: "p1", newer },
      );
      return sent([...asked, ...warm.fire("retry", ms(50))], "forward");
    };
    const [second] = redirect(first!.message.turn, 2);
    t.is(second?.to, "storage-a" as Address);
    t.deepEqual(redirect(first!.message.turn, 3), []);
    t.is(redirect(second!.message.turn, 4).length, 1);
  });
}
