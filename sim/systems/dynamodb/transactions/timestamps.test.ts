import test from "ava";
import type { LocalTime } from "../../../kernel/time.ts";
import type { Timestamp } from "../messages/transactions.ts";
import {
  createTimestamp,
  getTimestampTime,
  issueTimestampAfter,
  isTransactionTimestamp,
} from "./timestamps.ts";

const at = (time: number) => time as LocalTime;

test("two coordinators at the same instant get distinct timestamps, ordered by coordinator number", (t) => {
  t.true(createTimestamp(at(5), 1) < createTimestamp(at(5), 2));
  t.true(createTimestamp(at(5), 63) < createTimestamp(at(6), 0));
});

test("a clock that goes backward does not repeat a timestamp", (t) => {
  const first = issueTimestampAfter(0 as Timestamp, at(100), 3);
  const second = issueTimestampAfter(first, at(40), 3);
  t.true(second > first);
  t.is(getTimestampTime(second), at(101));
});

test("a clock before time zero still gives a transaction timestamp", (t) => {
  t.true(isTransactionTimestamp(issueTimestampAfter(0 as Timestamp, at(-20), 1)));
});

test("a timestamp encodes its time and the kind of writer", (t) => {
  t.is(getTimestampTime(createTimestamp(at(77), 9)), at(77));
  t.true(isTransactionTimestamp(createTimestamp(at(77), 9)));
  t.false(isTransactionTimestamp(createTimestamp(at(77), 0)));
});

test("at most 63 coordinators are allowed", (t) => {
  t.throws(() => createTimestamp(at(1), 64), { instanceOf: RangeError });
});
