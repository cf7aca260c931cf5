import { inspect } from "node:util";
import test from "ava";
import * as fc from "fast-check";
import { getSettingValues } from "../../properties/contracts/system-checks.ts";
import { propertySeed as seed } from "../../scripts/seed-properties.js";
import { readSchedule } from "../../sim/faults/read-schedule.ts";
import { findSettingValue, share } from "../../sim/parts/settings/setting.ts";
import { parseDistribution } from "../../sim/parts/text/distribution-text.ts";
import { parseDuration } from "../../sim/parts/text/duration-text.ts";
import { deploySystem } from "../comparison/deployments.ts";
import { OptionError } from "../engine/overrides/option-error.ts";
import { simulate } from "../engine/testing/simulate.ts";
import { readRate } from "../inputs/workload/option-values.ts";
import { findListedSystem } from "../systems/registry/databases.ts";
import { buildScenario } from "./build-scenario.ts";
import {
  databases,
  describeWith,
  formatKey,
  listSchemaKeys,
  listSettingKeys,
  type NumericKey,
} from "./numeric-keys.test-helper.ts";
import { parseScenario } from "./scenario-file.ts";

const build = (keys: object) =>
  buildScenario({ systems: "dynamodb", duration: "2s", workload: { rate: 5, keys: 3 }, ...keys });
const runCase = (keys: object) => simulate(build(keys)).cases[0]!;
const during = (fault: object) => ({ faults: [{ at: "1s", for: "1s", ...fault }] });

function drawNumber({ min = 0, max = Number.MAX_VALUE, isInteger }: NumericKey) {
  if (isInteger) return fc.integer({ min, max: Math.min(max, Number.MAX_SAFE_INTEGER) });
  // Most doubles are tiny or huge, so the second arbitrary favors ordinary ones.
  return fc.oneof(
    fc.double({ min: min || -0, max, noNaN: true }),
    fc.double({ min: Math.max(min, 0.01), max: Math.min(max, 100), noNaN: true }),
  );
}

/** Returns undefined if a setting states a limit that the number is beyond. */
function buildWith(key: NumericKey, number: number) {
  try {
    return buildScenario(describeWith(key, number));
  } catch (error) {
    const { message } = error as Error;
    const [, side, text = ""] =
      /for .*setting \S+ expected at (least|most) ([\w.]+)/.exec(message) ?? [];
    const limit =
      key.isInteger || /B$/.test(text) ? Number.parseFloat(text) : parseDuration(text)! / 1e6;
    if (side === "least" ? number < limit : number > limit) return undefined;
    throw new Error(`${formatKey(key)} with ${number}: ${message}`);
  }
}

for (const group of ["the schema", ...databases]) {
  const listKeys = () => (databases.includes(group) ? listSettingKeys(group) : listSchemaKeys());

  test(`only a stated limit rejects a number for a key of ${group} [slow]`, async (t) => {
    const keys = await listKeys();
    t.true(keys.length > 15);
    const errors: unknown[] = [];
    for (const [index, key] of keys.entries()) {
      const drawn = await fc.sample(drawNumber(key), { seed: seed + index, numRuns: 1 });
      for (const number of [key.min ?? 0, key.max ?? 1, ...drawn]) {
        try {
          buildWith(key, number);
        } catch (error) {
          errors.push(String(error));
        }
      }
    }
    t.deepEqual(errors, []);
  });

  test(`an accepted number for a key of ${group} runs like its printed file [slow]`, async (t) => {
    const draws = fc
      .constantFrom(...(await listKeys()))
      .chain((key) => fc.tuple(fc.constant(key), drawNumber(key)));
    const property = fc.property(fc.noBias(draws), async ([key, number]) => {
      const built = buildWith(key, number);
      fc.pre(built !== undefined);
      const file = await parseScenario(fc.stringify(built));
      const [one, other] = [built, file].map(
        (each) => simulate(each, { maxEvents: 20_000 }).cases[0]!,
      );
      return one!.fingerprint === other!.fingerprint;
    });
    await t.notThrowsAsync(
      fc.assert(property, { seed, numRuns: databases.includes(group) ? 4 : 25 }),
    );
  });
}

test("numbers at the ends of their ranges run [slow]", (t) => {
  for (const keys of [
    { workload: { writes: 1e-7 } },
    { workload: { keys: `hot:${1e-7}:100` } },
    { workload: { requests: { get: 0, put: 5e-324 } } },
    { workload: { rate: "40/s:0s,1..9/s:1us,5/s" } },
    { expect: { metrics: { requestsServed: { min: 1e-7 } } } },
    during({ "packet-loss": 1e-9 }),
    during({ "slow-link": "5ms" }),
    during({ pause: "leader", for: `${0.1 + 0.2}s` }),
  ])
    t.is(runCase(keys).verdict, "holds", JSON.stringify(keys));
  for (const rate of [1e-7, 5e-324]) t.is(runCase({ workload: { rate } }).verdict, "unknown");
});

