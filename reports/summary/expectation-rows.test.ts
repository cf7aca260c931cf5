import test from "ava";
import { countExpectations } from "./expectation-rows.ts";

test("a violated guarantee comes before the expectations that were met", (t) => {
  const met = { group: undefined, expectation: "outage", result: "met", verdict: "holds" } as const;
  const failed = { ...met, verdict: "broken" } as const;
  const guarantee = { ...failed, isGuarantee: true };
  t.is(countExpectations([met, guarantee]), "A guarantee was violated. The expectation was met.");
  t.is(
    countExpectations([failed, guarantee]),
    "The expectation failed, and a guarantee was violated.",
  );
});
