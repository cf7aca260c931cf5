/** A key that a test sets in code is used, refused by name, or named in a warning. */

import test from "ava";
import * as fc from "fast-check";
import { loadAllScenarios } from "../cli/catalog/catalog-files.ts";
import { coreScenarios } from "../scenarios/catalog/core-scenarios.ts";
import leaderElection from "../scenarios/catalog/generated/leader-election.generated.ts";
import { acceptScenario } from "../scenarios/engine/scenario.ts";
import * as q from "./index.ts";

const small = { systems: "dynamodb", workload: { rate: 15, keys: 3 }, duration: "2s" } as const;
const build = (keys: object = {}) => q.buildScenario({ ...small, ...keys } as never);
const load = q.openLoop({
  arrivals: q.poisson({ perSecond: 25 }),
  writes: 0.5,
  reads: "strong",
  keys: q.uniformKeys({ keys: 2 }),
});

function listWarnings(run: () => unknown): string {
  const { warn } = console;
  const lines: string[] = [];
  console.warn = (line) => lines.push(line);
  try {
    run();
  } finally {
    console.warn = warn;
  }
  return lines.join("\n");
}

for (const name of coreScenarios)
  test(`the recipe for random faults runs them in every case of ${name} [check]`, async (t) => {
    const topic = (await import(`../scenarios/catalog/generated/${name}.generated.ts`)).default;
    const schedules = q.randomFaults(topic, { intensity: 3 }).filter((it) => it.length > 0);
    const [faults] = await fc.sample(schedules, { seed: 1, numRuns: 1 });
    const { cases, verdict } = q.simulate({ ...topic, faults });
    t.not(verdict, "broken");
    t.is(cases.length, topic.cases.length);
    for (const each of cases) t.is(each.faults.length, faults!.length, each.name);
    const drawn = schedules.map((it) => ({ ...topic, faults: it }));
    t.notThrows(() => q.everyScenarioHolds(drawn, { seed: 1, runs: 1 }));
  });

test("under drawn faults, a topic still fails a requirement of the user [check]", (t) => {
  const limit = q.holds(q.metricWithin("writeLatencyP99", { max: q.us(1) }));
  const cases = leaderElection.cases.map((each) => ({ ...each, expect: [limit] }));
  const drawn = q
    .randomFaults(leaderElection)
    .map((faults) => ({ ...leaderElection, faults, cases }));
  t.throws(() => q.everyScenarioHolds(drawn, { seed: 1, runs: 1, shrinkBudget: 0 }), {
    instanceOf: q.CheckFailure,
  });
});

test("changed faults and a changed duration reach the cases that have none of their own", (t) => {
  const built = build({
    topology: { placement: "fixed" },
    cases: [
      { name: "own", faults: [], duration: "1s" },
      { name: "shared", expect: { maxOutage: "0.5s" } },
    ],
  });
  const faults = ["a", "b", "c"].map((zone) =>
    q.crash({ machine: `storage-${zone}`, from: q.seconds(1), until: q.seconds(3) }),
  );
  const before = q.simulate(built).cases;
  const after = q.simulate({ ...built, faults, duration: q.seconds(5) }).cases;
  t.is(after[0]!.fingerprint, before[0]!.fingerprint);
  t.deepEqual([before[1]!.verdict, after[1]!.verdict], ["holds", "broken"]);
});

const entryPoints: Record<string, (scenario: q.Scenario) => unknown> = {
  simulate: (it) => q.simulate(it),
  runScenario: (it) => q.runScenario(it, { seed: 1, mode: "fast", record: false }),
  everySeedHolds: (it) => q.everySeedHolds(it, { seeds: 1 }),
  everyScenarioHolds: (it) => q.everyScenarioHolds(fc.constant(it), { seed: 1, runs: 1 }),
  study: (it) => q.study(it, { seeds: 1 }),
  fuzz: (it) => q.fuzz(it, { seeds: 1 }),
  compare: (it) =>
    q.compare(it, [{ name: "dynamodb", system: q.dynamodb() }] as never, { seed: 1 }),
};

for (const [name, run] of Object.entries(entryPoints)) {
  test(`${name} refuses a changed key that no case would use`, async (t) => {
    const refuses = (scenario: q.Scenario, message: RegExp) =>
      t.throwsAsync(async () => run(scenario), { message });
    const changed = { ...build(), workload: load };
    await refuses(changed, /changed workload .* no effect, .*: change it in the description/);
    await refuses(q.scenario(changed), /changed workload/);
    await refuses({ ...leaderElection, faults: [] }, /write cases: scenario\.cases\.map/);
    await refuses({ ...build(), duration: "3s" as never }, /duration "3s" .* seconds\(3\)/);
  });

  if (name === "everySeedHolds" || name === "study") continue;
  test(`${name} rejects a file's vary`, (t) => {
    const built = build({ systems: "dynamodb-partition", vary: { writeQuorum: [2, 3] } });
    t.throws(() => run(built), { message: new RegExp(`${name} does not run vary .writeQuorum.`) });
  });
}

