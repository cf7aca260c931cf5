import test from "ava";
import { splitIntoKeyHistories } from "../histories/linearizable.ts";
import { readSample } from "../samples/read-sample.test-helper.ts";
import { explainEarliestViolation } from "./explain.ts";
import { keyValue } from "./models/key-value.ts";

/** A put, and a read that misses it and returns at `at`. */
const createBrokenPart = (key: string, at: number) => {
  const [put] = readSample(`# a write\nclient-1  put ${key}=1  0..5  ok`).history.operations;
  const invoked = (put!.completed! + 1) as NonNullable<typeof put>["invoked"];
  const completed = (invoked + at) as typeof invoked;
  const read = { ...put!, kind: "get", consistency: "strong", result: undefined } as const;
  return splitIntoKeyHistories([put!, { ...read, invoked, completed }])[0]!;
};

const findEarliest = (times: Record<string, number>): string =>
  explainEarliestViolation(
    Object.entries(times).map(([key, at]) => createBrokenPart(key, at)),
    keyValue,
  ).part.name;

test("explains the earliest violation, or the first of those at the same instant", (t) => {
  t.is(findEarliest({ a: 10, b: 20, c: 30 }), "a");
  t.is(findEarliest({ a: 20, b: 10, c: 30 }), "b");
  t.is(findEarliest({ a: 30, b: 20, c: 10 }), "c");
  t.is(findEarliest({ a: 30, b: 10, c: 10 }), "b");
});
