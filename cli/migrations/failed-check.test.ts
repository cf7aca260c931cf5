import test from "ava";
import { linearizable } from "../../properties/checks/histories/linearizable.ts";
import { holds } from "../../scenarios/engine/scenario.ts";
import { buildScenario } from "../../scenarios/scenario-file/build-scenario.ts";
import { migrateFailedCheck } from "./failed-check.ts";
import { migrateShrunkFile } from "./run-files.ts";

const scenario = buildScenario({
  systems: "dynamodb",
  expect: {
    metrics: {
      longestOutage: { max: "500ms" },
      requestsServed: { min: "99.9%" },
      writeLatencyP50: { min: "1ms", max: "2.5ms" },
    },
  },
});

for (const [version, stored, expected] of [
  ["0.9.0", "longestOutage at most 500", "longestOutage at most 500ms"],
  ["0.9.0", "requestsServed at least 0.999", "requestsServed at least 99.9%"],
  ["0.9.0", "writeLatencyP50 from 1 to 2.5", "writeLatencyP50 at least 1ms and at most 2.5ms"],
  ["0.9.0", "longestOutage at most 400", "longestOutage at most 400"],
  ["0.10.0", "longestOutage at most 500", "longestOutage at most 500"],
] as const)
  test(`"${stored}" in a shrunk file of ${version} is "${expected}"`, (t) => {
    const file = { version, breaks: { property: stored } };
    t.like(migrateFailedCheck(file, scenario), { breaks: { property: expected } });
  });

test("a user's check keeps a name that a built-in check once had", (t) => {
  const expect = [holds({ ...linearizable, name: "writes-in-order" })];
  const own = { ...scenario, cases: [{ ...scenario.cases[0]!, expect }] };
  const breaks = { property: "writes-in-order" };
  const stored = { version: "0.9.0", scenario: "./mine.ts", case: "mine", breaks };
  const file = migrateShrunkFile({ ...stored, operations: [], faults: [] });
  t.like(migrateFailedCheck(file, own), { breaks });
});
