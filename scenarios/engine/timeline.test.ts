import test from "ava";
import { seconds } from "../../sim/kernel/time.ts";
import { buildScenario } from "../scenario-file/build-scenario.ts";
import type { ScenarioDescription } from "../scenario-file/schema/description-type.ts";
import { shortenScenario } from "./overrides/shorten-scenario.ts";
import { applyWorkloadOverrides } from "./overrides/workload-overrides.ts";
import { runWithObservers } from "./run.ts";
import { prepare } from "./runner/prepare/prepare.ts";
import type { Case, Scenario } from "./scenario.ts";
import { disableEntries, listTimeline } from "./timeline.ts";

/**
 * Returns a scenario with only this case, in which the entry at this position of `listTimeline`
 * does not happen. The deployment, the duration and the other entries stay the same.
 */
function disableEntry(scenario: Scenario, scenarioCase: Case, position: number): Scenario {
  const entry = listTimeline(scenario, scenarioCase)[position];
  if (entry === undefined) throw new RangeError(`the timeline has no entry ${position}`);
  return {
    ...disableEntries(scenario, [entry]),
    cases: [disableEntries(scenarioCase, [entry])],
  };
}

/** Returns the result, and the names of the coverage marks and notes of the run. */
function run(scenario: Scenario) {
  const events = new Set<string>();
  const options = { seed: 1, mode: "fast", record: false } as const;
  const { recording } = runWithObservers(scenario, options, () => [
    {
      onMark: (_from, name) => void events.add(name),
      onNote: (_from, { kind }) => void events.add(kind),
    },
  ]);
  return { ...recording.result.cases[0]!, events };
}

const ring = {
  topology: { zones: { a: 2, b: 1, c: 1 } },
  workload: { rate: "10/s", keys: 10 },
} as const;
const cassandra = { ...ring, systems: ["cassandra:QUORUM"] } as const;
const dynamodb = {
  systems: ["dynamodb"],
  table: { wcu: 50, rcu: 50 },
  settings: { capacityUpdateDelay: "100ms" },
  workload: { rate: "10/s", keys: 10 },
} as const;

/** Each kind of step, with an event that shows that it happened. */
const steps: Readonly<Record<string, readonly [ScenarioDescription, object, string]>> = {
  "a join": [cassandra, { join: "storage-a-2", streaming: false }, "node-normal"],
  "a join of Dynamo": [{ ...ring, systems: ["dynamo"] }, { join: "storage-a-2" }, "ring-joined"],
  "a removal": [cassandra, { remove: "storage-a-2", streaming: false }, "node-left"],
  "a Region switch": [
    { ...dynamodb, table: { regions: ["us-east-1", "us-west-2"] } },
    { "switch-region": "us-west-2" },
    "region-switched",
  ],
  "a capacity change": [dynamodb, { "update-table": { wcu: 80 } }, "table-changed"],
  "a new GSI": [dynamodb, { "add-index": { partitionKey: "state" } }, "index-partition-scanned"],
  "a drain": [dynamodb, { "drain-node": "storage-a-1" }, "node-drained"],
  "a drain of one partition": [
    { systems: ["dynamodb-partition"], topology: { placement: "fixed" } },
    { "drain-node": "storage-a" },
    "handed-over",
  ],
};

