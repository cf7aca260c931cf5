import test from "ava";
import fc from "fast-check";
import { throttledOnlyAtTheLimit } from "../properties/systems/dynamodb/invariants/throttled-only-at-the-limit.ts";
import leaderCrash from "../scenarios/catalog/generated/leader-crash.generated.ts";
import { replica } from "../sim/systems/dynamodb/replication-group/replica.ts";
import { getConsumerBug } from "../sim/systems/dynamodb/streams/consumer/spec.ts";
import {
  BrokenPromise,
  CheckFailure,
  compare,
  count,
  cut,
  defineHistoryCheck,
  defineInvariant,
  duration,
  dynamodb,
  everySeedHolds,
  type Finding,
  type FuzzRun,
  fuzz,
  generatedScenarios,
  type HistoryProperty,
  holds,
  type Invariant,
  linearizable,
  ms,
  networkPartition,
  openLoop,
  type Property,
  poisson,
  runScenario,
  type Scenario,
  type SimulateOptions,
  type Step,
  scenario,
  scriptedWorkloads,
  seconds,
  settingChanges,
  simulate,
  underTest,
  uniformKeys,
} from "./index.ts";
import { adviseOnCapacity, planCapacity } from "./tools.ts";

const small = scenario({
  name: "small",
  topology: {
    ...leaderCrash.topology,
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 1 })),
  },
  workload: openLoop({
    arrivals: poisson({ perSecond: 10 }),
    writes: 0.5,
    keys: uniformKeys({ keys: 2 }),
  }),
  duration: seconds(2),
  settle: seconds(1),
  finalReads: ms(500),
  cases: [{ system: dynamodb(), expect: [] }],
});

function identify(source: Scenario, options?: SimulateOptions): string {
  const { configHash, fingerprint } = simulate(source, options);
  return `${configHash} ${fingerprint}`;
}

const settings = { leaderLease: "1s" };
const bug = "ack-before-quorum";

test("settings, bug and randomFaults give the same runs as changes and weather", (t) => {
  const plain = identify(small);
  for (const [options, released] of [
    [{ settings }, { changes: settings }],
    [{ bug }, { changes: { bug } }],
    [{ randomFaults: 10 }, { weather: 10 }],
  ] as const) {
    const identity = identify(small, options);
    t.is(identity, identify(small, released));
    t.not(identity, plain);
  }
  const { result } = runScenario(small, {
    seed: 1,
    settings,
    mode: "fast",
    record: false,
  }).recording;
  t.deepEqual(everySeedHolds(small, { seeds: 1, settings }), [result]);
  t.is(`${result.configHash} ${result.fingerprint}`, identify(small, { settings }));
});

test("everySeedHolds injects a bug and throws a CheckFailure with both sets of names", (t) => {
  const error = t.throws(
    () => everySeedHolds(small, { seeds: 1, bug, settings, shrinkBudget: 0 }),
    {
      instanceOf: CheckFailure,
    },
  );
  t.true(error instanceof BrokenPromise);
  t.is(error.name, "BrokenPromise");
  t.is(error.least, error.shrunk);
  t.deepEqual(
    [error.settings, error.changes],
    [
      { ...settings, bug },
      { ...settings, bug },
    ],
  );
  t.true(error.message.includes(`{ seeds: [1], settings: {"leaderLease":"1s"}, bug: "${bug}" }`));
});

test("a scenario's randomFaults is its swarm, and either replaces the other in a spread", (t) => {
  const [mild, severe] = [{ intensity: 0.01 }, { intensity: 10 }];
  const expected = identify(scenario({ ...small, swarm: severe }));
  const defined = scenario({ ...small, randomFaults: mild });
  t.deepEqual([defined.randomFaults, defined.swarm], [mild, mild]);
  t.not(identify(defined), expected);
  t.is(identify({ ...defined, randomFaults: severe }), expected);
  t.is(identify({ ...defined, swarm: severe }), expected);
  t.is(identify(scenario({ ...defined, randomFaults: severe })), expected);
});

test("networkPartition creates the same fault as cut", (t) => {
  const options = { groups: [["a"], ["b"]], from: ms(1), until: ms(2) };
  t.deepEqual(networkPartition(options), cut(options));
});

test("generatedScenarios takes its checks under either name, and requires them", (t) => {
  const system = dynamodb();
  for (const options of [{ checks: [linearizable] }, { promises: [linearizable] }]) {
    const [generated] = fc.sample(generatedScenarios({ system, ...options }), {
      seed: 1,
      numRuns: 1,
    });
    t.is(generated!.cases[0]!.expect[0]!.property, linearizable);
  }
  t.throws(() => generatedScenarios({ system }), { message: /needs the option "checks"/ });
});

test("compare, planCapacity and adviseOnCapacity apply settings", (t) => {
  const unknown = { settings: { leaderLeese: "1s" } };
  const message = /unknown setting "leaderLeese"/;
  const contender = { name: "one", system: dynamodb(), ...unknown };
  t.throws(() => compare(small, [contender], { seed: 1 }), { message });
  t.throws(() => planCapacity(unknown), { message });
  t.throws(() => adviseOnCapacity(unknown), { message });
});

