import test from "ava";
import type { RecordedLog } from "../../../sim/client/request-log/recorded-log.ts";
import { createStreams } from "../../../sim/kernel/random/random.ts";
import { scratchInMemory } from "../../../sim/kernel/scratch.test-helper.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { readRequestLog } from "./read-log.ts";

/** Formats each entry as its time in ms, operation, key, bytes and client. */
const entries = (log: RecordedLog): string[] =>
  log.times.map((time, at) =>
    [
      time / 1_000,
      log.operations[at],
      log.keyNames[log.keys[at] ?? -1],
      log.bytes[at],
      log.clients[at],
    ].join(" "),
  );

const whys = (log: RecordedLog): string[] => log.rejected.map(({ line, why }) => `${line}: ${why}`);

test("a log in Twitter's format needs no header", (t) => {
  const log = readRequestLog([
    "100,anon-a,20,300,7,get,0",
    "100,anon-b,20,0,9,set,3600",
    "101,anon-a,20,300,7,delete,0",
  ]);
  t.is(log.format, "twitter");
  t.deepEqual(entries(log), [
    "0 get anon-a 320 0",
    "0 put anon-b 20 1",
    "1000 delete anon-a 320 0",
  ]);
  t.is(log.rejectedCount, 0);
});

test("every operation in Twitter's logs is recognized", (t) => {
  const said = "get gets set add replace cas append prepend delete incr decr".split(" ");
  const log = readRequestLog(said.map((operation, at) => `${at},k,1,2,0,${operation},0`));
  t.deepEqual(log.operations, [
    "get",
    "get",
    "put",
    "put-if-absent",
    "put-if-exists",
    "put-if-unchanged",
    "put",
    "put",
    "delete",
    "increment",
    "decrement",
  ]);
});

test("a header names CSV columns in any order, case and spelling", (t) => {
  const log = readRequestLog([
    "Key,Operation,Bytes,Timestamp (ms),Client ID,comment",
    'user#1,PUT,120,1000,web-1,"first, of all"',
    '"a ""b"", c",Read,,1002.5,web-2,',
  ]);
  t.is(log.format, "csv");
  t.deepEqual(entries(log), ["0 put user#1 120 0", '2.5 get a "b", c 8 1']);
});

test("JSON Lines logs use the same column names", (t) => {
  const log = readRequestLog([
    '{"time":"2026-11-22T10:00:00.250Z","op":"get","key":"k1"}',
    '{"time":"2026-11-22T10:00:01Z","op":"set","key":42,"valueBytes":10,"client":"c"}',
  ]);
  t.is(log.format, "jsonl");
  t.deepEqual(entries(log), ["0 get k1 2 -1", "750 put 42 12 0"]);
});

test("each malformed line is reported with its number, text and reason", (t) => {
  const log = readRequestLog([
    "100,k,1,2,0,get,0",
    "100,k,1,2,0,get",
    "",
    "1x0,k,1,2,0,get,0",
    "101,,1,2,0,get,0",
    "101,k,one,2,0,get,0",
    "101,k,1,-2,0,get,0",
    "101,k,1,2,0,frob,0",
    "101,k,1,2,0,get,soon",
    ",k,1,2,0,get,0",
    "101,k,1,2,0,,0",
    '101,"k,1,2,0,get,0',
    "90,k,1,2,0,get,0",
    "102,k,1,2,0,get,0",
  ]);
  t.deepEqual(whys(log), [
    "2: expected 7 columns, got 6",
    '4: expected a number or an ISO 8601 time, got "1x0"',
    "5: the key is empty",
    '6: expected a key size in whole bytes, got "one"',
    '7: expected a value size in whole bytes, got "-2"',
    '8: unknown operation "frob"',
    '9: expected a TTL in whole seconds, got "soon"',
    "10: the time is missing",
    "11: the operation is missing",
    "12: a quoted field is not closed",
  ]);
  t.is(log.rejected[1]?.text, "1x0,k,1,2,0,get,0");
  t.deepEqual(entries(log), ["0 get k 3 0", "10000 get k 3 0", "12000 get k 3 0"]);
});

