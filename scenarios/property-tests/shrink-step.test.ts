import test from "ava";
import * as fc from "fast-check";
import { defineHistoryCheck } from "../../properties/contracts/property.ts";
import { CheckFailure } from "../engine/testing/check-failure.ts";
import { setProgressOutput } from "../engine/testing/progress.ts";
import { everyScenarioHolds } from "./fixed-seed.test-helper.ts";
import type { GeneratedOptions } from "./generated-options.ts";
import { compareValues, flatten } from "./shrink-step.ts";

const classify = (from: unknown, to: unknown) => compareValues(flatten(from), flatten(to)).kind;

test("a step is small only if it changes nothing but numbers, by less than a tenth", (t) => {
  t.is(classify({ at: "1833ms", rate: 20 }, { at: "1801ms", rate: 19 }), "small");
  t.is(classify({ at: "1833ms", rate: 20 }, { at: "1801ms", rate: 10 }), "other");
  t.is(classify({ crash: "follower-2" }, { crash: "follower-1" }), "other");
  t.is(classify({ at: "100s" }, { at: "99ms" }), "other");
  t.is(classify({ faults: [] }, {}), "other");
  t.is(classify({ faults: [{ at: 1 }, { at: 2 }] }, { faults: [{ at: 2 }] }), "fewer-items");
  t.is(classify({ faults: [{ at: 1 }] }, { faults: [{ at: 1 }] }), "same");
});

const time = fc.integer({ min: 0, max: 2_000 }).map((count) => `${count}ms`);
const pauses = fc
  .array(fc.record({ pause: fc.constantFrom("follower", "leader"), at: time, for: time }), {
    maxLength: 4,
  })
  .map((faults) => ({
    systems: "dynamodb-partition",
    workload: { rate: "20/s", writes: 1, keys: 3 },
    duration: "6s",
    faults,
    expect: { maxOutage: "700ms" },
  }));

function shrinkPauses(options: GeneratedOptions = {}) {
  let runs = 0;
  const counter = defineHistoryCheck({
    name: "counter",
    statement: "Counts the runs.",
    source: "this test",
    check() {
      runs += 1;
      return { verdict: "holds", checked: 1, reason: "counted" };
    },
  });
  try {
    everyScenarioHolds(pauses, { seed: 4, checks: [counter], ...options });
  } catch (error) {
    if (error instanceof CheckFailure) return { error, runs };
    throw error;
  }
  throw new Error("the property is false");
}

const countFaults = ({ message }: Error) => message.match(/pause: /g)!.length;

test("shrinking removes faults in few runs, and its path replays the result [slow]", (t) => {
  const found = shrinkPauses({ shrinkBudget: 0 });
  const shrunk = shrinkPauses();
  t.true(countFaults(found.error) > 1);
  t.is(countFaults(shrunk.error), 1);
  t.true(shrunk.runs - found.runs <= 20, `${shrunk.runs} runs`);
  const replayed = shrinkPauses({ path: /path: "(.*?)"/.exec(shrunk.error.message)![1]! });
  t.is(replayed.error.message, shrunk.error.message);
  t.is(replayed.runs, 1);
});

for (const [name, lengths] of Object.entries({
  integer: fc.integer({ min: 100, max: 20_000 }).map((count) => count / 1_000),
  double: fc.double({ min: 0.1, max: 20, noNaN: true }),
}))
  test(`a rounded ${name} shrinks to about the smallest failing value [slow]`, (t) => {
    const scenarios = lengths.map((length) => ({
      systems: "dynamodb",
      workload: { rate: 20, writes: 1, keys: 5 },
      faults: [{ at: "1s", pause: "leader", for: `${length.toFixed(1)}s` }],
      expect: { maxOutage: "1200ms" },
    }));
    for (const seed of [1, 2, 3]) {
      const { message } = t.throws(() =>
        everyScenarioHolds(scenarios, { seed, shrinkBudget: 5e6 }),
      );
      t.regex(message, /pause: leader, for: 1\.[1-4]s/);
    }
  });

test("a given budget limits the events of shrinking", (t) => {
  t.is(shrinkPauses({ shrinkBudget: 1 }).runs, shrinkPauses({ shrinkBudget: 0 }).runs + 1);
});

test("an invalid budget is rejected", (t) => {
  for (const shrinkBudget of [-1, "10s" as never, Number.NaN])
    t.throws(() => shrinkPauses({ shrinkBudget }), { message: /^invalid shrinkBudget/ });
});

test("a failure is named CheckFailure", (t) => {
  const { error } = shrinkPauses({ shrinkBudget: 0 });
  t.is(error.name, "CheckFailure");
  t.regex(String(error), /^CheckFailure: outage/);
  t.regex(error.message, /path: "\d+", shrinkBudget: 0, checks/);
});

test("progress appears after 10 s and then rarely, and when shrinking starts [slow]", (t) => {
  const listLines = (step: number, work: () => void) => {
    const lines: string[] = [];
    let now = -step;
    const previous = setProgressOutput({ now: () => (now += step), write: (it) => lines.push(it) });
    try {
      work();
    } finally {
      setProgressOutput(previous);
    }
    return lines;
  };
  const holds = () =>
    everyScenarioHolds(fc.constant({ systems: "dynamodb-partition", duration: "1s" }), {
      runs: 10,
    });
  t.deepEqual(listLines(1_000, holds), []);
  t.deepEqual(listLines(5_000, holds), [
    "quorate: everyScenarioHolds, after 10 s: no failure in 2 draws (runs: 10)\n",
    "quorate: everyScenarioHolds, after 40 s: no failure in 8 draws (runs: 10)\n",
  ]);
  t.regex(listLines(10_000, shrinkPauses).join(""), /: draw \d+ failed, and is being shrunk\n/);
});
