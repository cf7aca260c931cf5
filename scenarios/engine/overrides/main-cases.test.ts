import test from "ava";
import conditionalWrites from "../../catalog/generated/conditional-writes.generated.ts";
import minorityCut from "../../catalog/generated/network-partition.generated.ts";
import oneLeaderAtATime from "../../catalog/generated/one-leader-at-a-time.generated.ts";
import { withoutControlRuns } from "./main-cases.ts";

const names = (scenario: typeof minorityCut) =>
  withoutControlRuns(scenario).cases.map(({ name }) => name ?? "");

test("cases that have an injected bug or expect only failures are removed", (t) => {
  t.deepEqual(names(oneLeaderAtATime), ["waiting for the old lease"]);
  t.deepEqual(names(conditionalWrites), ["conditional puts"]);
});

test("a case with a passing check is kept, with all of its checks", (t) => {
  t.deepEqual(names(minorityCut), ["leader in the minority", "leader in the majority"]);
  t.deepEqual(withoutControlRuns(minorityCut).cases, minorityCut.cases);
});