for (const [name, [file, step, event]] of Object.entries(steps)) {
  const build = (disabled: boolean, fields: object = { duration: "2s" }) =>
    buildScenario({ ...file, ...fields, faults: [{ at: "1s", ...step, disabled }] });

  test(`${name} does not happen if it is disabled or cut off [check]`, (t) => {
    const scenario = build(false);
    const { events } = run(scenario);
    t.true(events.has(event), [...events].join());
    const disabled = run(build(true));
    t.false(disabled.events.has(event));
    t.is(disabled.verdict, "holds", disabled.sentence);
    t.is(disabled.facts!.missedFaults, undefined);
    t.is(run(disableEntry(scenario, scenario.cases[0]!, 0)).fingerprint, disabled.fingerprint);
    const shortened = run(shortenScenario(scenario, seconds(1)));
    t.false(shortened.events.has(event));
    t.is(shortened.facts!.missedFaults, 1);
  });

  test(`disabling ${name} keeps the default duration and the deployment`, (t) => {
    const [enabled, disabled] = [false, true].map((each) => {
      const { assembled } = prepare(build(each, {}), { seed: 1, changes: {} })[0]!;
      const roles = assembled.placements.map(({ address, machine }) => [address, machine]);
      return { phases: assembled.phases, machines: assembled.deployment.machines, roles };
    });
    t.deepEqual(disabled, enabled);
    t.true(enabled!.phases.loadEnds >= seconds(61));
  });
}

const joins = buildScenario({
  systems: ["cassandra:QUORUM"],
  topology: { zones: { a: 3, b: 3, c: 3 } },
  settings: { clockError: "0s" },
  workload: { rate: "20/s", keys: 100, items: 100, writes: "5%" },
  faults: [
    {
      at: "5s",
      join: ["storage-a-2", "storage-a-3", "storage-b-2", "storage-b-3"],
      streaming: false,
    },
  ],
  duration: "12s",
  expect: { holds: ["no-stale-reads"] },
});

test("joins that --for or --length cuts off lose no data, and confirm no expectation", (t) => {
  const length = seconds(4);
  for (const each of [shortenScenario(joins, length), applyWorkloadOverrides(joins, { length })]) {
    const { verdict, facts } = run(each);
    t.deepEqual([verdict, facts!.writes.losses, facts!.missedFaults], ["unknown", [], 4]);
  }
});

test("disabling an entry leaves the other entries enabled", (t) => {
  const scenario = buildScenario({
    ...cassandra,
    faults: [
      { at: "2s", join: "storage-a-2" },
      { at: "1s", crash: "storage-b-1", for: "1s" },
    ],
    randomFaults: { intensity: 1 },
  });
  const listEnabled = (position: number) => {
    const changed = disableEntry(scenario, scenario.cases[0]!, position);
    const timeline = listTimeline(changed, changed.cases[0]);
    return timeline.flatMap(({ kind, isDisabled }) => (isDisabled ? [] : kind)).join(" ");
  };
  t.deepEqual([0, 1, 2].map(listEnabled), [
    "fault membership",
    "random-faults membership",
    "random-faults fault",
  ]);
  t.throws(() => listEnabled(3), { message: "the timeline has no entry 3" });
});

test("a disabled capacity change passes no value to the next one", (t) => {
  const scenario = buildScenario({
    ...dynamodb,
    faults: [
      { at: "1s", "update-table": { rcu: 90 }, disabled: true },
      { at: "2s", "update-table": { wcu: 80 } },
    ],
  });
  t.like(listTimeline(scenario, scenario.cases[0])[1]!.spec, { read: 50, write: 80 });
});

test("the timeline has faults, Region switches and table changes in time order [slow]", (t) => {
  const scenario = buildScenario({
    systems: ["dynamodb"],
    table: { regions: ["us-east-1", "us-west-2"], wcu: 50, rcu: 60 },
    faults: [
      { at: "4s", "switch-region": "us-west-2" },
      { at: "3s", crash: "storage-us_east_1-a-1", for: "1s" },
      { at: "2s", "update-table": { wcu: 80 } },
      { at: "1s", "add-index": { name: "by-state", partitionKey: "state" } },
    ],
    randomFaults: { intensity: 1 },
  });
  t.deepEqual(
    listTimeline(scenario, scenario.cases[0]).map(({ label }) => label),
    [
      "random faults",
      "creation of GSI by-state at 1 s",
      "change of the table to 60 RCU and 80 WCU at 2 s",
      "storage-us_east_1-a-1 down from 3 s to 4 s",
      "switch of the clients to us-west-2 at 4 s",
    ],
  );
});
