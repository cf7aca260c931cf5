import test from "ava";
import * as fc from "fast-check";
import { parse } from "yaml";
import { kindAliases } from "../../sim/faults/timeline-entry.ts";
import { seconds } from "../../sim/kernel/time.ts";
import { CheckFailure } from "../engine/testing/check-failure.ts";
import { everySeedHolds } from "../engine/testing/every-seed-holds.ts";
import { simulate } from "../engine/testing/simulate.ts";
import { InputError } from "../inputs/parsing.ts";
import { everyScenarioHolds } from "../property-tests/fixed-seed.test-helper.ts";
import { study } from "../study/study.ts";
import { buildScenario } from "./build-scenario.ts";
import type { EntryError } from "./entry.ts";
import { inconsistentFiles, malformedFiles } from "./files.test-helper.ts";
import { parseScenario } from "./scenario-file.ts";
import type {
  FaultAlias,
  ScenarioDescription,
  TableDescription,
  WorkloadDescription,
} from "./schema/description-type.ts";

const brief = { systems: "dynamodb-partition", workload: { rate: "10/s" }, duration: "4s" };

const crash = {
  ...brief,
  faults: [{ at: "1s", crash: "leader" }],
  expect: { metrics: { longestOutage: { max: "1s" } } },
} satisfies ScenarioDescription;

const findFile = (message: string): string => /^# Save as .*?^seed: .*?$/ms.exec(message)![0];

test("an object gives the same run as its file, on every system [slow]", async (t) => {
  const description = {
    systems: ["dynamodb", "dynamo", "cassandra:ONE", "mongodb", "mysql", { system: "Postgres" }],
    table: { indexes: [{ partitionKey: "state" }] },
    workload: { rate: "5/s", items: 0 },
    duration: "1s",
  } satisfies ScenarioDescription;
  const file = await parseScenario(JSON.stringify(description));
  t.deepEqual(simulate(buildScenario(description)).cases, simulate(file).cases);
});

test("an object has the errors of a file, at a path instead of a line [slow]", async (t) => {
  for (const [text] of [...malformedFiles, ...inconsistentFiles]) {
    // Only a file may give this duration as a number.
    if (/gc_grace_seconds: \d/.test(text)) continue;
    const { reason, path } = (await t.throwsAsync(parseScenario(text))) as EntryError;
    const error = t.throws(() => buildScenario(parse(text)), { instanceOf: InputError }, text);
    t.is(error.message, `${path.join(".") || "buildScenario()"}: ${reason}`);
  }
});

test("a misspelled key is a type error, and its message has the nearest name", (t) => {
  const reject = (description: ScenarioDescription, message: RegExp) =>
    t.throws(() => buildScenario(description), { message });
  // @ts-expect-error
  reject({ ...brief, workload: { rat: "1/s" } }, /^workload.rat: .*did you mean rate/);
  // @ts-expect-error
  reject({ ...brief, workload: { reads: "strng" } }, /^workload.reads: .*strong or eventual/);
  // @ts-expect-error
  reject({ ...brief, table: { indexes: [{ partitionKy: "a" }] } }, /mean partitionKey/);
  // @ts-expect-error
  reject({ ...brief, topology: { zones: { a: { nods: 1 } } } }, /mean nodes/);
  // @ts-expect-error
  reject({ ...brief, faults: [{ at: "1s", crsh: "leader" }] }, /^faults.0.crsh: .*crash/);
  // @ts-expect-error
  reject({ ...brief, expect: { metrics: { lostt: { max: 0 } } } }, /mean lost/);
  // @ts-expect-error
  reject({ systems: [{ system: "mongodb", lable: "a" }] }, /mean label/);
  // @ts-expect-error
  reject({ duration: "1s" }, /lists no systems/);
  // @ts-expect-error
  reject({ ...brief, workload: { rate: fc.nat() } }, /rate is a function or an arbitrary/);
  // @ts-expect-error
  reject({ ...brief, workload: { rate: () => 1 } }, /rate is a function or an arbitrary/);
});

test("a misspelled system or check is a type error if it is a literal", (t) => {
  const misspelled = [
    // @ts-expect-error
    () => buildScenario({ systems: [{ system: "dynamdb" }] }),
    // @ts-expect-error
    () => buildScenario({ systems: "dynamdb" }),
    // @ts-expect-error
    () => buildScenario({ systems: ["dynamodb", "casandra:ONE"] }),
    // @ts-expect-error
    () => buildScenario({ ...brief, expect: { holds: "linearisable" } }),
    // @ts-expect-error
    () => buildScenario({ ...brief, expect: { holds: ["all-served", "linearisable"] } }),
    // @ts-expect-error
    () => buildScenario({ ...brief, workload: { rat: "1/s" } }),
    // @ts-expect-error
    () => buildScenario({ ...brief, expect: { hold: "linearizable" } }),
    // @ts-expect-error
    () => buildScenario({ systems: [{ system: "mongodb", lable: "a" }] }),
    // @ts-expect-error
    () => buildScenario({ ...brief, duraton: "1s" }),
  ];
  for (const build of misspelled) t.throws(build, { instanceOf: InputError });
});

