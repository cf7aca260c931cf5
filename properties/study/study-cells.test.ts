import { testRule } from "../metrics/rule-table.test-helper.ts";
import {
  createCase,
  requests,
  type Sketch,
  stale,
  violated,
  writes,
} from "../outcome/cases.test-helper.ts";
import { sampleCase } from "./sample.ts";
import { CellCounts } from "./study-cells.ts";

const counts = [6, 36, 9];

testRule(
  "the median and the worst consistency follow the number of anomalies",
  (sketches: Sketch[]) => {
    const cells = new CellCounts();
    for (const sample of sketches.map((each) => sampleCase(createCase({ ...requests(), ...each }))))
      cells.add(sample.cells!.find(({ key }) => key === "consistency")!, sample);
    const { median, worst } = cells.summarize()[0]!;
    return [median, worst].map(({ text }) => /\d+/.exec(text)![0]).join();
  },
  [
    [counts.map((appliedTwice) => writes({ appliedTwice })), "9,36"],
    [counts.map((count) => ({ ...writes({ appliedTwice: count }), ...stale(1 / count) })), "9,36"],
    [
      counts.map((count) => ({
        checks: [
          violated("consistency", { count, violation: { noun: "read", predicate: "torn" } }),
        ],
      })),
      "9,36",
    ],
    [counts.map((siblingReads) => ({ metrics: { siblingReads } })), "9,36"],
    [counts.map((count) => stale(count / 100)), "9,36"],
  ],
);
