import test from "ava";
import { readSample } from "../../../checks/samples/read-sample.test-helper.ts";
import { timedOutWritesDoNothing } from "./timed-out-writes-do-nothing.ts";

function checkAfterTimeout(...reads: readonly string[]) {
  const text = ["# a test", "a put k=1 0..1 ok", "a put k=2 if equals 1 2..5 info", ...reads];
  const operations = readSample(text.join("\n")).history.operations.map((each) =>
    each.outcome === "info" ? ({ ...each, error: "write-timeout" } as const) : each,
  );
  return timedOutWritesDoNothing.check({ operations });
}

test("a timed-out write has taken effect if a later read returns its value", (t) => {
  t.like(checkAfterTimeout("b get k -> 1 10..15 ok"), { verdict: "holds", checked: 1 });
  t.like(checkAfterTimeout("b get k -> 2 10..15 ok"), { verdict: "broken", operations: [2, 3] });
  t.like(checkAfterTimeout(), { verdict: "unknown", checked: 0 });
});
