import test from "node:test";
import {
  acknowledgedWritesSurvive,
  dynamodb,
  everyScenarioHolds,
  generatedScenarios,
  linearizable,
  randomFaults,
  seconds,
} from "quorate";
import networkPartition from "quorate/scenarios/network-partition";

const scenarios = generatedScenarios({
  system: dynamodb(),
  checks: [linearizable, acknowledgedWritesSurvive],
  settings: { names: ["leaderLease", "leaderHeartbeatInterval", "failureDetectionTimeout"] },
  faults: { intensity: 3 },
});

test("strong reads are linearizable", () => everyScenarioHolds(scenarios, { runs: 4 }));

const brief = { ...networkPartition, duration: seconds(1), settle: seconds(1) };

const cases = brief.cases.map((each) => ({ ...each, expect: [] }));
const faulty = randomFaults(brief, { intensity: 5 }).map((faults) => ({ ...brief, faults, cases }));

test("invariants hold under generated faults", () => everyScenarioHolds(faulty, { runs: 3 }));
