import test from "ava";
import type { Request, RequestId } from "../requests/operation.ts";
import { applyRequest, emptyStore, readStorePage } from "./item-store.ts";
import { executeMeteredRequest } from "./metered-request.ts";

const request = 1 as RequestId;
const put = { kind: "put", request, key: "k", value: 7, bytes: 900, condition: undefined } as const;
const get = { kind: "get", request, key: "k", consistency: "strong" } as const;
const add = {
  kind: "update",
  request,
  key: "k",
  add: 3,
  bytes: 900,
  condition: undefined,
} as const;
const remove = { kind: "delete", request, key: "k", condition: undefined } as const;
const page = { request, consistency: "strong", limit: undefined, startAfter: undefined } as const;
const scan = { ...page, kind: "scan", key: "" } as const;

const answers = (...requests: readonly Request[]) => {
  const store = emptyStore();
  return requests.map((each) => executeMeteredRequest(store, each));
};

test("a put item can be read, and a deleted item cannot", (t) => {
  t.deepEqual(answers(get, put, get, remove, get), [
    { kind: "done", request, value: undefined, version: 0, units: 1 },
    { kind: "done", request, value: 7, version: 1, units: 1 },
    { kind: "done", request, value: 7, version: 1, units: 1 },
    { kind: "done", request, value: undefined, version: 2, units: 1 },
    { kind: "done", request, value: undefined, version: 0, units: 1 },
  ]);
});

test("a write whose condition fails changes nothing", (t) => {
  const onlyNew = { ...put, value: 8, condition: { kind: "absent" } } as const;
  const [, refused, read] = answers(put, onlyNew, get);
  t.like(refused, { kind: "rejected", reason: "condition-failed" });
  t.like(read, { kind: "done", value: 7, version: 1 });
});

test("an update adds to a number and is rejected for a string", (t) => {
  const [first, second, , third] = answers(add, add, { ...put, value: "text" }, add);
  t.like(first, { kind: "done", value: 3 });
  t.like(second, { kind: "done", value: 6 });
  t.like(third, { kind: "rejected", reason: "unsupported" });
});

test("queries return matching sort keys in order, page by page, in both directions", (t) => {
  const store = emptyStore();
  for (const sort of [10, 9, 1, 30, 2])
    applyRequest(store, { ...put, key: "c", sort, value: sort });
  applyRequest(store, { ...put, key: "d", sort: 5, value: 5 });
  const query = { ...page, kind: "query", key: "c", backwards: false } as const;
  const wanted = { kind: "at-least", value: 2 } as const;
  const values = (asked: Parameters<typeof readStorePage>[1]) =>
    readStorePage(store, asked, 3).items.map(({ value }) => value);
  const first = readStorePage(store, { ...query, wanted }, 3);
  t.deepEqual(values({ ...query, wanted }), [2, 9, 10]);
  t.deepEqual(values({ ...query, wanted, startAfter: first.last }), [30]);
  t.deepEqual(values({ ...query, wanted, backwards: true }), [30, 10, 9]);
  t.is(readStorePage(store, scan, 9).items.length, 6);
  t.is(readStorePage(store, scan, 9).last, undefined);
});
