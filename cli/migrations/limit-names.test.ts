import test from "ava";
import { buildScenario } from "../../scenarios/scenario-file/build-scenario.ts";
import { migrateLimitName } from "./limit-names.ts";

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
    t.like(migrateLimitName(file, scenario), { breaks: { property: expected } });
  });
