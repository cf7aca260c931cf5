import test from "ava";
import type { Address } from "../../../kernel/role.ts";
import { pointAt } from "../../../parts/items/key-range.ts";
import { itemKey } from "../../../parts/items/primary-key.ts";
import type { Done, PageItem, Query, RequestId } from "../../../parts/requests/operation.ts";
import type { Bug } from "../bugs.ts";
import { configure } from "../config.ts";
import type { PagePart } from "../messages/internal-requests.ts";
import type { Route } from "../messages/routing.ts";
import type { IndexSpec, TableSpec } from "../tables.ts";
import { requestRouter } from "./request-router.ts";
import { getKeyJustBefore, getRemainingRange } from "./requests.ts";
import {
  createRoleHarness,
  halves,
  item,
  mapOf,
  page,
  routeTo,
  scan,
  sent,
} from "./role-harness.test-helper.ts";

const metadata = ["metadata-a"] as Address[];

const byTotal: IndexSpec = { name: "by-total", kind: "local", sort: "total" };
const table: TableSpec = { name: "t", capacity: { mode: "on-demand" }, indexes: [byTotal] };
const tables = new Map([["t", table]]);

const router = (routes: readonly Route[] = halves, bugs: readonly Bug[] = []) =>
  createRoleHarness(requestRouter, {
    config: configure({ bugs }),
    routes: mapOf(routes),
    metadata,
    tables,
  });

type Router = ReturnType<typeof router>;

const first = (one: Router, request: Parameters<Router["deliver"]>[1]) =>
  sent(one.deliver("client", request), "forward")[0]!.message;

// key-0 and key-4 are in the lower half of the hash space, key-1 and key-2 in the upper one.
test("a scan queries the partitions in order and combines their pages", (t) => {
  const one = router();
  const asked = first(one, scan(1));
  t.is(asked.partition, "p1");
  const [next] = sent(
    one.deliver("storage-a", page(asked, [item("key-0"), item("key-4")])),
    "forward",
  );
  t.is(next?.message.partition, "p2");
  const { request } = next!.message;
  t.is(request.kind === "scan" ? getRemainingRange(request).from : undefined, pointAt(0.5));
  const answer = sent(one.deliver("storage-b", page(next!.message, [item("key-1")])), "done");
  t.deepEqual(
    answer.map(({ to }) => to),
    ["client" as Address],
  );
  const { message } = answer[0]!;
  t.is(message.request, 1 as RequestId);
  t.is(message.units, 2);
  t.deepEqual(message.page, {
    items: [item("key-0"), item("key-4"), item("key-1")],
    last: undefined,
  });
});

test("the next partition gets the remaining limit, and the page ends where that partition stopped", (t) => {
  const one = router();
  const asked = first(one, scan(1, 3));
  const [next] = sent(
    one.deliver("storage-a", page(asked, [item("key-0"), item("key-4")])),
    "forward",
  );
  const request = next!.message.request;
  t.is(request.kind === "scan" ? request.limit : undefined, 1);
  const last = itemKey("key-1");
  const [answer] = sent(
    one.deliver("storage-b", page(next!.message, [item("key-1")], last)),
    "done",
  );
  t.is(answer?.message.page?.last, last);
  t.is(answer?.message.page?.items.length, 3);
});

test("a page that one partition fills is the entire response", (t) => {
  const one = router();
  const asked = first(one, scan(1, 1));
  const done = page(asked, [item("key-0")], itemKey("key-0"));
  const answered = one.deliver("storage-a", done);
  t.deepEqual(sent(answered, "forward"), []);
  t.is(sent(answered, "done")[0]?.message.page?.last, itemKey("key-0"));
});

test("the next partition is sent the bytes read so far, and the page ends at 1 MB", (t) => {
  const one = router();
  const asked = first(one, scan(1));
  t.false("gathered" in asked.request);
  const items = [item("key-0", 400_000), item("key-4", 400_000)];
  const [next] = sent(one.deliver("storage-a", page(asked, items)), "forward");
  t.is((next!.message.request as PagePart).gathered, 800_000);

  const full = router();
  const big = [...items, item("key-5", 400_000)];
  const answered = full.deliver("storage-a", page(first(full, scan(1)), big));
  t.deepEqual(sent(answered, "forward"), []);
  t.is(sent(answered, "done")[0]?.message.page?.last, getKeyJustBefore(pointAt(0.5)));
});

test("a page is rounded up to 4 KB once instead of per partition, with or without a filter", (t) => {
  const [low, high] = [item("key-0", 5_000), item("key-1", 5_000)];
  // Items removed by the filter are still charged.
  const filtered = { read: { items: 1, bytes: 5_000 }, items: [] };
  for (const consistency of ["strong", "eventual"] as const) {
    for (const isFiltered of [false, true]) {
      const one = router();
      const filter = isFiltered ? { filter: { attribute: "state", equals: 1 } } : {};
      const asked = first(one, { ...scan(1), ...filter, consistency });
      const part = (of: typeof asked, items: PageItem[]): Done => {
        const units = consistency === "strong" ? 2 : 1;
        const answer = page(of, items);
        const { page: whole } = answer;
        return { ...answer, units, page: { ...whole!, ...(isFiltered ? filtered : {}) } };
      };
      const [next] = sent(one.deliver("storage-a", part(asked, [low])), "forward");
      const [answer] = sent(one.deliver("storage-b", part(next!.message, [high])), "done");
      t.is(answer?.message.units, consistency === "strong" ? 3 : 1.5);
    }
  }
});

