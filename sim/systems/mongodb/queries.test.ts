import test from "ava";
import type { Response } from "../../parts/requests/operation.ts";
import { getResponseValue, replicaSet } from "./replica-set.test-helper.ts";

type Members = ReturnType<typeof replicaSet>;

/** Creates orders 1 to 9 of a shop on all members. Every third order is Ann's. */
function shop(): Members {
  const set = replicaSet({ a: {}, b: {}, c: {} });
  set.run(3);
  for (let order = 1; order <= 9; order += 1) {
    const customer = order % 3 === 0 ? "ann" : "bob";
    put(set, order, customer);
  }
  set.run(1);
  return set;
}

const put = (set: Members, sort: number, customer: string, consistency = "majority") =>
  set.ask("a", {
    kind: "put",
    table: "orders",
    key: "shop",
    sort,
    value: `of ${sort}`,
    attributes: { customer },
    consistency,
  });

const asked = {
  kind: "query",
  table: "orders",
  key: "shop",
  wanted: { kind: "all" },
  backwards: false,
  consistency: "local",
  limit: undefined,
  startAfter: undefined,
} as const;

const byCustomer = { ...asked, key: "ann", index: "customer" } as const;

const sorts = (answer: Response | undefined): unknown =>
  answer?.kind === "done"
    ? answer.page?.items.map(({ sort, of }) => of?.sort ?? sort)
    : getResponseValue(answer);

test("a query returns the documents with one key in sort key order", (t) => {
  const set = shop();
  t.deepEqual(sorts(set.ask("a", asked)()), [1, 2, 3, 4, 5, 6, 7, 8, 9]);
  const between = {
    ...asked,
    wanted: { kind: "between", low: 3, high: 5 },
    backwards: true,
  } as const;
  t.deepEqual(sorts(set.ask("b", between)()), [5, 4, 3]);
});

test("an index query returns each document that currently has the value, once", (t) => {
  const set = shop();
  t.deepEqual(sorts(set.ask("a", byCustomer)()), [3, 6, 9]);
  put(set, 6, "bob");
  set.ask("a", { kind: "delete", table: "orders", key: "shop", sort: 9 });
  t.deepEqual(sorts(set.ask("a", byCustomer)()), [3]);
});

test("an update keeps a document's index entry", (t) => {
  const set = shop();
  set.ask("a", { kind: "put", key: "x", value: 1, attributes: { customer: "ann" } });
  set.ask("a", { kind: "update", key: "x", add: 1 });
  const { table: _, ...plain } = byCustomer;
  const answer = set.ask("a", plain)();
  t.deepEqual(answer?.kind === "done" && answer.page?.items.map(({ value }) => value), [2]);
});

test("with read concern majority, both documents and indexes show only majority-committed data", (t) => {
  const set = shop();
  set.cut("a", "b");
  set.cut("a", "c");
  put(set, 6, "bob", "w:1");
  t.deepEqual(sorts(set.ask("a", byCustomer)()), [3, 9]);
  t.deepEqual(sorts(set.ask("a", { ...byCustomer, consistency: "majority" })()), [3, 6, 9]);
});

test("a scan continues after the previous page and skips internal session records", (t) => {
  const set = shop();
  set.ask("a", { kind: "transact-write", key: "", actions: [], token: "once" });
  const found: unknown[] = [];
  let startAfter: string | undefined;
  do {
    const answer = set.ask("a", {
      kind: "scan",
      table: "orders",
      key: "",
      consistency: "local",
      limit: 4,
      startAfter,
    })();
    found.push(...(sorts(answer) as unknown[]));
    startAfter = answer?.kind === "done" ? answer.page?.last : undefined;
  } while (startAfter !== undefined);
  t.deepEqual(found, [1, 2, 3, 4, 5, 6, 7, 8, 9]);
});
