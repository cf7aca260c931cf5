import test from "ava";
import type { Address } from "../../../kernel/role.ts";
import { ms } from "../../../kernel/time.ts";
import { itemKey } from "../../../parts/items/primary-key.ts";
import type { RequestId } from "../../../parts/requests/operation.ts";
import type { Bug } from "../bugs.ts";
import { configure } from "../config.ts";
import type { Route } from "../messages/routing.ts";
import { requestRouter } from "./request-router.ts";
import {
  createRoleHarness,
  halves,
  mapOf,
  marks,
  put,
  routeTo,
  sent,
} from "./role-harness.test-helper.ts";

const metadata = ["metadata-a", "metadata-b", "metadata-c"] as Address[];

const router = (bugs: readonly Bug[] = []) =>
  createRoleHarness(requestRouter, {
    config: configure({ bugs }),
    routes: mapOf(halves),
    metadata,
  });

const wrong = (request: number, newer: readonly Route[]) =>
  ({ kind: "wrong-partition", request: request as RequestId, partition: "p1", newer }) as const;

const found = (request: number, routes: readonly Route[]) =>
  ({
    kind: "routes-found",
    request: request as RequestId,
    key: itemKey("key-0"),
    routes,
  }) as const;

const moved = routeTo("p1", [0, 0.5], {
  version: 5,
  leader: "storage-d",
  on: ["storage-d", "storage-e", "storage-f"] as Address[],
});

test("the node at the end of a stale route corrects it", (t) => {
  const one = router();
  one.deliver("client", put(1));
  const again = one.deliver("storage-a", wrong(1, [moved]));
  const [forward] = sent(again, "forward");
  t.is(forward?.to, "storage-d" as Address);
  t.is(forward?.message.version, 5);
  t.deepEqual(marks(again), ["stale-route", "second-hop"]);
  const next = one.deliver("client", put(2));
  t.is(sent(next, "forward")[0]?.to, "storage-d" as Address);
  t.false(marks(next).includes("second-hop"), "the correction is kept");
});

test("the router learns of a split from the parent's node and routes each half separately", (t) => {
  const one = router();
  one.deliver("client", put(1));
  const parts = [
    routeTo("p1", [0, 0.25], { version: 5 }),
    routeTo("p3", [0.25, 0.5], { version: 6, leader: "storage-c" }),
  ];
  // key-0 hashes to 0.27 of the space.
  const [forward] = sent(one.deliver("storage-a", wrong(1, parts)), "forward");
  t.is(forward?.message.partition, "p3");
  t.is(forward?.to, "storage-c" as Address);
});

test("a node with no newer route makes the router query the metadata service", (t) => {
  const one = router();
  one.deliver("client", put(1));
  const asked = one.deliver("storage-a", wrong(1, []));
  t.deepEqual(marks(asked), ["route-miss", "metadata-lookup"]);
  t.deepEqual(sent(asked, "forward"), []);
  const again = one.deliver("metadata-b", found(1, [moved]));
  t.is(sent(again, "forward")[0]?.to, "storage-d" as Address);
  t.deepEqual(marks(again), ["second-hop"]);
});

test("if the metadata service is as stale as the router, the router waits and retries", (t) => {
  const one = router();
  one.deliver("client", put(1));
  one.deliver("storage-a", wrong(1, []));
  const asked = one.deliver("metadata-b", found(1, [halves[0]!]));
  t.deepEqual(sent(asked, "forward"), []);
  t.is(sent(one.fire("retry", ms(20)), "forward")[0]?.to, "storage-a" as Address);
  t.deepEqual(marks(one.deliver("storage-a", wrong(1, []))), ["route-miss", "metadata-lookup"]);
  one.deliver("metadata-b", found(1, [halves[0]!]));
  const refused = sent(one.fire("retry", ms(900)), "rejected");
  t.is(refused[0]?.message.reason, "no-leader");
});

test("an older lookup response does not change a route", (t) => {
  const one = router();
  one.deliver("client", put(1));
  one.deliver("storage-a", wrong(1, [moved]));
  one.deliver("metadata-a", found(1, [halves[0]!]));
  t.is(sent(one.deliver("client", put(2)), "forward")[0]?.to, "storage-d" as Address);
});

test("a late response from a previously tried node does not affect the request", (t) => {
  const one = router();
  one.deliver("client", put(1));
  one.deliver("storage-a", wrong(1, [moved]));
  t.deepEqual(one.deliver("storage-a", wrong(1, [])), []);
  t.is(one.state.pending.size, 1);
});

test("a buggy router that keeps stale routes never delivers the request", (t) => {
  const one = router(["router-keeps-stale-route"]);
  one.deliver("client", put(1));
  t.deepEqual(sent(one.deliver("storage-a", wrong(1, [moved])), "forward"), []);
  t.deepEqual(sent(one.deliver("metadata-a", found(1, [moved])), "forward"), []);
});
