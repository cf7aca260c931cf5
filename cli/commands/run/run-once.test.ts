import test from "ava";
import { formatRequestedMetrics } from "./run-once.ts";

const caseOf = (name: string, measures: Readonly<Record<string, number>>) =>
  ({
    name,
    measures: Object.fromEntries(
      Object.entries(measures).map(([each, value]) => [each, { value, unit: "ms" }]),
    ),
  }) as never;

test("a requested metric is shown for every case that has it", (t) => {
  const cases = [caseOf("one", { lag: 2 }), caseOf("two", { lag: 3, wait: 1 })];
  t.deepEqual(formatRequestedMetrics({ cases }, ["lag", "wait"]), [
    ["lag", "2\u00a0ms (one)"],
    ["", "3\u00a0ms (two)"],
    ["wait", "1\u00a0ms (two)"],
  ]);
  t.deepEqual(formatRequestedMetrics({ cases: cases.slice(0, 1) }, ["lag"]), [
    ["lag", "2\u00a0ms"],
  ]);
  t.deepEqual(formatRequestedMetrics({ cases }, ["failovers"]), [
    ["failovers", "not measured in this run"],
  ]);
  t.deepEqual(formatRequestedMetrics({ cases }, ["streamBacklogAtEnd"]), [
    ["streamBacklogAtEnd", "none in this run"],
  ]);
  t.deepEqual(formatRequestedMetrics({ cases }), []);
});
