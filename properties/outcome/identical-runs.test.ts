import { testRule } from "../metrics/rule-table.test-helper.ts";
import {
  affectsOnlyTheRun,
  describeIdenticalRun,
  describeIdenticalValues,
} from "./identical-runs.ts";

testRule(
  "identical values name the number of seeds",
  (seeds: number) => describeIdenticalValues("w", ["1", "2"], seeds),
  [
    [1, "changing w had no effect: the runs with 1 and 2 were identical"],
    [2, /identical on both seeds$/],
    [3, /identical on all 3 seeds$/],
  ],
);

testRule(
  "an identical case names its twin",
  (keys: string[]) => describeIdenticalRun({ label: "A", keys }),
  [[["r", "w"], 'changing r and w had no effect: this case ran exactly like "A"']],
);

testRule("prices, checks and names matter outside the run", affectsOnlyTheRun, [
  ["workload.rate", true],
  ["tables", true],
  ["table.mode", false],
  ["cases.1.expect", false],
  ["systems.0.label", false],
]);
