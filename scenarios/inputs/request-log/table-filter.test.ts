import test from "ava";
import { listPreloadedItems } from "../../../sim/client/request-log/initial-table-state.ts";
import { entryToCall } from "../../../sim/client/request-log/recorded-load.ts";
import { recorded } from "../../../sim/client/workload/workload.ts";
import { readRequestLog } from "./read-log.ts";

const posts = { name: "posts", partitionKey: "author", sortKey: "id" };

const event = (eventName: string, requestParameters: object): string =>
  JSON.stringify({ eventTime: "2026-05-04T10:00:00Z", eventID: "1", eventName, requestParameters });

test("the table's key schema decides which attribute is the partition key", (t) => {
  const logs = [
    ["p0", "p1"].map((id) => event("PutItem", { key: { id, author: "a" } })),
    ["time,operation,id,author", "1,put,p0,a", "2,put,p1,a"],
  ];
  for (const lines of logs) {
    const { keyNames, sorts, remarks } = readRequestLog(lines, { table: posts });
    t.deepEqual([keyNames, sorts, remarks], [["a"], ["p0", "p1"], []]);
  }
  t.regex(
    readRequestLog(logs[0]!).remarks!.join(),
    /partition key is assumed to be id; .* --table/,
  );
});

test("items with different sort keys stay different items", (t) => {
  const log = readRequestLog([
    "time,op,pk,sk,bytes",
    "1,get,a,x,9000",
    "2,get,a,y,100",
    "3,put,a,y,",
  ]);
  const workload = { ...recorded({ log }), reads: "strong" };
  t.deepEqual(log.bytes, [9_000, 100, 100]);
  t.like(listPreloadedItems(workload), [
    { sort: "x", bytes: 9_000 },
    { sort: "y", bytes: 100 },
  ]);
  t.like(
    entryToCall(workload, 2, () => 0),
    { key: "a", sort: "y" },
  );
});

test("only the table's own requests are replayed", (t) => {
  const lines = [
    "time,op,key,table",
    "1,put,a,audit",
    "2,put,a,users",
    "3,put,b,audit",
    "4,put,c,users",
  ];
  const read = (name?: string, count = 5) =>
    readRequestLog(lines.slice(0, count), { table: { name } });
  t.deepEqual(read("users").keyNames, ["a", "c"]);
  t.deepEqual(read("users").remarks, ["ignored 2 requests to audit: the table is users"]);
  t.deepEqual(read("users", 2).remarks, [
    "the log is of the table audit, and was applied to users",
  ]);
  t.throws(() => read("orders"), {
    message: /no requests to the table orders, only 2 requests to audit/,
  });
  t.is(read().keyNames.length, 4);
  t.regex(read().remarks!.join(), /pass --table to select one/);
});

test("unused columns and properties are reported", (t) => {
  t.deepEqual(readRequestLog(["time,op,key,id,latency", "1,put,a,7,3"]).remarks, [
    "ignored columns: id, latency",
  ]);
  t.deepEqual(readRequestLog([event("PutItem", { key: "a", conditionExpression: "x" })]).remarks, [
    "ignored properties: conditionExpression",
  ]);
});

test("CloudTrail batches are replayed item by item, and transactions are named", (t) => {
  const [first, second] = [{ id: "a" }, { id: "b" }];
  const requestItems = [
    { operation: "Put", key: first },
    { operation: "Delete", key: second },
  ];
  const log = readRequestLog([
    event("BatchWriteItem", { requestItems }),
    event("BatchGetItem", { requestItems: [{ keys: [first, second] }] }),
    event("TransactWriteItems", { requestItems }),
  ]);
  t.deepEqual(log.operations, ["put", "delete", "get", "get"]);
  t.regex(log.rejected[0]!.why, /"TransactWriteItems" cannot be replayed/);
});

test("spreadsheet serial dates are dates, and an ambiguous number is reported", (t) => {
  const read = (name: string, ...times: string[]) =>
    readRequestLog([`${name},op,key`, ...times.map((time) => `${time},put,a`)]);
  const serial = ["46200.5", "46200.50001157"];
  t.deepEqual(read("time", ...serial).times, [0, 1_000_000]);
  t.deepEqual(
    readRequestLog(serial.map((time) => `{"time":${time},"op":"put","key":"a"}`)).times,
    [0, 1_000_000],
  );
  t.deepEqual(read("time_s", ...serial).times, [0, 12]);
  t.throws(() => read("time", "46200.5", "46200.50001"), {
    message: /ambiguous time .* time_days/,
  });
  t.deepEqual(read("time_days", "46200.5", "46200.50001").times, [0, 864_000]);
  t.regex(read("time", "46200.5", "46200.75").remarks!.join(), /read as seconds/);
});