test("strings, aliases, earlier names and the named parts of a description compile", (t) => {
  const table: TableDescription = { wcu: 100 };
  const workload: WorkloadDescription = { reads: "strong" };
  const build = (system: string, check: string) => [
    buildScenario({ systems: system, table, workload, expect: { holds: check } }),
    buildScenario({ systems: [system, "mysql"], expect: { holds: [check, "all-served"] } }),
    buildScenario({ systems: check ? system : ["mysql"] }),
    buildScenario({ systems: check ? "DynamoDB" : [system], expect: { maxOutage: "1s" } }),
    buildScenario({ systems: `${system}:strong` }),
    buildScenario({ systems: ["DynamoDB", "cassandra:ONE", { system: "Postgres", label: "a" }] }),
    buildScenario({
      systems: "dynamodb",
      expect: { holds: ["linearizable", "replication-groups-cover-all-keys"] },
    }),
    buildScenario({
      systems: "dynamodb",
      cases: [
        { name: "a", system },
        { name: "b", system: "mysql", duration: "1s" },
      ],
    }),
  ];
  const buildGeneric = <Name extends string>(systems: Name) => buildScenario({ systems });
  t.notThrows(() => buildGeneric("mysql"));
  t.notThrows(() => build("dynamodb", "linearizable"));
});

test("the type has every other name of a fault", (t) => {
  const aliases: Record<FaultAlias, 0> = {
    "power-loss": 0,
    outage: 0,
    partition: 0,
    isolate: 0,
    stepdown: 0,
    switchover: 0,
  };
  t.deepEqual(Object.keys(aliases), Object.keys(kindAliases));
});

test("a number is never read as a duration, or as a percentage", (t) => {
  const time = seconds(1);
  const reject = (part: Partial<ScenarioDescription>, message = /with a unit|such as \d+m?s/) =>
    t.throws(() => buildScenario({ ...brief, ...part }), { instanceOf: InputError, message });
  // @ts-expect-error
  reject({ duration: time });
  // @ts-expect-error
  reject({ faults: [{ at: time, crash: "leader" }] });
  // @ts-expect-error
  reject({ expect: { metrics: { longestOutage: { max: time } } } });
  // @ts-expect-error
  reject({ topology: { roundTrip: time } });
  // @ts-expect-error
  reject({ workload: { length: time }, duration: undefined });
  // @ts-expect-error
  reject({ faults: [{ at: "1s", "slow-link": time }] });
  reject({ settings: { leaderLease: time } });
  reject({ client: { timeout: time } });
  reject({ systems: "postgres", settings: { ttl: 30 } });
  reject({ systems: "mongodb", settings: { electionTimeoutMillis: time } });
  reject({ systems: "dynamodb", table: { function: { window: time } } }, /invalid function/);
  reject(
    { systems: "dynamodb", table: { ttl: "until" }, workload: { attributes: { until: time } } },
    /until/,
  );
  reject({ workload: { writes: 50 } }, /such as 0.3 or 30%/);
});

test("a key that is undefined is left out, and a study can vary a path", async (t) => {
  const scenario = buildScenario({ ...brief, table: undefined, duration: "1s" });
  const { points } = await study(scenario, { vary: { "workload.writes": [0, 1] }, seeds: 1 });
  t.deepEqual(
    points.map(({ metrics }) => metrics.writeLatencyP50 !== undefined),
    [false, true],
  );
});

test("fc.assert prints its counterexample as a file with the seed", async (t) => {
  const scenarios = fc.noShrink(fc.nat()).map((seed) => buildScenario({ ...crash, seed }));
  let failed = { fingerprint: "" };
  const property = fc.property(scenarios, (scenario) => {
    const result = simulate(scenario);
    failed = result;
    return result.verdict === "holds";
  });
  const { message } = await t.throwsAsync(async () => fc.assert(property, { seed: 1 }));
  const file = await parseScenario(findFile(message));
  t.like(simulate(file), { verdict: "broken", fingerprint: failed.fingerprint });
  t.not(simulate(file, { seed: 1 }).fingerprint, failed.fingerprint);
});

test("a modified copy is not printed as the original's file", (t) => {
  t.false(fc.hasToStringMethod({ ...buildScenario(crash), faults: [] }));
});

test("everySeedHolds prints the file with the failing seed and its settings", async (t) => {
  const scenario = buildScenario({ ...crash, seed: 3 });
  t.like(
    t.throws(() => everySeedHolds(scenario)),
    { seed: 3 },
  );
  const settings = { leaderLease: "2s" };
  const { message, result } = t.throws(() => everySeedHolds(scenario, { seeds: [9], settings }), {
    instanceOf: CheckFailure,
  });
  t.regex(message, /npx quorate run scenario.yaml --set leaderLease=2s\n/);
  const replayed = simulate(await parseScenario(findFile(message)), { settings });
  t.is(replayed.fingerprint, result.fingerprint);
});

test("everyScenarioHolds prints a shrunk file", async (t) => {
  const scenarios = fc
    .integer({ min: 4, max: 8 })
    .map((length) => buildScenario({ ...crash, duration: `${length}s` }));
  const { message, result } = t.throws(() => everyScenarioHolds(scenarios, { seed: 2 }), {
    instanceOf: CheckFailure,
  });
  t.regex(message, /^duration: 4s$/m);
  t.is(simulate(await parseScenario(findFile(message))).fingerprint, result.fingerprint);
});

test("entries for one system are labeled with the settings in which they differ", (t) => {
  const entry = (readPreference: string) => ({
    system: "mongodb",
    settings: { readPreference, retryWrites: false },
  });
  const { cases } = buildScenario({ systems: [entry("primary"), entry("nearest"), "mongodb"] });
  t.deepEqual(
    cases.map(({ name }) => name),
    [
      "readPreference=primary, retryWrites=false",
      "readPreference=nearest, retryWrites=false",
      undefined,
    ],
  );
  t.like(buildScenario({ systems: [entry("primary"), entry("nearest")] }).cases, [
    { name: "readPreference=primary" },
    { name: "readPreference=nearest" },
  ]);
  t.throws(() => buildScenario({ systems: [entry("primary"), entry("primary")] }), {
    message: /mongodb is listed twice: give each entry its own label/,
  });
});
