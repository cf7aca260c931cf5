import test from "ava";
import { readSample } from "../../../checks/samples/read-sample.test-helper.ts";
import { serialReadsResolveTimedOutWrites } from "./serial-reads-resolve-timed-out-writes.ts";

/** Checks a history in which a put of 2 times out and later reads return these values. */
function checkReads(...values: readonly number[]) {
  const reads = values.map(
    (value, index) => `b get k -> ${value} ${10 * index + 10}..${10 * index + 15} ok`,
  );
  const text = ["# by hand", "a put k=1 0..1 ok", "a put k=2 if equals 1 2..5 info", ...reads];
  const { operations } = readSample(text.join("\n")).history;
  const timedOut = operations.map((each) =>
    each.outcome === "info" ? ({ ...each, error: "write-timeout" } as const) : each,
  );
  return serialReadsResolveTimedOutWrites.check({ operations: timedOut });
}

test("the next read decides whether a write that timed out has taken effect", (t) => {
  t.like(checkReads(2, 2), { verdict: "holds", checked: 1 });
  t.like(checkReads(1, 1), { verdict: "holds", checked: 1 });
  t.like(checkReads(2, 1), { verdict: "holds", checked: 1 });
  t.like(checkReads(1, 2), { verdict: "broken", operations: [2, 3, 4] });
  t.like(checkReads(), { verdict: "unknown", checked: 0 });
});
