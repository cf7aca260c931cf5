/** Functions that programs written for an earlier release call must keep their behavior. */

import test from "ava";
import { emptyStore } from "../../sim/parts/items/item-store.ts";
import { executeMeteredRequest as respond } from "../../sim/parts/items/metered-request.ts";
import type { RequestId } from "../../sim/parts/requests/operation.ts";
import { readerFor, rowOf, splitCsvLine, timesOutOfOrder } from "./simulator.ts";

test("the lines of a log can be parsed one at a time", (t) => {
  t.deepEqual(splitCsvLine('a,"b,c",d'), ["a", "b,c", "d"]);
  const header = "time,operation,key,bytes";
  const reader = readerFor([header, "0,get,a,10"]);
  t.like(reader, { format: "csv", hasHeader: true });
  t.like(reader.read("1.5,set,b,20"), { time: 1_500_000, operation: "put", key: "b", bytes: 20 });
  t.regex(String(reader.read("1.5,juggle,b,20")), /unknown operation "juggle"/);
  t.false(readerFor(["0,get,a,10"]).hasHeader);
  const json = readerFor(['{"time":0,"op":"get","key":"a"}']);
  t.like(json.read('{"time":2,"op":"get","key":"c"}'), { time: 2_000_000, key: "c" });
  t.is(json.read("2"), "not a JSON object");
  t.is(
    rowOf(() => undefined, "s"),
    "the time is missing",
  );
});

test("times that jump backward or forward are detected", (t) => {
  const seconds = [0, 1, 50, 2, 3, 1].map((second) => second * 1e6);
  t.deepEqual([...timesOutOfOrder(seconds, 1e6).keys()], [2, 5]);
});

test("a table responds to requests", (t) => {
  const request = 1 as RequestId;
  const get = { kind: "get", request, key: "a", consistency: "strong" } as const;
  t.like(respond(emptyStore(), get), { kind: "done", request });
});