test("an option cannot be given under both of its names", (t) => {
  const both = { settings, changes: settings };
  const faults = { randomFaults: { intensity: 1 }, swarm: { intensity: 1 } };
  const system = dynamodb();
  const run: FuzzRun = { topology: small.topology, duration: small.duration, system, ...faults };
  for (const attempt of [
    () => simulate(small, both),
    () => everySeedHolds(small, { randomFaults: 1, weather: 1 }),
    () => fuzz("dynamodb", both),
    () => fuzz(() => run),
    () => runScenario(small, { seed: 1, mode: "fast", record: false, ...both }),
    () => compare(small, [{ name: "one", system, ...both }], { seed: 1 }),
    () => planCapacity(both),
    () => adviseOnCapacity(both),
    () => scenario({ ...small, ...faults }),
    () => generatedScenarios({ system, checks: [], promises: [] }),
  ])
    t.throws(attempt, { instanceOf: RangeError, message: /got both .* and its deprecated name/ });
  t.throws(() => simulate(small, { bug, settings: { bug: "old-terms" } }), { message: /got both/ });
});

test("runScenario rejects a missing or unknown mode", (t) => {
  for (const mode of [undefined, "fats"] as never[]) {
    t.throws(() => runScenario(small, { seed: 1, mode, record: false }), {
      instanceOf: RangeError,
      message: /^unknown simulation mode .* expected one of fast, check$/,
    });
  }
});

const description = { name: "mine", statement: "", source: "" };
const report = (reason: string) => (): Finding => ({ verdict: "holds", checked: 1, reason });

test("a check runs under either name, and a spread can replace either", (t) => {
  const defined = defineHistoryCheck({ ...description, check: report("defined") });
  const released: HistoryProperty = { ...description, kind: "history", judge: report("released") };
  const properties = [
    defined,
    released,
    { ...description, kind: "history", check: report("plain") },
    { ...defined, judge: report("new judge") },
    { ...defined, check: report("new check") },
  ].map((each, index) => ({ ...each, name: `mine-${index}` }) as Property);
  const cases = [{ system: dynamodb(), expect: properties.map((each) => holds(each)) }];
  const rows = simulate(scenario({ ...small, cases })).cases[0]!.properties;
  t.deepEqual(
    rows.filter(({ name }) => name.startsWith("mine")).map(({ reason }) => reason),
    ["defined", "released", "plain", "new judge", "new check"],
  );
  t.is(defined.judge({ operations: [] }).reason, "defined");
});

test("an invariant of an earlier release counts the same steps as one from defineInvariant", (t) => {
  const released = (name: string, address: RegExp): Invariant => ({
    ...{ ...description, name, kind: "invariant", onOccasion: true },
    concerns: ({ who }) => address.test(who.address),
    watch(world) {
      const watcher = {
        checked: 0,
        after({ who }: Step) {
          watcher.checked += world.playing(replica).includes(who as never) ? 1 : 0;
          return undefined;
        },
      };
      return watcher;
    },
  });
  const define = (name: string, address: RegExp, skips: boolean) =>
    defineInvariant({
      ...{ ...description, name, watches: [replica] },
      ...(skips && { skipIfNothingChecked: true }),
      appliesTo: ({ actor }) => address.test(actor.address),
      groupBy: ({ actor }) => actor.zone,
      createCheck:
        ({ count }) =>
        () =>
          void count(),
    });
  const invariants = [
    ...[released("old", /-[ab]/), released("old, idle", /^$/)],
    ...[define("new", /-[ab]/, true), define("new, idle", /^$/, true)],
    define("required", /^$/, false),
  ];
  const cases = [{ system: underTest(dynamodb(), { invariants }), expect: [] }];
  const rows = simulate(scenario({ ...small, cases })).cases[0]!.properties;
  const [old, ...others] = rows.filter(({ kind }) => kind === "invariant");
  t.true(old!.name === "old" && old!.checked > 0);
  t.like(others, [
    { name: "new", verdict: "holds", checked: old!.checked },
    { name: "required", verdict: "unknown" },
  ]);
  const { onOccasion, concerns, appliesTo } = throttledOnlyAtTheLimit;
  t.true(onOccasion === true && concerns !== undefined && concerns === appliesTo);
});

test("renamed options apply under both names", (t) => {
  const sample = (each: fc.Arbitrary<unknown>) => JSON.stringify(fc.sample(each, { seed: 1 }));
  const vary = (range: object) =>
    sample(settingChanges(dynamodb(), { names: ["leaderLease"], ...range }));
  t.is(vary({ minFactor: 3, maxFactor: 9 }), vary({ least: 3, most: 9 }));
  t.not(vary({ minFactor: 3, maxFactor: 9 }), vary({}));
  const script = (limit: object) =>
    sample(scriptedWorkloads({ clients: 1, duration: seconds(1), ...limit }));
  t.is(script({ maxRequests: 2 }), script({ most: 2 }));
  t.not(script({ maxRequests: 2 }), script({}));
  const text = { meaning: "", source: "" };
  for (const bounds of [
    { min: ms(2), max: ms(3) },
    { least: ms(2), most: ms(3) },
  ]) {
    const { parse } = duration({ default: ms(2), ...text, ...bounds });
    t.deepEqual(["1ms", "4ms"].map(parse), [
      { expected: "at least 2ms" },
      { expected: "at most 3ms" },
    ]);
    const number = count({ default: 2_000, ...text, ...bounds });
    t.deepEqual(["1", "4000"].map(number.parse), [
      { expected: "at least 2000" },
      { expected: "at most 3000" },
    ]);
  }
  const consumer = { name: "c", table: "t", zone: "a", kind: "archive" } as const;
  for (const name of ["bug", "mistake"])
    t.is(getConsumerBug({ ...consumer, [name]: "apply-first" }), "apply-first");
});