test("attributes that an LSI does not project are charged per fetched item", (t) => {
  const one = router();
  const asked = first(one, { ...scan(1), index: "by-total", fetches: true });
  // Each partition reads 100 bytes of entries and one item of 5,000 bytes.
  const part = (of: typeof asked, key: string): Done => {
    const answer = page(of, [item(key, 5_000)]);
    return { ...answer, units: 3, page: { ...answer.page!, read: { items: 1, bytes: 100 } } };
  };
  const [next] = sent(one.deliver("storage-a", part(asked, "key-0")), "forward");
  const [answer] = sent(one.deliver("storage-b", part(next!.message, "key-1")), "done");
  t.is(answer?.message.units, 2 + 4);
  t.false("read" in answer!.message.page!);
});

test("a late response from one partition is not mistaken for the next one's", (t) => {
  const one = router();
  const asked = first(one, scan(1));
  const done = page(asked, [item("key-0")]);
  one.deliver("storage-a", done);
  t.deepEqual(one.deliver("storage-a", done), []);
  t.is(one.state.pending.size, 1);
});

test("a route refresh for an earlier step does not satisfy the lookup for the next step", (t) => {
  const one = router([halves[0]!]);
  const asked = first(one, scan(1));
  const beyond = one.deliver("storage-a", page(asked, [item("key-0")]));
  t.is(sent(beyond, "look-up").length, 1, "the upper half is not in the cache");
  const found = (key: string, route: Route) =>
    ({ kind: "routes-found", request: 1 as RequestId, key, routes: [route] }) as const;
  t.deepEqual(one.deliver("metadata-a", found("", halves[0]!)), []);
  const [next] = sent(one.deliver("metadata-a", found(pointAt(0.5), halves[1]!)), "forward");
  t.is(next?.message.partition, "p2");
});

test("a partition that has split reports its new end, and the scan continues from there", (t) => {
  const one = router();
  const asked = first(one, scan(1));
  const done = page(asked, [item("key-5")], getKeyJustBefore(pointAt(0.25)));
  const [next] = sent(one.deliver("storage-a", done), "forward");
  const { request } = next!.message;
  t.is(request.kind === "scan" ? getRemainingRange(request).from : undefined, pointAt(0.25));
});

test("items that a lagging follower still has from the other half are not returned twice", (t) => {
  const routes = [
    routeTo("p1", [0, 0.25], { version: 5 }),
    routeTo("p3", [0.25, 1], { version: 6 }),
  ];
  const one = router(routes);
  const asked = first(one, scan(1));
  // key-5 hashes to 0.10 of the space, key-0 to 0.27.
  const [next] = sent(
    one.deliver("storage-a", page(asked, [item("key-5"), item("key-0")])),
    "forward",
  );
  const [answer] = sent(one.deliver("storage-a", page(next!.message, [item("key-0")])), "done");
  t.deepEqual(answer?.message.page?.items, [item("key-5"), item("key-0")]);
});

const query = (backwards: boolean): Query => ({
  kind: "query",
  request: 1 as RequestId,
  table: "t",
  key: "key-0",
  wanted: { kind: "all" },
  backwards,
  consistency: "strong",
  limit: undefined,
  startAfter: undefined,
});

/** Puts key-0's items with sort keys below 10 in one partition and the rest in another. */
const cutThrough = (): Route[] => {
  const at = itemKey("key-0", 10);
  const [lower, upper] = halves;
  return [
    { ...lower!, range: { from: "", to: at } },
    { ...upper!, range: { from: at, to: undefined } },
  ];
};

test("a query visits every partition that holds its items, in either direction", (t) => {
  for (const backwards of [false, true]) {
    const one = router(cutThrough());
    const asked = first(one, query(backwards));
    const order = backwards ? ["p2", "p1"] : ["p1", "p2"];
    t.is(asked.partition, order[0]);
    t.is(asked.request.key, itemKey("key-0"));
    const [low, high] = [item("key-0", 100, 9), item("key-0", 100, 10)];
    const answers = backwards ? [high, low] : [low, high];
    const [next] = sent(
      one.deliver(backwards ? "storage-b" : "storage-a", page(asked, [answers[0]!])),
      "forward",
    );
    t.is(next?.message.partition, order[1]);
    const node = backwards ? "storage-a" : "storage-b";
    const [answer] = sent(one.deliver(node, page(next!.message, [answers[1]!])), "done");
    t.deepEqual(answer?.message.page, { items: answers, last: undefined });
  }
});

test("a query whose items are in one partition visits no other", (t) => {
  const one = router();
  const asked = first(one, query(false));
  const answered = one.deliver("storage-a", page(asked, []));
  t.deepEqual(sent(answered, "done")[0]?.message.page, { items: [], last: undefined });
});

test("a buggy router that stops after the first partition omits the rest of a scan", (t) => {
  const one = router(halves, ["page-without-what-lies-behind"]);
  const asked = first(one, scan(1));
  const [answer] = sent(one.deliver("storage-a", page(asked, [item("key-0")])), "done");
  t.deepEqual(answer?.message.page, { items: [item("key-0")], last: undefined });
});
