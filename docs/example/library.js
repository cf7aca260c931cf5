// Examples of the library's functions. Run them with `node --test library.js`.

import assert from "node:assert/strict";
import test from "node:test";
import {
  acknowledgedWritesSurvive,
  buildScenario,
  CheckFailure,
  dynamodb,
  everyScenarioHolds,
  everySeedHolds,
  generatedScenarios,
  holds,
  linearizable,
  metricWithin,
  randomFaults,
  seconds,
  simulate,
  study,
} from "quorate";
import leaderCrash from "quorate/scenarios/leader-crash";
import networkPartition from "quorate/scenarios/network-partition";

test("a failover takes 1 to 3 s", () => {
  const expect = [holds(metricWithin("longestOutage", { min: seconds(1), max: seconds(3) }))];
  everySeedHolds({ ...leaderCrash, cases: [{ ...leaderCrash.cases[0], expect }] }, { seeds: 1 });
});

test("an acknowledgment before the quorum is detected", () => {
  const bug = "ack-before-quorum";
  try {
    everySeedHolds(leaderCrash, { bug });
    assert.fail("not found");
  } catch (error) {
    assert.ok(error instanceof CheckFailure);
    assert.match(error.message, /^acknowledged-is-durable fails on seed 1 of leader-crash: /);
    assert.match(error.message, /Shrunk to \d+ requests? and 0 faults/);
    assert.match(error.message, /replay: everySeedHolds\(scenario, \{ seeds: \[1\], bug: /);
    assert.equal(simulate(error.shrunk, { seed: error.seed, bug }).verdict, "broken");
    assert.notEqual(simulate(error.shrunk, { seed: error.seed }).verdict, "broken");
  }
});

test("a longer crash fails more requests at ALL", async () => {
  const crash = buildScenario({
    systems: "cassandra:ALL",
    workload: { rate: "10/s" },
    faults: [{ at: "1s", crash: "follower" }],
    duration: "10s",
  });
  const { points } = await study(crash, { vary: { "faults.0.for": ["1s", "8s"] }, seeds: 3 });
  const [short, long] = points.map(({ metrics }) => metrics.requestsServed.p50);
  assert.ok(long < short);
});

const scenarios = generatedScenarios({
  system: dynamodb(),
  checks: [linearizable, acknowledgedWritesSurvive],
  settings: { names: ["leaderLease", "failureDetectionTimeout"] },
  faults: { intensity: 3 },
});

test("strong reads are linearizable", () => everyScenarioHolds(scenarios, { runs: 3 }));

const brief = {
  ...networkPartition,
  duration: seconds(1),
  cases: networkPartition.cases.map((each) => ({ ...each, expect: [] })),
};

const faulty = randomFaults(brief, { intensity: 5 }).map((faults) => ({ ...brief, faults }));

test("invariants hold under random faults", () => everyScenarioHolds(faulty, { runs: 2 }));
