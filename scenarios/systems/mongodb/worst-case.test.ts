/** Limits that a crashed primary broke on MongoDB 8.3.7, with the Node.js driver 8.0.0. */

import test from "ava";
import { simulate } from "../../engine/testing/simulate.ts";
import { runEachSystem } from "../../scenario-file/run-file.test-helper.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";

const crash = `
  systems: [mongodb]
  workload: { rate: 5/s, writes: 100%, keys: 10 }
  faults: [{ at: 1s, crash: leader }]`;

test("a crash at 1 s can reach the slow failover, which breaks a limit of 21 s [check]", async (t) => {
  const scenario = await parseScenario(`${crash}
  duration: 45s
  expect: { maxOutage: 21s }`);
  const verdicts = Array.from(
    { length: 30 },
    (_, index) => simulate(scenario, { seed: index + 1 }).cases[0]!.verdict,
  );
  t.deepEqual([...new Set(verdicts)].sort(), ["broken", "holds"]);
});

test("pending connections outlast the monitor's timeout, which breaks a p99 of 45 s", async (t) => {
  const [run] = await runEachSystem(`${crash}
  duration: 72s
  expect: { metrics: { writeLatencyP99: { max: 45s } } }`);
  t.is(run!.failures.length, 1);
  // The real p99 was 58.4 and 59.0 s.
  t.true(Math.abs(run!.metric("writeLatencyP99") - 58_700) < 2_000);
  const slowest = run!.attempts.filter(({ invoked, completed }) => completed! - invoked > 45e6);
  const counts = [...Map.groupBy(slowest, ({ process }) => process).values()].map(
    ({ length }) => length,
  );
  t.is(Math.max(...counts), 2);
  t.true(run!.attempts.every(({ outcome }) => outcome === "ok"));
});
