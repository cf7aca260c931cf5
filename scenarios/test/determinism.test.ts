/**
 * Tests that the same scenario and seed produce the same run when repeated, in check mode, and in
 * another process.
 */

import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import test from "ava";
import { cacheArguments } from "../../scripts/node-arguments.ts";
import { seconds } from "../../sim/kernel/time.ts";
import clockDrift from "../catalog/generated/clock-drift-against-a-lease.generated.ts";
import grayFailure from "../catalog/generated/gray-failure-of-a-leader.generated.ts";
import healthyDay from "../catalog/generated/healthy-day.generated.ts";
import leaderCrash from "../catalog/generated/leader-crash.generated.ts";
import leaderZoneOutage from "../catalog/generated/leader-zone-outage.generated.ts";
import minorityCut from "../catalog/generated/network-partition.generated.ts";
import anyWeather from "../catalog/generated/random-faults.generated.ts";
import rollingDeployment from "../catalog/generated/rolling-deployment.generated.ts";
import wipedReplica from "../catalog/generated/wiped-replica.generated.ts";
import { runScenario } from "../engine/run.ts";
import type { Scenario } from "../engine/scenario.ts";

const all = [
  anyWeather,
  clockDrift,
  grayFailure,
  healthyDay,
  leaderCrash,
  leaderZoneOutage,
  minorityCut,
  rollingDeployment,
  wipedReplica,
];

/** Shortens a scenario to a lighter workload that ends shortly after the first fault. */
const shorter = (scenario: Scenario): Scenario => ({
  ...scenario,
  duration: seconds(13),
  settle: seconds(2),
});

/** Includes private state, which must be deterministic too. */
const fingerprint = (scenario: Scenario, seed: number, mode: "fast" | "check"): string =>
  JSON.stringify(
    runScenario(scenario, { seed, mode, record: false, hashStates: true }).fingerprints,
  );

for (const scenario of all) {
  test(`${scenario.name} produces a byte-identical run twice in one process [slow]`, (t) => {
    const first = fingerprint(shorter(scenario), 5, "fast");
    t.is(fingerprint(shorter(scenario), 5, "fast"), first);
    t.not(fingerprint(shorter(scenario), 6, "fast"), first);
  });
}

for (const scenario of [leaderCrash, anyWeather, wipedReplica, rollingDeployment]) {
  test(`${scenario.name} produces the same run in check mode and fast mode [slow]`, (t) => {
    const less: Scenario = {
      ...shorter(scenario),
      cases: scenario.cases.slice(0, 1),
    };
    t.is(fingerprint(less, 5, "check"), fingerprint(less, 5, "fast"));
  });
}

test("leader-crash produces the same run in another process [slow]", (t) => {
  const code = `
    import { runScenario } from "./scenarios/engine/run.ts";
    import scenario from "./scenarios/catalog/generated/leader-crash.generated.ts";
    const options = { seed: 5, mode: "fast", record: false, hashStates: true };
    console.log(JSON.stringify(runScenario(scenario, options).fingerprints));
  `;
  const printed = execFileSync(
    process.execPath,
    [...cacheArguments, "--input-type=module", "--eval", code],
    { cwd: fileURLToPath(new URL("../../", import.meta.url)), encoding: "utf8" },
  );
  t.is(printed.trim(), fingerprint(leaderCrash, 5, "fast"));
});
