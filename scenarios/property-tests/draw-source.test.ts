import test from "ava";
import fc from "fast-check";
import { DrawSource } from "./draw-source.ts";
import type { GeneratedOptions } from "./generated-options.ts";

function draw(global: Parameters<typeof fc.configureGlobal>[0], options: GeneratedOptions = {}) {
  const original = fc.readConfigureGlobal();
  fc.configureGlobal(global);
  try {
    const source = new DrawSource(fc.nat(), options);
    const values: unknown[] = [];
    source.check("", true, (value) => values.push(value) < 5);
    return { values, replay: source.formatReplay() };
  } finally {
    fc.configureGlobal(original);
  }
}

test("the seed is the option, else fast-check's global seed, else 1", (t) => {
  t.deepEqual(draw({}), draw({}, { seed: 1 }));
  t.notDeepEqual(draw({ seed: 777 }).values, draw({}).values);
  for (const seed of [0, 777]) t.deepEqual(draw({ seed }), draw({}, { seed }));
  t.deepEqual(draw({ seed: 777 }, { seed: 1 }), draw({}));
  t.regex(draw({ seed: 777, numRuns: 1_000 }).replay, /\{ seed: 777, runs: 50 \}/);
});
