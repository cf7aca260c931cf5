import test from "ava";
import type { Address } from "../../../kernel/role.ts";
import { ms } from "../../../kernel/time.ts";
import { itemKey } from "../../../parts/items/primary-key.ts";
import type { RequestId } from "../../../parts/requests/operation.ts";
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
  const effects = router().deliver("client", put(1, "key-1"));
  t.deepEqual(sent(effects, "forward"), [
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
  const effects = router().deliver("client", get(1));
  t.deepEqual(marks(effects), ["cache-hit", "metadata-lookup"]);
  t.is(sent(effects, "forward").length, 1, "the request does not wait for the lookup");
  const [lookup] = sent(effects, "look-up");
  t.is(lookup?.message.key, itemKey("key-0"));
});

test("an empty cache sends no more lookups than a full one", (t) => {
  const countLookups = (cold: boolean): number => {
    const harness = router({}, halves, cold);
    const requests = Array.from({ length: 20 }, (_, index) => get(index, `key-${index}`));
    return requests.flatMap((request) => sent(harness.deliver("client", request), "look-up"))
      .length;
  };
  t.is(countLookups(false), 20);
  t.is(countLookups(true), 20);
});

test("with refresh on miss, a full cache sends no lookups and an empty one fetches the whole table", (t) => {
  const changes = { routeCacheRefresh: "on-miss", routeCacheMissRate: 0 } as const;
  t.deepEqual(sent(router(changes).deliver("client", get(1)), "look-up"), []);
  const [lookup] = sent(router(changes, halves, true).deliver("client", get(1)), "look-up");
  t.is(lookup?.message.wanted, "table");
});

test("with refresh on miss, one hit in 400 finds its route expired", (t) => {
  const setup = {
    config: configure({ routeCacheRefresh: "on-miss" }),
    routes: mapOf(halves),
    metadata,
  };
  const requestWithDraw = (drawn: number) =>
    createRoleHarness(requestRouter, setup, {
      pick: (count) => Math.min(drawn, count - 1),
    }).deliver("c", get(1));
  t.deepEqual(marks(requestWithDraw(2_621)), ["cache-miss", "metadata-lookup"]);
  t.deepEqual(marks(requestWithDraw(2_622)), ["cache-hit"]);
});

test("a request that misses the cache waits for its lookup", (t) => {
  const cold = router({}, halves, true);
  const effects = cold.deliver("client", get(1));
  t.deepEqual(marks(effects), ["cache-miss", "metadata-lookup"]);
  t.deepEqual(sent(effects, "forward"), []);
  const routes = [halves[0]!];
  const afterLookup = cold.deliver("metadata-a", found(1, routes));
  t.deepEqual(
    sent(afterLookup, "forward").map(({ to }) => to),
    ["storage-a" as Address],
  );
  t.deepEqual(marks(cold.deliver("client", get(2))), ["cache-hit", "metadata-lookup"]);
});

test("a crash empties the cache", (t) => {
  const setup = { config: configure(), routes: mapOf(halves), metadata };
  const restarted = createRoleHarness(requestRouter, setup, { restarted: true });
  t.deepEqual(marks(restarted.deliver("client", get(1))), ["cache-miss", "metadata-lookup"]);
});

test("a lookup at a slow metadata server is hedged to others with increasing delays", (t) => {
  const cold = router({}, halves, true);
  const [first] = sent(cold.deliver("client", get(1)), "look-up");
  const later = [5, 10, 15, 20, 25, 30, 35].map((at) =>
    sent(cold.fire("hedge", ms(at)), "look-up"),
  );
  t.deepEqual(
    later.map((lookups) => lookups.length),
    [1, 0, 1, 0, 0, 0, 1],
  );
  t.not(later[0]![0]!.to, first!.to);
});

test("a request is definitely rejected if no server responds to its lookup", (t) => {
  const cold = router({}, halves, true);
  cold.deliver("client", get(1));
  const rejections = sent(cold.fire("hedge", ms(900)), "rejected");
  t.deepEqual(
    rejections.map(({ to, message }) => [to, message.reason]),
    [["client" as Address, "no-leader"]],
  );
});

test("a table unknown to the metadata service is treated as nonexistent", (t) => {
  const cold = router({}, halves, true);
  cold.deliver("client", get(1));
  const effects = cold.deliver("metadata-a", found(1, []));
  t.is(sent(effects, "rejected")[0]?.message.reason, "unsupported");
});

test("a full cache evicts its oldest route", (t) => {
  const small = router({ routeCacheSize: 1 }, halves);
  t.deepEqual(marks(small.deliver("client", get(1, "key-0"))).slice(0, 1), ["cache-hit"]);
  t.deepEqual(marks(small.deliver("client", get(2, "key-1"))).slice(0, 1), ["cache-miss"]);
  const routes = [halves[1]!];
  const afterLookup = small.deliver("metadata-a", found(2, routes, "key-1"));
  t.is(sent(afterLookup, "forward").length, 1);
  t.deepEqual(marks(small.deliver("client", get(3, "key-0"))).slice(0, 1), ["cache-miss"]);
});

test("a route evicted during its refresh is cached again", (t) => {
  const small = router({ routeCacheSize: 1 }, halves);
  t.deepEqual(marks(small.deliver("client", get(1, "key-0"))).slice(0, 1), ["cache-hit"]);
  small.deliver("client", get(2, "key-1"));
  small.deliver("metadata-a", found(2, [halves[1]!], "key-1"));
  small.deliver("metadata-b", found(1, [halves[0]!], "key-0"));
  t.deepEqual(marks(small.deliver("client", get(3, "key-0"))).slice(0, 1), ["cache-hit"]);
});

