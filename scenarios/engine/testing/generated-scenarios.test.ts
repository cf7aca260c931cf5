import test from "ava";
import * as fc from "fast-check";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { findLastCopyRisk } from "../../../properties/generators/fault-atlas.test-helper.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import minorityCut from "../../catalog/generated/network-partition.generated.ts";
import { dynamodb } from "../../systems/dynamodb.ts";
import { generatedScenarios } from "./generated-scenarios.ts";
import { randomFaults } from "./random-faults.ts";
import { simulate } from "./simulate.ts";
import { topologies } from "./topologies.ts";

const scenarios = generatedScenarios({
  system: dynamodb(),
  checks: [linearizable],
  settings: { names: ["leaderLease"] },
  faults: { intensity: 4 },
});

test("every generated scenario runs and is deterministic", async (t) => {
  for (const scenario of await fc.sample(scenarios, { numRuns: 3, seed: 1 })) {
    const once = simulate(scenario, { seed: 5 });
    t.not(once.verdict, "broken", once.sentence);
    t.is(simulate(scenario, { seed: 5 }).fingerprint, once.fingerprint);
  }
});

test("a topology has at least one client and respects the per-zone maximum", async (t) => {
  for (const { zones } of await fc.sample(topologies({ clients: 1 }), { numRuns: 50, seed: 1 })) {
    t.deepEqual(
      zones.map(({ name }) => name),
      ["a", "b", "c"],
    );
    t.true(zones.some(({ clients = 0 }) => clients > 0));
    t.true(zones.every(({ clients = 0 }) => clients <= 1));
  }
});

test("random faults target the scenario's machines and spare the last replica unless told otherwise [slow]", async (t) => {
  const schedules = await fc.sample(randomFaults(minorityCut, { intensity: 5 }), {
    numRuns: 40,
    seed: 1,
  });
  const hit = new Set(
    schedules.flat().flatMap((spec) => ("machine" in spec ? [spec.machine] : [])),
  );
  t.true(hit.has("storage-a") && hit.has("router-b"));
  for (const schedule of schedules) {
    t.is(findLastCopyRisk(schedule), undefined);
    t.notThrows(() => simulate({ ...quick, faults: schedule }));
  }
  const ruthless = await fc.sample(randomFaults(minorityCut, { intensity: 5, destructive: true }), {
    numRuns: 40,
    seed: 1,
  });
  t.true(ruthless.some((schedule) => findLastCopyRisk(schedule) !== undefined));
});

/** The same machines with a minimal workload. */
const quick = { ...minorityCut, duration: seconds(0.01), settle: seconds(0.01) };

test("a scenario prints as text with one line for each request and fault", async (t) => {
  const [scenario] = await fc.sample(scenarios, { numRuns: 1, seed: 3 });
  const lines = fc.stringify(scenario).split("\n");
  const { workload, faults } = scenario!;
  t.regex(lines[0]!, /^dynamodb for 5s in zones a \(machines: 1, clients: \d\), b /);
  const requests =
    workload?.arrivals.kind === "recorded" ? workload.arrivals.log.times.length : Number.NaN;
  t.true(lines.length >= 1 + requests + faults.length);
  t.true(requests + faults.length > 0);
});
