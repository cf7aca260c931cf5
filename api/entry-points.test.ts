import test from "ava";
import * as fc from "fast-check";
import leaderCrash from "../scenarios/catalog/generated/leader-crash.generated.ts";
import { replica } from "../sim/systems/dynamodb/replication-group/replica.ts";
import {
  CheckFailure,
  compare,
  count,
  defineHistoryCheck,
  defineInvariant,
  duration,
  dynamodb,
  everySeedHolds,
  type Finding,
  fuzz,
  generatedScenarios,
  holds,
  type Invariant,
  linearizable,
  ms,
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
    reads: "strong",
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
const description = { name: "mine", statement: "", source: "" };
const report = (reason: string) => (): Finding => ({ verdict: "holds", checked: 1, reason });

test("settings, bug and randomFaults change a run, in the same way at every entry point", (t) => {
  for (const options of [{ settings }, { bug }, { randomFaults: 10 }])
    t.not(identify(small, options), identify(small));
  const options = { seed: 1, settings, mode: "fast", record: false } as const;
  const { result } = runScenario(small, options).recording;
  t.deepEqual(everySeedHolds(small, { seeds: 1, settings }), [result]);
  t.is(`${result.configHash} ${result.fingerprint}`, identify(small, { settings }));
});

test("everySeedHolds injects a bug and throws an error named CheckFailure", (t) => {
  const search = () => everySeedHolds(small, { seeds: 1, bug, settings, shrinkBudget: 0 });
  const error = t.throws(search, { instanceOf: CheckFailure, name: "CheckFailure" });
  t.regex(String(error), /^CheckFailure: /);
  t.deepEqual(error.settings, { ...settings, bug });
  t.true(error.message.includes(`{ seeds: [1], settings: {"leaderLease":"1s"}, bug: "${bug}" }`));
});

test("a spread replaces a scenario's randomFaults", (t) => {
  const severe = { randomFaults: { intensity: 10 } };
  const expected = identify(scenario({ ...small, ...severe }));
  const defined = scenario({ ...small, randomFaults: { intensity: 0.01 } });
  t.not(identify(defined), expected);
  t.is(identify({ ...defined, ...severe }), expected);
  t.is(identify(scenario({ ...defined, ...severe })), expected);
});

test("generatedScenarios requires its checks", async (t) => {
  const system = dynamodb();
  const scenarios = generatedScenarios({ system, checks: [linearizable] });
  const [generated] = await fc.sample(scenarios, { seed: 1, numRuns: 1 });
  t.is(generated!.cases[0]!.expect[0]!.property, linearizable);
  t.throws(() => generatedScenarios({ system } as never), { message: /needs the option "checks"/ });
});

test("compare, planCapacity and adviseOnCapacity apply settings", (t) => {
  const unknown = { settings: { leaderLeese: "1s" } };
  const message = /unknown setting "leaderLeese"/;
  const contender = { name: "one", system: dynamodb(), ...unknown };
  t.throws(() => compare(small, [contender], { seed: 1 }), { message });
  t.throws(() => planCapacity(unknown), { message });
  t.throws(() => adviseOnCapacity(unknown), { message });
});

test("an option that has no effect is rejected", (t) => {
  const system = dynamodb();
  const { topology, duration: length } = small;
  const attempts: Record<string, readonly ((unknown: object) => unknown)[]> = {
    swarm: [
      (more) => scenario({ ...small, ...more }),
      (more) =>
        fuzz(() => ({ topology, workload: small.workload!, duration: length, system, ...more })),
    ],
    changes: [
      (more) => simulate(small, more),
      (more) => everySeedHolds(small, more),
      (more) => fuzz("dynamodb", more),
      (more) => runScenario(small, { seed: 1, mode: "fast", record: false, ...more }),
      planCapacity,
      adviseOnCapacity,
    ],
    weather: [(more) => simulate(small, more)],
    promises: [(more) => generatedScenarios({ system, checks: [], ...more })],
    judge: [(more) => defineHistoryCheck({ ...description, check: report(""), ...more })],
    most: [(more) => count({ default: 1, meaning: "", source: "", ...more })],
  };
  for (const [key, calls] of Object.entries(attempts))
    for (const call of calls)
      t.throws(() => call({ [key]: {} }), { message: new RegExp(`unknown option "${key}"`) });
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

test("a check can be a plain object, and a spread can replace its function", (t) => {
  const defined = defineHistoryCheck({ ...description, check: report("defined") });
  const properties = [
    defined,
    { ...description, kind: "history", check: report("plain") },
    { ...defined, check: report("replaced") },
  ].map((each, index) => ({ ...each, name: `mine-${index}` }) as Property);
  const cases = [{ system: dynamodb(), expect: properties.map((each) => holds(each)) }];
  const rows = simulate(scenario({ ...small, cases })).cases[0]!.properties;
  t.deepEqual(
    rows.filter(({ name }) => name.startsWith("mine")).map(({ reason }) => reason),
    ["defined", "plain", "replaced"],
  );
});

test("an invariant with its own watcher counts the same steps as one from defineInvariant", (t) => {
  const plain = (name: string, address: RegExp): Invariant => ({
    ...{ ...description, name, kind: "invariant", skipIfNothingChecked: true },
    appliesTo: ({ actor }) => address.test(actor.address),
    watch(world) {
      const watcher = {
        checked: 0,
        after({ actor }: Step) {
          watcher.checked += world.instancesOf(replica).includes(actor as never) ? 1 : 0;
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
    ...[plain("plain", /-[ab]/), plain("plain, idle", /^$/)],
    ...[define("defined", /-[ab]/, true), define("defined, idle", /^$/, true)],
    define("required", /^$/, false),
  ];
  const cases = [{ system: underTest(dynamodb(), { invariants }), expect: [] }];
  const rows = simulate(scenario({ ...small, cases })).cases[0]!.properties;
  const [first, ...others] = rows.filter(({ kind }) => kind === "invariant");
  t.true(first!.name === "plain" && first!.checked > 0);
  t.like(others, [
    { name: "defined", verdict: "holds", checked: first!.checked },
    { name: "required", verdict: "unknown" },
  ]);
});

test("the limits of generators and settings apply", async (t) => {
  const sample = async (each: fc.Arbitrary<unknown>) =>
    JSON.stringify(await fc.sample(each, { seed: 1 }));
  const vary = (range: object) =>
    sample(settingChanges(dynamodb(), { names: ["leaderLease"], ...range }));
  t.not(await vary({ minFactor: 3, maxFactor: 9 }), await vary({}));
  const script = (limit: object) =>
    sample(scriptedWorkloads({ clients: 1, duration: seconds(1), ...limit }));
  t.not(await script({ maxRequests: 2 }), await script({}));
  const text = { meaning: "", source: "" };
  const bounds = { min: ms(2), max: ms(3) };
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
});
