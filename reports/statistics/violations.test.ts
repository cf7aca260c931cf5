import test from "ava";
import { createSampleCheck } from "../test/sample/case.ts";
import { listViolations } from "./violations.ts";

test("violations are sorted by time and exclude checks that hold", (t) => {
  const broken = { verdict: "broken", at: 5 } as const;
  const found = listViolations([
    createSampleCheck("b", "invariant", "", broken),
    createSampleCheck("held", "invariant", ""),
    createSampleCheck("a", "invariant", "", { ...broken, expected: "broken" }),
    createSampleCheck("first", "invariant", "", { ...broken, at: 3 }),
  ]);
  t.deepEqual(
    found.map(({ name, isExpected: meant }) => [name, meant]),
    [
      ["first", false],
      ["a", true],
      ["b", false],
    ],
  );
});

test("an outage limit that the scenario exceeds on purpose is not a violation to jump to", (t) => {
  const failed = { verdict: "broken", at: 40_000_000, aspect: "availability" } as const;
  const isControl = (expected: "holds" | "broken") =>
    listViolations([createSampleCheck("limit", "history", "", { ...failed, expected })])[0]!
      .isOutageControl;
  t.true(isControl("broken"));
  t.falsy(isControl("holds"));
});
