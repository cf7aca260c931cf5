import test from "ava";
import { readSample } from "../samples/read-sample.test-helper.ts";
import { timedOutWritesAreAbsent } from "./timed-out-writes-are-absent.ts";

const judged = (lines: string) =>
  timedOutWritesAreAbsent.check(readSample(`# sample\n${lines}`).history).verdict;

test("detects an unacknowledged write that is present at the end", (t) => {
  t.is(judged("client-1  put k=2  1..  info\naudit  get k -> 2  9..10  ok"), "broken");
  t.is(judged("client-1  put k=2  1..  info\naudit  get k -> 1  9..10  ok"), "holds");
  t.is(judged("client-1  put k=2  1..3  ok\naudit  get k -> 2  9..10  ok"), "unknown");
});
