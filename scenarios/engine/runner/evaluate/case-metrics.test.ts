import test from "ava";
import { defineMetricCheck, type MetricCheck } from "../../../../properties/contracts/property.ts";
import { buildDescription } from "../../../scenario-file/build-scenario.ts";
import { runScenario } from "../../run.ts";
import { holds, type Scenario } from "../../scenario.ts";

const buildScenario = (description: object) => buildDescription(description, {});

const faults = [{ at: "300ms", crash: "leader" }];
const common = { workload: { rate: "30/s", keys: 5 }, duration: "1s" };

function run(scenario: Scenario, defersMetrics: boolean) {
  const options = { seed: 3, mode: "fast", record: false, defersMetrics } as const;
  return runScenario(scenario, options).recording.result;
}

const isDeferred = (target: object, key: string) =>
  Object.getOwnPropertyDescriptor(target, key)!.get !== undefined;

function withCheck(description: object, check: MetricCheck["check"]): Scenario {
  const scenario = buildScenario(description);
  const own = holds(defineMetricCheck({ name: "own", statement: "Own.", source: "a test", check }));
  return {
    ...scenario,
    cases: scenario.cases.map((it) => ({ ...it, expect: [...it.expect, own] })),
  };
}

const passed = { verdict: "holds", checked: 1, reason: "seen" } as const;

for (const [name, description] of Object.entries({
  "a crash": { ...common, systems: "dynamodb", faults, expect: { maxOutage: "4s" } },
  "a missed limit": {
    ...common,
    systems: "dynamo",
    expect: { metrics: { writeLatencyP99: { max: "1us" } } },
  },
  "several databases": { ...common, systems: ["cassandra", "postgres", "mysql"], faults },
  "a fault without effect": {
    ...common,
    systems: "dynamodb",
    faults: [
      { at: "100ms", crash: "storage-a-1" },
      { at: "200ms", pause: "storage-a-1", for: "100ms" },
    ],
    expect: { maxOutage: "4s" },
  },
  "an overloaded table": {
    ...common,
    systems: "dynamodb",
    table: { wcu: 1 },
    expect: { metrics: { throttled: { max: 0 } } },
  },
  "two Regions": { ...common, systems: "dynamodb", table: { regions: ["us-east-1", "eu-west-1"] } },
}))
  test(`a deferred result equals the ordinary one: ${name} [slow]`, (t) => {
    const scenario = buildScenario(description);
    const [deferred, ordinary] = [run(scenario, true), run(scenario, false)];
    t.is(deferred.verdict, ordinary.verdict);
    t.deepEqual(structuredClone(deferred), structuredClone(ordinary));
    t.deepEqual(
      Reflect.get(deferred.cases[0]!, "metrics"),
      Reflect.get(ordinary.cases[0]!, "metrics"),
    );
  });

test("a limit on a latency computes no other metric, fact or sentence", (t) => {
  const expect = { metrics: { writeLatencyP99: { max: "1s" } } };
  let calls = 0;
  const scenario = withCheck({ ...common, systems: ["dynamo", "cassandra"], expect }, () => {
    calls += 1;
    return passed;
  });
  const result = run(scenario, true);
  t.is(result.verdict, "holds");
  t.true(isDeferred(result, "sentence"));
  for (const each of result.cases)
    t.true(isDeferred(each, "measures") && isDeferred(each, "facts"));
  t.regex(result.cases[1]!.sentence, /^Available/);
  t.false(isDeferred(result.cases[0]!, "facts"));
  t.is(calls, 2);
});

test("a check reads the same metrics before and after the others are computed [slow]", (t) => {
  const stoppedClients = [{ at: "300ms", crash: "clients-a", for: "200ms" }];
  for (const systems of ["dynamodb", "dynamo", "cassandra", "mongodb", "postgres"]) {
    const description = { ...common, systems, faults: stoppedClients };
    const { measures: all } = run(buildScenario(description), false).cases[0]!;
    for (const name of ["requestsServed", "writeLatencyP99", "retries", "lost", "unknownName"])
      run(
        withCheck(description, ({ measures }) => {
          t.deepEqual(measures[name], all[name], `${systems}: ${name}`);
          return passed;
        }),
        true,
      );
  }
});
