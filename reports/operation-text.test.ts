import test from "ava";
import {
  formatOperation,
  formatOutcome,
  formatRequest,
} from "../properties/outcome/operation-text.ts";
import { createShortHistory } from "./test/sample/short-history.ts";

const only = (entry: Parameters<typeof createShortHistory>[0][number]) =>
  createShortHistory([entry])[0]!;

test("an operation is formatted as its request, and a read includes its result", (t) => {
  t.is(formatRequest(only({ kind: "put", argument: "v2" })), "put k1=v2");
  t.is(formatRequest(only({ kind: "update", argument: 3 })), "update k1 +3");
  t.is(formatRequest(only({ kind: "delete" })), "delete k1");
  t.is(formatRequest(only({ kind: "get", result: "v2" })), "get k1 → v2");
  t.is(formatRequest(only({ kind: "get" })), "get k1 → nothing");
  t.is(formatRequest(only({ kind: "get", outcome: "info" })), "get k1");
});

test("a right-to-left key stays before its value", (t) => {
  const put = { ...only({ kind: "put", argument: 7 }), key: "שלום-4" };
  t.is(formatRequest(put), "put \u2068שלום-4\u2069=7");
});

test("a query shows its range and the number of items returned", (t) => {
  const range = {
    wanted: { kind: "at-least", value: 7 },
    backwards: true,
    limit: 10,
    startAfter: undefined,
    pageOf: undefined,
  } as const;
  const page = { items: [{ key: "k1", sort: 9, value: 1, bytes: 9 }], last: "9" };
  const query = { ...only({ kind: "query" }), range, page };
  t.is(formatRequest(query), "query k1, at least 7, backwards, limit 10 → 1 item, more available");
  const scan = { ...range, wanted: undefined, backwards: false, limit: undefined };
  t.is(formatRequest({ ...only({ kind: "scan" }), key: "t/", range: scan }), "scan t/");
});

test("a throttled request shows which limit was exceeded", (t) => {
  const throttle = {
    exception: "ThrottlingException",
    reason: "TableWriteKeyRangeThroughputExceeded",
    resource: "orders/p2",
  } as const;
  t.is(
    formatOutcome({ ...only({ outcome: "fail", error: "throttled" }), throttle }),
    "failed: throttled (TableWriteKeyRangeThroughputExceeded, orders/p2)",
  );
});

test("a request includes its condition", (t) => {
  const put = only({ kind: "put", argument: "v2" });
  t.is(formatRequest({ ...put, condition: { kind: "absent" } }), "put k1=v2 if it is absent");
  t.is(
    formatRequest({ ...put, condition: { kind: "equals", value: "v1" } }),
    "put k1=v2 if equals v1",
  );
});

test("unknown, unanswered and failed outcomes are formatted differently", (t) => {
  t.is(formatOutcome(only({ outcome: "info", error: "time-out" })), "unknown: time-out");
  t.is(formatOutcome(only({ outcome: "info", completed: undefined })), "no response");
  t.is(formatOutcome(only({ outcome: "fail", error: "no-leader" })), "failed: no-leader");
});

test("a tooltip shows the whole operation on one line", (t) => {
  const read = only({
    kind: "get",
    consistency: "strong",
    result: "v1",
    invoked: 2_000_000,
    attempt: 1,
  });
  t.is(
    formatOperation(read).replace(/\u00a0/g, " "),
    "op 0, client-b-0, attempt 2: strong get k1 → v1; sent at 2.000 s; ok after 1 ms",
  );
});
