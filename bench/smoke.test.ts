import test from "ava";
import { type BenchmarkResult, isReached } from "./benchmark.ts";
import { benchmarks } from "./benchmarks.ts";

const quickNames =
  /^(hold|as-run|dynamo|cassandra|mongodb|relational|ring|trace|expressions|check-(window|stored))$/;

for (const benchmark of benchmarks) {
  const tier = quickNames.test(benchmark.name) ? "" : " [slow]";
  const tag = benchmark.name === "report" ? " [needs chromium]" : tier;
  test(`the benchmark ${benchmark.name} produces finite results${tag}`, async (t) => {
    const figures = await benchmark.run({ repetitions: 1, share: 0.01 });
    t.true(figures.length > 0);
    for (const { name, value, ratio = 1, unit } of figures) {
      // The trace overhead and the memory per idle replica are differences, which can be negative
      // at this small size.
      const isDifference = unit.startsWith("%") || unit === "bytes of heap";
      t.true(Number.isFinite(value) && (value > 0 || isDifference), `${name}: ${value}`);
      t.true(Number.isFinite(ratio) && ratio > 0, `${name}: ratio ${ratio}`);
    }
  });
}

const figure: BenchmarkResult = {
  name: "speed",
  value: 10,
  unit: "per second",
  ratio: 0.5,
  repetitions: 1,
};

test("a goal applies to either the value or the ratio", (t) => {
  t.true(isReached({ ...figure, goal: { of: "value", atLeast: 10 } }));
  t.false(isReached({ ...figure, goal: { of: "value", atMost: 9 } }));
  t.true(isReached({ ...figure, goal: { of: "ratio", atMost: 0.5 } }));
  t.false(isReached({ ...figure, goal: { of: "ratio", atLeast: 0.6 } }));
  t.is(isReached(figure), undefined);
});

test("a ratio goal is missed if no ratio was measured", (t) => {
  const { ratio: _, ...bare } = figure;
  t.false(isReached({ ...bare, goal: { of: "ratio", atLeast: 0 } }));
});