test("malformed JSON lines are reported too", (t) => {
  const good = '{"time":1,"op":"get","key":"k"}';
  const log = readRequestLog([good, "{", "[1]", '{"op":"get","key":"k"}', '{"time":2}', good]);
  t.deepEqual(whys(log), [
    "2: not a JSON object",
    "3: not a JSON object",
    "4: the time is missing",
    "5: the operation is missing",
  ]);
  t.is(log.times.length, 2);
});

test("a JSON array with one entry per line is read as its entries", (t) => {
  const lines = ["[", '{"time":1,"op":"get","key":"k"},', '{"time":2,"op":"get","key":"l"}', "]"];
  const log = readRequestLog(lines);
  t.is(log.times.length, 2);
  t.deepEqual(whys(log), []);
});

test("the format is detected even if the first line is malformed", (t) => {
  const json = Array.from({ length: 5 }, (_, at) => `{"time":${at},"op":"get","key":"k"}`);
  const log = readRequestLog(["%%%", ...json]);
  t.is(log.format, "jsonl");
  t.is(log.times.length, 5);
  t.deepEqual(whys(log), ["1: not a JSON object"]);
});

test("a header without a required column is rejected", (t) => {
  t.throws(() => readRequestLog(["time,key,bytes", "1,k,2"]), {
    instanceOf: RangeError,
    message: 'expected a header with the columns time, operation, key, got "time,key,bytes"',
  });
});

test("a log is sorted by time, except that backward steps within the tolerance are clamped", (t) => {
  const lines = ["10,k,1,1,0,get,0", "9.5,k,1,1,0,get,0", "7,k,1,1,0,get,0", "11,k,1,1,0,get,0"];
  t.deepEqual(readRequestLog(lines).times, [0, 2_500_000, 3_000_000, 4_000_000]);
  const patient = readRequestLog(lines, { tolerance: seconds(5) });
  t.deepEqual(patient.times, [0, 0, 0, 1_000_000]);
});

test("only the first 10,000 rejected lines are listed, but all are counted", (t) => {
  const damaged = Array.from({ length: 12_000 }, () => "not a request");
  const log = readRequestLog(["100,k,1,2,0,get,0", ...damaged]);
  t.is(log.rejected.length, 10_000);
  t.is(log.rejected.at(-1)?.line, 10_001);
  t.is(log.rejectedCount, 12_000);
});

test("an empty log has no entries, and characters added by editors are ignored", (t) => {
  t.is(readRequestLog([]).times.length, 0);
  const log = readRequestLog(["\uFEFFtime,op,key\r", "1,get,k\r", "\r", "2,get,k\r"]);
  t.deepEqual([log.times.length, log.rejectedCount], [2, 0]);
});

test("all valid lines are kept from 100,000 lines of which 1% are malformed [slow]", (t) => {
  const random = createStreams(1)("recorded-log.test");
  function* lines(): Generator<string> {
    for (let line = 0; line < 100_000; line += 1) {
      const text = `${Math.floor(line / 500)},key-${random.below(5_000)},20,300,${random.below(50)},get,0`;
      yield line % 100 === 50 ? text.slice(0, 12) : text;
    }
  }
  const log = readRequestLog(lines());
  t.is(log.times.length, 99_000);
  t.is(log.rejectedCount, 1_000);
  t.true(log.rejected.every(({ line }) => line % 100 === 51));
});

test("a request without a size uses the item's size from elsewhere in the log", (t) => {
  const lines = [
    "time,operation,key,bytes",
    "0,get,a,",
    "1,put,a,900",
    "2,put,a,1200",
    "3,delete,a,-",
    "4,get,b,",
    "5,put,c,40",
  ];
  const log = readRequestLog(lines);
  t.deepEqual([...log.bytes], [900, 900, 1_200, 900, 1, 40]);
  t.regex(log.remarks?.join() ?? "", /^3 of the requests have no size/);
  const scratch = scratchInMemory(2);
  const long = readRequestLog(lines, { scratch });
  t.deepEqual([...long.bytes], [...log.bytes]);
  t.deepEqual(long.remarks, log.remarks);
});

test("a log with no sizes at all gets no remark about missing sizes", (t) => {
  const { remarks, bytes } = readRequestLog(["time,operation,key", "0,get,abc"]);
  t.deepEqual([...bytes], [3]);
  t.deepEqual(remarks, []);
});
