import test from "ava";
import { runMetricCheck } from "../../metrics/metric-check.ts";
import { above } from "./above.ts";

const property = above("writes", "reads", "Writes take longer.", "test");
const evaluate = (own: Record<string, number>) =>
  runMetricCheck(
    property,
    Object.fromEntries(
      Object.entries(own).map(([name, value]) => [name, { value, unit: "ms" }] as const),
    ),
    new Map(),
  );

test("requires the first metric to be strictly larger", (t) => {
  t.is(evaluate({ writes: 3, reads: 2 }).verdict, "holds");
  t.is(evaluate({ writes: 2, reads: 2 }).verdict, "broken");
  t.is(evaluate({ writes: 1, reads: 2 }).reason, "writes: 1\u00a0ms; reads: 2\u00a0ms");
});

test("is unknown if either metric is missing", (t) => {
  const found = evaluate({ writes: 3 });
  t.is(found.verdict, "unknown");
  t.regex(found.reason, /"reads"/);
});
