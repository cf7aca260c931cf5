import test from "ava";
import { selectCalls } from "./select-calls.ts";

test("a polling loop does not hide the other operations that follow a fault", (t) => {
  const polls = Array.from({ length: 30 }, () => "GetRecords");
  const operations = ["PutItem", ...polls, "DescribeStream", "GetShardIterator", ...polls];
  const calls = operations.map((operation, index) => ({
    process: "program",
    call: index + 1,
    operation,
    input: {},
    sentAt: index,
    notes: index === 0 ? ["the shards closed"] : [],
  }));
  const shown = selectCalls(calls, 12).filter((entry) => typeof entry !== "number");
  t.deepEqual(new Set(shown.map(({ operation }) => operation)), new Set(operations));
});

test("extra calls show a suite's early errors and stale reads", (t) => {
  const calls = Array.from({ length: 100 }, (_, index) => ({
    process: "program",
    call: index + 1,
    operation: "GetItem",
    input: {},
    sentAt: index,
    response: { status: index === 1 ? 400 : 200, body: {} },
    notes: index % 10 === 5 ? [`stale read: it missed the write of program #${index}`] : [],
    ...(index % 10 === 5 && { missedWrite: `program #${index}` }),
  }));
  const shown = selectCalls(calls, 12, 50).filter((entry) => typeof entry !== "number");
  t.deepEqual(
    shown.slice(0, 5).map(({ call }) => call),
    [2, 5, 6, 15, 16],
  );
});