test("a fault with a zero value changes nothing, and is reported with that reason [slow]", (t) => {
  for (const [fault, reason] of [
    [{ pause: "leader", for: "0ms" }, "its length is 0"],
    [{ crash: "followers", for: "1e-7s" }, "its length is 0"],
    [{ wipe: "leader", for: undefined, until: "1s" }, "its length is 0"],
    [{ "packet-loss": -0 }, "its share is 0"],
    [{ "slow-link": "5e-324ms" }, "its delay is 0"],
    [{ "slow-disk": "leader", factor: 1 }, "its factor is 1"],
    [{ "clock-offset": "leader", by: "-1e-9s" }, "it changes the clock by 0"],
  ] as const) {
    const result = runCase({ ...during(fault), expect: { maxOutage: "1s" } });
    t.like(result, { verdict: "unknown", facts: { faultEffects: [{ affected: 0, reason }] } });
    t.is(result.fingerprint, runCase(during({ ...fault, disabled: true })).fingerprint);
  }
});

test("a default gives way to a value that it would contradict", (t) => {
  const links = [
    { "slow-link": "5ms" },
    { "slow-link": "20ms" },
    { "slow-link": "all", jitter: "80ms" },
  ];
  t.like(readSchedule(links.map((link) => ({ at: 0, ...link }))), [
    { delay: 5_000, jitter: 5_000 },
    { delay: 20_000, jitter: 10_000 },
    { delay: 80_000, jitter: 80_000 },
  ]);
  for (const [systems, settings, name, value] of [
    ["dynamo", { replicationFactor: 1 }, "readQuorumSize", "1"],
    ["postgresql", { leaderLockTtl: "3s" }, "leaderLockRenewalInterval", "1s"],
    ["postgresql", { leaderLockRenewalInterval: "1min" }, "leaderLockTtl", "3min"],
  ] as const)
    t.is(findSettingValue(build({ systems, settings }).cases[0]!.system.settings, name), value);
  const settings = { leaderLockTtl: "3s", leaderLockRenewalInterval: "10s" };
  t.throws(() => build({ systems: "postgresql", settings }), { message: /would expire/ });
});

const nodes = (a: number, b = 0) => ({ topology: { zones: b ? { a, b } : { a } } });
const join = { faults: [{ at: "1s", join: "storage-a-2" }] };

test("a default number of replicas fits the given nodes", (t) => {
  for (const [keys, expected] of [
    [
      { systems: "dynamo", ...nodes(1) },
      { replicationFactor: "1", writeQuorumSize: "1" },
    ],
    [
      { systems: "dynamo:R1W2", ...nodes(1, 1) },
      { replicationFactor: "2", readQuorumSize: "1" },
    ],
    [{ systems: "dynamo", ...nodes(2, 1), ...join }, { replicationFactor: "2" }],
    [
      { systems: "dynamo", ...nodes(5), settings: { writeQuorumSize: 4 } },
      { replicationFactor: "4" },
    ],
    [{ systems: "cassandra", ...nodes(2, 1), ...join }, { replicationFactor: "2" }],
    [{ systems: "mongodb", ...nodes(2, 2), settings: { shards: 2 } }, { membersPerShard: "2" }],
  ] as const) {
    const scenario = build(keys);
    t.like(getSettingValues(scenario.cases[0]!.system), expected);
    t.regex(scenario.source, /because the default does not fit/);
    t.is(simulate(scenario).verdict, "holds", JSON.stringify(keys));
  }
});

test("a default that can be deployed stays, and so does the error for a given value", (t) => {
  const { system } = build({ systems: "cassandra", ...nodes(2) }).cases[0]!;
  t.like(getSettingValues(system), { replicationFactor: "3" });
  for (const keys of [
    { systems: "dynamo", ...nodes(2), settings: { replicationFactor: 3 } },
    { systems: "dynamo", topology: { zones: { a: 2 }, replicationFactor: 3 } },
    { systems: "dynamo:R1W3", ...nodes(2) },
    { systems: "postgresql", ...nodes(1), settings: { synchronousStandbys: 1 } },
  ])
    t.throws(() => build(keys), { message: /at least 3 storage machines|but the topology has 0/ });
});

