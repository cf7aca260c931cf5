import test from "ava";
import { at, ms } from "../../../sim/kernel/time.ts";
import { readSample } from "../samples/read-sample.test-helper.ts";
import { outageAtMost } from "./outage-at-most.ts";

const { history } = readSample(`# forty milliseconds without an acknowledged write
client-1  put k=1         0..5    ok
client-1  put k=2         6..8    ok
client-1  put k=3         8..30   info
client-1  put k=3         31..48  ok
client-1  put k=4         50..51  ok
audit     get k -> 4      90..91  ok`);

test("an outage of exactly the allowed length passes", (t) => {
  const { verdict, checked, reason } = outageAtMost(ms(40)).check(history);
  t.is(verdict, "holds");
  t.is(checked, 5);
  t.is(reason, "the longest write outage was 22 ms to 40 ms, starting at 0.008 s");
});

test("a longer outage is reported with its start time", (t) => {
  t.is(outageAtMost(ms(39)).check(history).verdict, "unknown");
  const finding = outageAtMost(ms(21)).check(history);
  t.is(finding.verdict, "broken");
  t.is(finding.at, at(ms(8)));
});

test("the check's name includes the allowed length", (t) => {
  t.is(outageAtMost(ms(40)).name, "outage at most 40 ms");
});

test("the verdict is unknown if no write was acknowledged", (t) => {
  const nothing = readSample("# reads alone\nclient-1 get k -> nothing 0..5 ok").history;
  const unanswered = readSample("# no answer\nclient-1 put k=1 0.. info").history;
  for (const each of [nothing, unanswered]) {
    const { verdict, checked } = outageAtMost(ms(40)).check(each);
    t.is(verdict, "unknown");
    t.is(checked, 0);
  }
});
