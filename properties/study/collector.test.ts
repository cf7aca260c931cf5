import test from "ava";
import { StudyCollector } from "./collector.ts";

test("a count that one run reports is 0 in the others of the same model, and absent elsewhere", (t) => {
  const collector = new StudyCollector({});
  const one = { value: 1, unit: "count" };
  const cases = ["postgres", "mysql", "mongodb"].map((system) => ({
    ...({ case: system, system, verdict: "holds", tone: "good" } as const),
    metrics: { requests: one, ...(system === "postgres" && { rejectedWithDeadlock: one }) },
  }));
  collector.add({ scenario: "s", seed: 1, values: {}, cases });
  t.deepEqual(
    collector.finish().points.map(({ metrics }) => metrics.rejectedWithDeadlock?.max),
    [1, 0, undefined],
  );
});
