import test from "ava";
import type { Observer } from "../../../../sim/kernel/observer.ts";
import { createSimulation } from "../../../../sim/kernel/simulation.ts";
import { at, ms, seconds } from "../../../../sim/kernel/time.ts";
import { calibrate } from "../../fuzz/calibration.ts";
import { customGenerator } from "../../fuzz/custom-target.ts";
import { fuzzScenario } from "../../fuzz/fuzz-scenario.ts";
import { createCoverageGuide } from "../../guided-search/guide.ts";
import type { Scenario } from "../../scenario.ts";
import { loadRaftExample } from "../../testing/raft-example.test-helper.ts";
import { prepare } from "./prepare.ts";
import { listRandomFaultWarnings } from "./random-faults.ts";
import { toSimulationOptions } from "./simulation-options.ts";

async function createRaftScenario(
  t: Parameters<typeof loadRaftExample>[0],
  options: Partial<NonNullable<Scenario["randomFaults"]>> = {},
): Promise<Scenario> {
  const generated = fuzzScenario("raft", customGenerator(await loadRaftExample(t)));
  const { generate: _, priorities: __, ...scenario } = generated;
  return {
    ...scenario,
    duration: seconds(4),
    randomFaults: { intensity: 1, triggered: "only", ...options },
  };
}

const assembleSeed = (scenario: Scenario, seed: number) =>
  prepare(scenario, { seed, changes: {} })[0]!.assembled;

test("in the real run, triggered faults begin at a step or just after it [slow]", async (t) => {
  const scenario = await createRaftScenario(t, { kinds: ["crash", "cut", "pause", "reordering"] });
  for (const seed of [1, 2, 3, 4]) {
    const assembled = assembleSeed(scenario, seed);
    const times = new Set<number>();
    const observer: Observer = { onStep: (_step, { now }) => void times.add(now) };
    const options = { ...toSimulationOptions(assembled), seed, observers: [observer] };
    createSimulation({ ...options, mode: "fast" }).runUntil(at(scenario.duration));
    const { schedule } = assembled;
    t.true(schedule.length > 3);
    t.deepEqual(
      schedule.filter(({ from }) => ![0, 1, 2].some((lag) => times.has(from - lag))),
      [],
    );
    t.deepEqual(assembleSeed(scenario, seed).schedule, schedule);
  }
});

test("triggered faults keep to the allowed kinds, and heal before the workload ends [slow]", async (t) => {
  const scenario = await createRaftScenario(t, { kinds: ["restart", "cut"], tail: seconds(2) });
  const faults = [1, 2, 3, 4].flatMap((seed) => assembleSeed(scenario, seed).schedule);
  t.deepEqual(new Set(faults.map(({ kind }) => kind)), new Set(["restart", "cut"]));
  t.true(faults.every((spec) => "until" in spec && spec.until <= seconds(2)));
});

test("a run in which no step triggers a fault gets faults timed by the clock", async (t) => {
  const scenario = await createRaftScenario(t, { kinds: ["packet-loss"] });
  t.true(assembleSeed(scenario, 1).schedule.length > 0);
});

test("an unknown mode is rejected, and so is a guided search", async (t) => {
  const misspelled = await createRaftScenario(t, { triggered: "onyl" as "only" });
  t.throws(() => assembleSeed(misspelled, 1), { message: /triggered is "onyl".*only/ });
  const scenario = await createRaftScenario(t);
  t.throws(() => createCoverageGuide(scenario), { message: /remove randomFaults.triggered/ });
});

test("the failover time is estimated from the election timeout, not the heartbeat", async (t) => {
  const { randomFaults: _, ...scenario } = await createRaftScenario(t);
  t.deepEqual(calibrate(scenario, 20_000).failoverTimes, [ms(300)]);
});

test("disk faults that no machine can get are reported", async (t) => {
  const scenario = await createRaftScenario(t, { kinds: ["crash", "torn-write"] });
  t.deepEqual(assembleSeed(scenario, 1).faultWarnings, []);
  const [warning] = listRandomFaultWarnings(scenario, { machines: [{ name: "a", zone: "a" }] });
  t.regex(warning!, /No machine has a flush time.* torn-write cannot be injected/);
});
