import test from "ava";
import * as fc from "fast-check";
import { defineInvariant } from "../../properties/contracts/invariant.ts";
import { defineHistoryCheck, defineMetricCheck } from "../../properties/contracts/property.ts";
import { DrawSource } from "./draw-source.ts";
import { everyScenarioHolds } from "./fixed-seed.test-helper.ts";
import type { GeneratedOptions } from "./generated-options.ts";

function draw(global: fc.GlobalParameters, options: GeneratedOptions = {}, environment?: number) {
  const original = fc.readConfigureGlobal();
  fc.configureGlobal(global);
  try {
    const source = new DrawSource(fc.nat(), options, () => environment);
    const values = [...source.listDraws().take(5)].map(({ value }) => value);
    return { values, replay: source.formatReplay() };
  } finally {
    fc.configureGlobal(original);
  }
}

test("the seed is the option, else fast-check's global seed, else the environment's, else 1", (t) => {
  t.deepEqual(draw({}), draw({}, { seed: 1 }));
  t.notDeepEqual(draw({ seed: 777 }).values, draw({}).values);
  for (const seed of [0, 777]) {
    t.deepEqual(draw({ seed }, {}, 5), draw({}, { seed }));
    t.deepEqual(draw({}, {}, seed), draw({}, { seed }));
  }
  t.deepEqual(draw({ seed: 777 }, { seed: 1 }, 5), draw({}));
  t.regex(draw({ seed: 777, numRuns: 1_000 }).replay, /\{ seed: 777, runs: 50 \}/);
});

test("a seed and a path give the same values as in fast-check's own runner", async (t) => {
  const lists = fc.array(fc.integer({ min: 0, max: 10_000 }), { minLength: 2 });
  for (const seed of [1, -7, 0.25, 2 ** 40 + 3])
    for (const path of ["", "12", "3:1", "3:1:0"]) {
      const draws = [...new DrawSource(lists, { seed, path }).listDraws().take(3)];
      const expected = await fc.sample(lists, { seed, path, numRuns: 3 });
      t.deepEqual(
        draws.map(({ value }) => value),
        expected.slice(0, 3),
        `${seed} ${path}`,
      );
    }
});

const small = { systems: "dynamodb-partition", workload: { rate: "10/s" }, duration: "1s" };

test("a path that names no draw is an error", (t) => {
  const scenarios = fc.constantFrom(1, 2).map((keys) => ({ ...small, workload: { keys } }));
  for (const path of ["7:12", "7:12:0"])
    t.throws(() => everyScenarioHolds(scenarios, { path }), {
      instanceOf: RangeError,
      message: new RegExp(`^the arbitrary has no draw at path "${path}": .*\nreplay: .*seed: 1,`),
    });
});

test("an invalid seed or path is rejected", (t) => {
  for (const path of ["7:", "-1", "1.5", "a", 7 as never])
    t.throws(() => everyScenarioHolds(fc.constant(small), { path }), { message: /^invalid path/ });
  for (const seed of [Number.NaN, "7" as never])
    t.throws(() => everyScenarioHolds(fc.constant(small), { seed }), { message: /^invalid seed/ });
});

test("fc.pre is an error that says where to filter", (t) => {
  const about = { name: "skips", statement: "Skips every run.", source: "this test" };
  const skip = (): never => fc.pre(false) as never;
  for (const check of [
    defineHistoryCheck({ ...about, check: skip }),
    defineInvariant({ ...about, createCheck: skip }),
  ])
    t.throws(() => everyScenarioHolds(fc.constant(small), { checks: [check] }), {
      message: /^a check called fc\.pre\(\).*: filter the arbitrary instead.*\nreplay: /,
    });
  t.throws(() => everyScenarioHolds(fc.constant(small).map(skip)), {
    message: /^the arbitrary called fc\.pre\(\).*: filter the arbitrary instead/,
  });
});

test("a kept path whose draw now passes does not hide the failure of another draw [slow]", (t) => {
  const pauses = fc.nat(3_000).map((length) => ({
    systems: "dynamodb-partition",
    workload: { rate: "20/s", writes: "100%" },
    faults: [{ at: "200ms", pause: "leader", for: `${100 + length}ms` }],
    duration: "4s",
    expect: { maxOutage: "900ms" },
  }));
  const find = (options: GeneratedOptions) =>
    t.throws(() => everyScenarioHolds(pauses, { runs: 5, shrinkBudget: 0, ...options })).message;
  // The first candidate of a number is 0, which pauses the leader for only 100 ms.
  t.is(find({ path: "0:0" }), find({}));
});

test("a check of metrics that have no value is unknown, whatever it returns", (t) => {
  for (const verdict of ["holds", "broken"] as const) {
    const check = defineMetricCheck({
      name: "fast-reads",
      statement: "Reads are fast.",
      source: "a test",
      check: ({ metrics }) => ({ verdict, checked: 1, reason: `${metrics.readLatencyP99}` }),
    });
    const writes = { ...small, workload: { rate: "20/s", writes: "100%" }, seed: 1 };
    t.throws(() => everyScenarioHolds(fc.constant(writes), { runs: 1, checks: [check] }), {
      message: /fast-reads is unknown .* no value of readLatencyP99/,
    });
  }
});
