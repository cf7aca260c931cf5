/** Tests the same requests in the formats that Windows, spreadsheets and services export. */

import test from "ava";
import type { RecordedLog } from "../../../sim/client/request-log/recorded-log.ts";
import { readLogText } from "./read-log.ts";

const read = (...lines: string[]): RecordedLog => readLogText([lines.join("\n")]);

/** Formats each entry as its time in ms, operation, key and bytes. */
const entries = (log: RecordedLog): string[] =>
  log.times.map((time, at) =>
    [time / 1_000, log.operations[at], log.keyNames[log.keys[at]!], log.bytes[at]].join(" "),
  );

const whys = (log: RecordedLog): string[] => log.rejected.map(({ line, why }) => `${line}: ${why}`);

const header = ["time", "operation", "key", "bytes", "client"];
const rows = [
  ["2026-12-17T09:00:00.000Z", "GetItem", "user-17", "420", "web-1"],
  ["2026-12-17T09:00:01.500Z", "PutItem", "user-4", "1300", "web-2"],
];
const requests = ["0 get user-17 420", "1500 put user-4 1300"];
const table = (separator: string) => [header, ...rows].map((cells) => cells.join(separator));

for (const [name, separator] of Object.entries({
  commas: ",",
  semicolons: ";",
  tabs: "\t",
  pipes: " | ",
})) {
  test(`${name} separate columns`, (t) => {
    const log = read(...table(separator));
    t.deepEqual(entries(log), requests);
    t.is(log.rejectedCount, 0);
  });
}

test("title lines and empty rows are skipped, and skipped titles are reported", (t) => {
  const log = read("Requests of 17 December 2026", "", ...table(","), ",,,,");
  t.deepEqual(entries(log), requests);
  t.is(log.rejectedCount, 0);
  t.deepEqual(log.remarks, ["the line above the header was skipped"]);
});

test("a table without a header uses the default columns and reports that", (t) => {
  const log = read(...table(",").slice(1));
  t.deepEqual(entries(log), requests);
  t.deepEqual(log.remarks, [
    "the log has no header, so its columns are assumed to be time, operation, key, bytes, client",
  ]);
  t.throws(() => read("a,b,c", "1,2,3"), { message: /expected a header with the columns time/ });
});

test("a canonical column name takes precedence over an alias, and the choice is reported", (t) => {
  const log = read("id,time,operation,pk,size_bytes", "r1,0,PutItem,a,4000", "r2,1,PutItem,a,4000");
  t.deepEqual(entries(log), ["0 put a 4000", "1000 put a 4000"]);
  t.deepEqual(
    log.columns?.map(({ column, name }) => `${column}=${name}`),
    ["key=pk", "time=time", "operation=operation", "bytes=size_bytes"],
  );
});

test("thousands separators are accepted, and ambiguous numbers are rejected", (t) => {
  const sizes = (separator: string, ...texts: string[]) =>
    read(
      ["time", "op", "key", "bytes"].join(separator),
      ...texts.map((text) => ["0", "put", "k", `"${text}"`].join(separator)),
    );
  t.deepEqual(
    sizes(",", "1,300", "1 300", "300,000", "420.0", "1'300", "4.20E+02").bytes,
    [1_300, 1_300, 300_000, 420, 1_300, 420],
  );
  t.deepEqual(sizes(";", "1.300", "420,0").bytes, [1_300, 420]);
  t.deepEqual(whys(sizes(",", "1.300", "1.3")), [
    '2: ambiguous number "1.300": it could be 1300 or a decimal fraction; write it without "."',
    '3: expected a size in whole bytes, got "1.3"',
  ]);
});

test("an item larger than 400 KB is rejected", (t) => {
  const log = read("time,op,key,bytes", "0,put,a,409600", "1,put,b,409601");
  t.deepEqual(entries(log), ["0 put a 409600"]);
  t.deepEqual(whys(log), ["3: expected an item of at most 400 KB, got 409601 bytes"]);
});

test("reversed and concatenated logs keep all requests, sorted by time", (t) => {
  const log = (...times: number[]) =>
    read("time,op,key", ...times.map((time) => `${time},get,at-${time}`));
  t.deepEqual(log(3, 2, 1).keyNames, ["at-1", "at-2", "at-3"]);
  t.deepEqual(log(1, 3, 1, 2).times, [0, 0, 1_000_000, 2_000_000]);
});

test("a last line whose timestamp is a year later is rejected", (t) => {
  const log = read(...table(","), "2027-12-17T09:00:01.500Z,GetItem,user-4,1300,web-2");
  t.deepEqual(entries(log), requests);
  t.deepEqual(whys(log), ["4: the timestamp is 365 days after the rest of the log"]);
});

test("JSON is accepted as lines, as an array, across several lines, and in CloudTrail format", (t) => {
  const objects = rows.map(([time, operation, key, bytes]) => ({ time, operation, key, bytes }));
  const records = rows.map(([eventTime, eventName, pk]) => ({
    eventTime,
    eventName,
    requestParameters: { tableName: "orders", key: { pk }, consistentRead: true },
    requestID: "r",
  }));
  const texts = [
    objects.map((each) => JSON.stringify(each)).join("\n"),
    JSON.stringify(objects),
    JSON.stringify(objects, null, 2),
    objects.map((each) => JSON.stringify(each, null, 2)).join("\n"),
  ];
  for (const text of texts) t.deepEqual(entries(readLogText([text])), requests, text);
  for (const text of [
    JSON.stringify({ Records: records }),
    JSON.stringify({ Records: records }, null, 2),
    records.map((each) => JSON.stringify(each)).join("\n"),
  ]) {
    const log = readLogText([text]);
    t.deepEqual(entries(log), ["0 get user-17 7", "1500 put user-4 6"], text);
    t.deepEqual(log.consistencies, ["strong", "strong"]);
  }
});

test("64-bit IDs remain distinct", (t) => {
  const ids = ["1318271943928471552", "1318271943928471553", "1318271943928471600"];
  const lines = ids.map((id, at) => `{"time":${at},"operation":"PutItem","key":${id}}`);
  t.deepEqual(read(...lines).keyNames, ids);
  t.deepEqual(read("[", lines.join(",\n"), "]").keyNames, ids);
});

test("a malformed JSON document keeps the entries before the error and reports its position", (t) => {
  const good = '{"time":1,"op":"get","key":"k"}';
  const log = read("[", `${good},`, `${good},`, "}", good, "]");
  t.is(log.times.length, 2);
  t.deepEqual(whys(log), ["4: the JSON is malformed here, so the rest of the file cannot be read"]);
  t.deepEqual(whys(read("[", `${good},`, '{"time":1,')), [
    "3: the file ends before this JSON object is closed",
  ]);
});

test("quoted fields may contain separators, quotes and line breaks", (t) => {
  const log = read(
    "time,op,key,comment",
    '0,get,"a,b","two',
    'lines"',
    '1,get,"say ""hi""",x',
    '2,get,5" pipe,x',
  );
  t.deepEqual(log.keyNames, ["a,b", 'say "hi"', '5" pipe']);
  t.is(log.rejectedCount, 0);
});

test("a log can specify whether each read is strongly consistent", (t) => {
  const log = read(
    "time,op,key,consistent",
    "0,get,k,true",
    "1,get,k,false",
    "2,get,k,",
    "3,get,k,x",
  );
  t.deepEqual(log.consistencies, ["strong", "eventual", undefined]);
  t.deepEqual(whys(log), ['5: expected true or false for a consistent read, got "x"']);
});