test("settings fix a file's vary, and the vary of a study adds to it", async (t) => {
  const built = build({ systems: "dynamodb-partition", vary: { writeQuorum: [2, 3] } });
  t.is(q.simulate(built, { settings: { writeQuorum: "3" } }).verdict, "holds");
  const { points } = await q.study(built, { seeds: 1, vary: { leaderLease: ["3s"] } });
  t.deepEqual(
    points.map(({ values }) => values.writeQuorum),
    ["2", "3"],
  );
});

test("a change of both the scenario and its cases is accepted", (t) => {
  const cases = leaderElection.cases.map((each) => ({ ...each, faults: [] }));
  t.deepEqual(acceptScenario({ ...leaderElection, faults: [], cases }).cases, cases);
});

test("every built-in scenario is accepted as it is [check]", async (t) => {
  const scenarios = new URL("../scenarios/catalog/", import.meta.url);
  for (const each of await loadAllScenarios({ scenarios }))
    t.is(acceptScenario(each).cases, each.cases, each.name);
});

test("a time that is given as text is refused by name", (t) => {
  const built = build();
  const time = "1s" as never;
  for (const [path, run] of Object.entries({
    settle: () => q.simulate({ ...built, settle: time }),
    "duration NaN": () => q.simulate({ ...built, duration: q.seconds(time) }),
    "cases[0].duration": () =>
      q.simulate({ ...built, cases: [{ ...built.cases[0]!, duration: time }] }),
    "client.timeout": () => q.simulate({ ...built, client: { timeout: time } }),
    "topology.acrossZones": () =>
      q.simulate({ ...built, topology: { ...built.topology, acrossZones: time } }),
    leaderLease: () => q.dynamodb({ leaderLease: time }),
    electionTimeout: () => q.mongodb({ electionTimeout: time }),
  }))
    t.true(t.throws(run).message.startsWith(`invalid ${path} `), path);
});

test("a description's key in a spread, or a promise in a description, is refused", (t) => {
  for (const keys of [
    { expect: {} },
    { faults: [{ at: "1s" }] },
    { workload: { rate: 5 } },
    { seeds: 5 },
  ])
    for (const run of [q.simulate, q.everySeedHolds])
      t.throws(() => run({ ...build(), ...keys } as never), { message: /write buildScenario/ });
  t.throws(() => q.everySeedHolds(Promise.resolve(build()) as never), { message: /is a promise/ });
  t.throws(() => build({ table: Promise.resolve({}) }), { message: /table is a promise/ });
});

test("a check that would not run is refused", (t) => {
  const check = q.metricWithin("requests", { max: 0 });
  for (const given of [check, [check]])
    t.throws(() => q.everySeedHolds(build(), { check: given as never }), {
      message: /^check is a boolean: add holds/,
    });
  t.throws(() => Reflect.apply(q.holds, undefined, [check, check]), { message: /takes one check/ });
  t.is([check, check].map(q.holds).length, 2);
});

test("everySeedHolds runs a file's vary and seeds [check]", async (t) => {
  const keys = {
    vary: { "workload.rate": [15, 150] },
    expect: { metrics: { requests: { max: 200 } } },
  };
  for (const scenario of [
    build(keys),
    await q.parseScenario(JSON.stringify({ ...small, ...keys })),
  ]) {
    const run = (settings = {}) =>
      q.everySeedHolds(scenario, { seeds: 1, shrinkBudget: 0, settings });
    t.throws(run, { message: /settings: \{"workload\.rate":"150"\}/ });
    t.throws(() => run({ "workload.rate": "150" }), { instanceOf: q.CheckFailure });
    t.is(run({ "workload.rate": "15" }).length, 1);
    const copy = () => q.everySeedHolds({ ...scenario }, { seeds: 1 });
    t.throws(copy, { message: /does not run vary \(workload\.rate\): a path works only/ });
  }
  const results = q.everySeedHolds(build({ seeds: "4..5", vary: { writeQuorum: [2, 3] } }));
  t.deepEqual(
    results.map(({ seed }) => seed),
    [4, 5, 4, 5],
  );
});

test("simulate names a file's seeds once, unless it is given a seed", (t) => {
  const built = build({ seeds: 3 });
  t.regex(
    listWarnings(() => q.simulate(built)),
    /seeds was not run/,
  );
  t.is(
    listWarnings(() => q.simulate(built)),
    "",
  );
  t.is(
    listWarnings(() => q.simulate(build({ seeds: 3 }), { seed: 2 })),
    "",
  );
});

for (const name of ["simulate", "everySeedHolds", "everyScenarioHolds"])
  test(`${name} names an omitted system and an identical case`, (t) => {
    const warn = (keys: object) => listWarnings(() => entryPoints[name]!(build(keys)));
    const workload = { rate: 15, keys: 2, requests: { "transact-put": 1, get: 1 } };
    t.regex(
      warn({ systems: ["dynamodb", "dynamo:R1W1"], workload }),
      /dynamo:R1W1: not run, because/,
    );
    const cases = [{ name: "a" }, { name: "b", settings: { gsiDelay: "1ms" } }];
    t.regex(warn({ cases }), /changing .*gsiDelay had no effect/);
    t.is(warn({}), "");
  });
