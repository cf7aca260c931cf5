import test from "ava";
import * as fc from "fast-check";
import { defineHistoryCheck } from "../../properties/contracts/property.ts";
import { buildScenario } from "../scenario-file/build-scenario.ts";
import { DrawKeys } from "./draw-key.ts";
import { everyScenarioHolds } from "./fixed-seed.test-helper.ts";

const description = { systems: "dynamodb-partition", workload: { rate: 40 }, duration: "300ms" };

function listRuns(scenarios: fc.Arbitrary<unknown>, runs: number) {
  const [histories, warnings]: string[][] = [[], []];
  const recorder = defineHistoryCheck({
    name: "recorder",
    statement: "Records the run.",
    source: "test",
    check({ operations }) {
      histories!.push(operations.map(({ invoked, completed }) => [invoked, completed]).join());
      return { verdict: "holds", checked: 1, reason: "recorded" };
    },
  });
  const { warn } = console;
  console.warn = (line) => warnings!.push(line);
  try {
    everyScenarioHolds(scenarios as never, { runs, checks: [recorder] });
  } finally {
    console.warn = warn;
  }
  return { runs: histories!.length, different: new Set(histories).size, warnings };
}

test("runs counts different runs [slow]", (t) => {
  t.deepEqual(listRuns(fc.constant(description), 100), { runs: 100, different: 100, warnings: [] });
});

test("a fixed seed ends the search with a warning", (t) => {
  const fixed = [1, 2].map((seed) => ({ ...description, seed }));
  for (const values of [fixed, fixed.map((each) => buildScenario(each as never))])
    t.deepEqual(listRuns(fc.constantFrom<unknown>(...values), 30), {
      runs: 2,
      different: 2,
      warnings: [
        "quorate: everyScenarioHolds: the arbitrary gave only 2 different runs (runs: 30): remove the seed from its scenarios, or draw more values.",
      ],
    });
});

test("only equal data with an equal seed has the same key", (t) => {
  const keys = new DrawKeys();
  const identify = (value: unknown, seed = 1) => keys.identify(value, seed).text;
  t.is(identify({ a: [1] }), identify({ a: [1] }));
  const values = [{ a: 1 }, { a: "1" }, { a: [] }, { a: {} }, { a: null }, {}, { a: [1] }];
  const dates = [0, 1].map((time) => ({ a: new Date(time) }));
  const all = [...[...values, ...dates].map((each) => identify(each)), identify({}, 2)];
  t.is(new Set(all).size, all.length);
  t.false(keys.identify(dates[0], 1).isPortable);
});

test("a path that 0.8.0 printed reaches its counterexample", (t) => {
  const time = fc.nat(3_000).map((count) => `${count}ms`);
  const pause = fc.record({ at: time, pause: fc.constantFrom("leader", "follower"), for: time });
  const scenarios = fc
    .array(pause, { maxLength: 3 })
    .map((faults) => ({ systems: "dynamodb", faults, expect: { maxOutage: "1s" } }));
  t.throws(() => everyScenarioHolds(scenarios, { seed: 1, path: "0:1:25:1:2" }), {
    message: /seed 1539900039 .*- \{ at: 0ms, pause: leader, for: 1113ms \}/s,
  });
});