test("a request without a table name keeps its key unchanged and causes no lookups", (t) => {
  const members = ["storage-a", "storage-b", "storage-c"] as Address[];
  const routes = createSingleRouteMap(members, members[1]);
  const harness = createRoleHarness(requestRouter, { config: configure(), routes, metadata: [] });
  const { table, ...request } = put(1);
  t.is(table, "t");
  const effects = harness.deliver("client", request);
  t.deepEqual(sent(effects, "forward"), [
    { to: members[1]!, message: { kind: "forward", turn: 1, request } },
  ]);
  t.deepEqual(marks(effects), []);
});

test("an eventually consistent read can go to any replica, and a strongly consistent read only to the leader", (t) => {
  const parts = 1 << 20;
  const findRecipient = (drawn: number, consistency: "eventual" | "strong") => {
    const setup = { config: configure(), routes: mapOf(halves), metadata };
    const pick = (count: number): number => (count === parts ? Math.floor(drawn * parts) : 0);
    const effects = createRoleHarness(requestRouter, setup, { pick }).deliver("c", {
      ...get(1),
      consistency,
    });
    return sent(effects, "forward")[0]?.to;
  };
  const draws = [0.1, 0.5, 0.9];
  t.deepEqual(
    draws.map((drawn) => findRecipient(drawn, "eventual")),
    ["storage-a", "storage-b", "storage-c"] as Address[],
  );
  t.deepEqual(
    new Set(draws.map((drawn) => findRecipient(drawn, "strong"))),
    new Set(["storage-a"]),
  );
});

test("a timeout on one partition does not change the leader hints of others", (t) => {
  const warm = router();
  warm.deliver("client", get(1, "key-0"), 1);
  warm.deliver("client", get(2, "key-1"), 1);
  warm.deliver("storage-b", done(2), ms(2));
  warm.fire("sweep", ms(301));
  const findNextRecipient = (key: string, request: number) =>
    sent(warm.deliver("client", put(request, key), ms(302)), "forward")[0]?.to;
  t.is(
    findNextRecipient("key-0", 3),
    "storage-b" as Address,
    "the timeout moves the hint to another member",
  );
  t.is(findNextRecipient("key-1", 4), "storage-b" as Address, "the other partition keeps its hint");
});

test("a newer route sets the leader hint, but the same route again does not override hints from replicas", (t) => {
  const warm = router();
  warm.deliver("client", put(1));
  const leader = "p1@storage-c" as Address;
  warm.deliver("storage-a", { kind: "not-leader", request: 1 as RequestId, leader });
  const findNextRecipient = (request: number, routes: typeof halves) => {
    warm.deliver("metadata-a", found(0, routes));
    return sent(warm.deliver("client", put(request)), "forward")[0]?.to;
  };
  t.is(findNextRecipient(2, [halves[0]!]), "storage-c" as Address);
  t.is(
    findNextRecipient(3, [routeTo("p1", [0, 0.5], { version: 2, leader: "storage-b" })]),
    "storage-b" as Address,
  );
});

test("a request waits for tokens until they arrive or 200 ms have passed", (t) => {
  const tables = new Map([
    ["t", { name: "t", capacity: { mode: "provisioned", read: 5, write: 5 } } as const],
  ]);
  const config = configure({ admissionCreditUnits: 0 });
  const admission = ["gac-1" as Address];
  const harness = createRoleHarness(requestRouter, {
    config,
    routes: mapOf(halves),
    metadata,
    admission,
    tables,
  });
  t.deepEqual(marks(harness.deliver("client", put(1))), ["waits-for-tokens"]);
  t.deepEqual(harness.deliver("client", put(1)), [], "a network duplicate is ignored");
  const limit = { mode: "provisioned", limit: "provisioned" } as const;
  const grant = { spent: 0, granted: 1, share: 1, limit, peak: 0, saved: false };
  const tokens = { kind: "tokens", table: "t", ask: 1, read: grant, write: grant } as const;
  t.is(sent(harness.deliver("gac-1", tokens), "forward").length, 1);
  harness.deliver("client", put(2), ms(100));
  t.is(sent(harness.fire("tokens", ms(300)), "rejected")[0]?.message.reason, "throttled");
});

for (const kind of ["wrong-partition", "not-leader"] as const) {
  test(`a duplicate of a ${kind} response does not make the router send a write twice`, (t) => {
    const warm = router();
    const [first] = sent(warm.deliver("client", put(1)), "forward");
    const redirect = (sequenceNumber: number, version: number) => {
      const response = { request: 1 as RequestId, turn: sequenceNumber };
      const newer = [routeTo("p3", [0, 0.5], { version })];
      const effects = warm.deliver(
        "storage-a",
        kind === "not-leader"
          ? { kind, ...response, leader: "p1@storage-a" as Address }
          : { kind, ...response, partition: "p1", newer },
      );
      return sent([...effects, ...warm.fire("retry", ms(50))], "forward");
    };
    const [second] = redirect(first!.message.turn, 2);
    t.is(second?.to, "storage-a" as Address);
    t.deepEqual(redirect(first!.message.turn, 3), []);
    t.is(redirect(second!.message.turn, 4).length, 1);
  });
}
