import test from "ava";
import { readSample } from "../samples/read-sample.test-helper.ts";
import { allRequestsLinearizable } from "./all-requests-linearizable.ts";

const checkWithoutSums = (...lines: string[]) =>
  allRequestsLinearizable(true).check(readSample(["# by hand", ...lines].join("\n")).history)
    .verdict;

test("an acknowledged increment must be visible although its sum is hidden, also after a delete", (t) => {
  const writes = [
    "client-1 add 1 to k -> 7 0..1 ok",
    "client-1 delete k 2..3 ok",
    "client-1 add 1 to k -> 7 4..5 ok",
  ];
  t.is(checkWithoutSums(...writes, "client-2 get k -> 1 eventual 6..7 ok"), "holds");
  t.is(checkWithoutSums(...writes, "client-2 get k -> nothing eventual 4..7 ok"), "holds");
  t.is(checkWithoutSums(...writes, "client-2 get k -> nothing eventual 6..7 ok"), "broken");
  t.is(checkWithoutSums(...writes), "unknown");
});