test("a default also fits in a comparison with a system that the file does not list", async (t) => {
  const scenario = build({ systems: "mongodb", ...nodes(1) });
  const { system } = await deploySystem(scenario, findListedSystem("dynamo")!);
  t.like(getSettingValues(system), { replicationFactor: "1" });
});

const awkwardNumbers = [1e-7, 0.1 + 0.2, 1 / 3, Number.MIN_VALUE];

test("a rate reaches the workload unchanged, also in a ramp or a phase", async (t) => {
  const rate = fc.double({ min: Number.MIN_VALUE, max: 10_000, noNaN: true });
  const property = fc.property(rate, rate, (from, to) => {
    const phases = readRate(`${from}/s:${0.1 + 0.2}s,${from}..${to}/s`);
    t.deepEqual(phases, [
      { from, to: from, length: 300_000 },
      { from, to },
    ]);
    t.like(build({ workload: { rate: from } }).workload, { arrivals: { perSecond: from } });
  });
  await fc.assert(property, { seed, numRuns: 12, examples: awkwardNumbers.map((it) => [it, it]) });
});

test("a setting receives a number unchanged, or states its limit", async (t) => {
  const about = { meaning: "", source: "" };
  const property = fc.property(fc.double({ min: 0, max: 1, noNaN: true }), (value) => {
    t.deepEqual(share({ ...about, default: 0 }).parse(`${value}`), { value });
  });
  await fc.assert(property, { seed, examples: awkwardNumbers.map((it) => [it]) });
  for (const shape of [1 + 1e-7, 1e21])
    t.like(parseDistribution(`1e+3us + pareto 1ms shape ${shape}`), { by: 1_000, of: { shape } });
  for (const settings of [{ leaderLease: `${1e21}s` }, { nodeCores: 1e21 }])
    t.throws(() => build({ settings }), { message: /expected at most \d/ });
});

test("a run waits for the messages that a very slow link has delayed [slow]", (t) => {
  for (const systems of databases)
    t.is(runCase({ systems, ...during({ "slow-link": "60s" }) }).verdict, "holds", systems);
});

for (const systems of databases) {
  test(`overlapping faults at any times run on ${systems} [slow]`, async (t) => {
    const time = fc
      .oneof(fc.constantFrom(0, 1e-6, 1), fc.double({ min: 0.01, max: 1, noNaN: true }))
      .map((seconds) => `${seconds}s`);
    const hasIndex = systems !== "dynamo";
    const roles = [
      "leader",
      "leader:key-0",
      "follower",
      "follower-2",
      "followers",
      ...(hasIndex ? ["index-leader"] : []),
    ];
    const action = fc.oneof(
      fc.tuple(
        fc.constantFrom("crash", "kill", "pause", "restart", "isolate"),
        fc.constantFrom(...roles),
      ),
      fc.tuple(fc.constantFrom("outage", "isolate"), fc.constantFrom("a", "b", "leader-zone")),
    );
    const fault = fc
      .tuple(fc.record({ at: time, for: time }, { requiredKeys: ["at"] }), action)
      .map(([times, [kind, target]]): object => ({ ...times, [kind]: target }));
    const table = hasIndex ? { indexes: [{ partitionKey: "state" }] } : undefined;
    const property = fc.property(
      fc.array(fault, { minLength: 2, maxLength: 4 }),
      (faults) => runCase({ systems, table, faults }).facts!.faultEffects!.length > 0,
    );
    const atStart = [
      { at: 0, crash: "followers" },
      { at: 0, crash: "leader:key-0" },
    ];
    const afterAllCrashed = roles.map((crash) => ({ at: "1s", crash }));
    await t.notThrowsAsync(
      fc.assert(property, { seed, numRuns: 8, examples: [[[...atStart, ...afterAllCrashed]]] }),
    );
  });
}

test("input errors keep their fields, but do not print them", (t) => {
  for (const error of [
    t.throws(() => build({ worklod: {} })),
    t.throws(() => readSchedule([{ at: "soon", crash: "a" }])),
    new OptionError(["rate"], "too high", "lower it"),
  ]) {
    t.deepEqual(Object.keys(error), []);
    t.true(Object(error).path.length > 0);
    t.true(inspect(error).split("\n").length < 15);
  }
});

test("a run waits for a stream function's batching window [slow]", (t) => {
  t.is(runCase({ table: { stream: true, function: { window: "100s" } } }).verdict, "holds");
});

test("a disk with initial items can be wiped at time 0", (t) => {
  const keys = {
    workload: { rate: 5, keys: 5, items: 5 },
    ...during({ at: "0s", wipe: "storage-a" }),
  };
  for (const systems of databases)
    t.is(runCase({ systems, duration: "45s", ...keys }).verdict, "holds", systems);
});
