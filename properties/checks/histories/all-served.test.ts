import test from "ava";
import { at, ms } from "../../../sim/kernel/time.ts";
import { readSample } from "../samples/read-sample.test-helper.ts";
import { allServed } from "./all-served.ts";

const historyOf = (...lines: string[]) => readSample(["# by hand", ...lines].join("\n")).history;

test("successes and failed conditions count as served", (t) => {
  const { verdict, checked } = allServed.check(
    historyOf(
      "client-1 put k=1 0..5 ok",
      "client-2 put k=2 if absent 6..7 fail",
      "client-2 get k -> 1 8..9 ok",
      "audit get k -> 1 90..91 ok",
    ),
  );
  t.is(verdict, "holds");
  t.is(checked, 3);
});

test("a request rejected because there is no leader is not served", (t) => {
  const finding = allServed.check(
    historyOf(
      "client-1 put k=1 0..5 ok",
      "client-2 put k=2 6..7 fail",
      "client-2 put k=2 8.. info",
    ),
  );
  t.is(finding.verdict, "broken");
  t.is(finding.at, at(ms(7)));
  t.deepEqual(finding.operations, [2]);
  t.is(finding.reason, "client-2 sent r2 (put k) at 0.006 s and got no-leader");
});

test("a request without a response is not served", (t) => {
  const finding = allServed.check(historyOf("client-1 get k 3.. info"));
  t.is(finding.verdict, "broken");
  t.is(finding.at, at(ms(3)));
});

test("final reads do not count as requests", (t) => {
  const { verdict, checked } = allServed.check(historyOf("audit get k 3.. info"));
  t.is(verdict, "unknown");
  t.is(checked, 0);
});
