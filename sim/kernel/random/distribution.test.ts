import test from "ava";
import { ms, us } from "../time.ts";
import {
  constant,
  type Distribution,
  empirical,
  exponential,
  lognormal,
  mixture,
  pareto,
  sampler,
  shifted,
  uniform,
} from "./distribution.ts";
import { computeDistributionMean, computeDistributionQuantile } from "./distribution-statistics.ts";
import { createStreams } from "./random.ts";

const smooth = {
  exponential: exponential({ mean: ms(50) }),
  lognormal: lognormal({ median: ms(40), p99: ms(80) }),
  wideLognormal: lognormal({ median: ms(1), p99: ms(100) }),
  pareto: pareto({ scale: ms(105), shape: 1.51 }),
};

const all: Readonly<Record<string, Distribution>> = {
  ...smooth,
  constant: constant(us(7)),
  uniform: uniform({ min: us(10), max: us(30) }),
  shifted: shifted({ by: ms(75), of: smooth.lognormal }),
  mixture: mixture([
    { weight: 3, of: smooth.exponential },
    { weight: 1, of: constant(ms(200)) },
  ]),
  empirical: empirical([us(100), us(200), us(400), us(4000)]),
};

function drawn(distribution: Distribution, count: number, seed = 1): Float64Array {
  const random = createStreams(seed)("distribution.test");
  const draw = sampler(distribution);
  const values = new Float64Array(count);
  for (let index = 0; index < count; index += 1) values[index] = draw(random);
  return values;
}

function above(values: Float64Array, limit: number): number {
  let count = 0;
  for (const value of values) if (value > limit) count += 1;
  return count;
}

const at = (sorted: Float64Array, p: number): number => sorted[Math.floor(p * sorted.length)]!;

test("the sample at probability p equals the p-quantile, for p down to one in a million", (t) => {
  for (const [name, distribution] of Object.entries(smooth)) {
    const draw = sampler(distribution);
    for (const p of [
      1e-6, 1e-4, 0.001, 0.01, 0.1, 0.3, 0.5, 0.7, 0.9, 0.98, 0.99, 0.999, 0.999999,
    ]) {
      const u32 = () => Math.floor(p * 2 ** 32);
      const expected = computeDistributionQuantile(distribution, p);
      const error = Math.abs(draw({ u32 }) - expected);
      t.true(error <= 0.6 + expected * 5e-4, `${name} at ${p}: ${draw({ u32 })}, not ${expected}`);
    }
  }
});

test("a sampler is monotonic over 10,000 adjacent inputs", (t) => {
  for (const [name, distribution] of Object.entries(smooth)) {
    const draw = sampler(distribution);
    let last = -1;
    for (let step = 0; step < 10_000; step += 1) {
      const value = draw({ u32: () => step * 429_496 });
      t.true(value >= last, `${name} at step ${step}: ${value} after ${last}`);
      last = value;
    }
  }
});

test("p99.9 and p99.99 of large samples are accurate to within 1% [slow]", (t) => {
  for (const distribution of [smooth.exponential, smooth.lognormal]) {
    const values = drawn(distribution, 4_000_000);
    for (const p of [0.5, 0.99, 0.999, 0.9999]) {
      const quantile = computeDistributionQuantile(distribution, p);
      const expected = (1 - p) * values.length;
      t.true(above(values, quantile * 1.01) < expected, `${distribution.kind} at ${p}: too long`);
      t.true(above(values, quantile * 0.99) > expected, `${distribution.kind} at ${p}: too short`);
    }
  }
});

test("sample means agree with computeDistributionMean", (t) => {
  for (const [name, distribution] of Object.entries(all)) {
    if (name === "pareto") continue; // With a shape of 1.51, the sample mean converges too slowly to test.
    const values = drawn(distribution, 200_000);
    const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
    const spread = name === "wideLognormal" ? 0.05 : 0.01;
    t.true(Math.abs(mean / computeDistributionMean(distribution) - 1) < spread, `${name}: ${mean}`);
  }
});

test("every sample is a non-negative whole number of microseconds", (t) => {
  for (const [name, distribution] of Object.entries(all)) {
    for (const value of drawn(distribution, 20_000)) {
      if (!Number.isSafeInteger(value) || value < 0) t.fail(`${name} drew ${value}`);
    }
  }
  t.pass();
});

test("samples from an extremely heavy tail are capped at 2^50 us", (t) => {
  const draw = sampler(pareto({ scale: ms(1), shape: 0.1 }));
  t.is(draw({ u32: () => 0xffff_ffff }), us(2 ** 50));
});

test("a uniform distribution returns both endpoints as often as interior values", (t) => {
  const counts = new Map<number, number>();
  for (const value of drawn(uniform({ min: us(3), max: us(6) }), 40_000)) {
    counts.set(value, (counts.get(value) ?? 0) + 1);
  }
  t.deepEqual([...counts.keys()].sort(), [3, 4, 5, 6]);
  for (const count of counts.values()) t.true(Math.abs(count - 10_000) < 300, `${count}`);
});

test("a mixture selects components by weight and never selects one with weight 0", (t) => {
  const parts = [
    { weight: 3, of: constant(us(1)) },
    { weight: 0, of: constant(us(2)) },
    { weight: 1, of: constant(us(3)) },
  ];
  const values = drawn(mixture(parts), 40_000);
  const share = values.filter((value) => value === 1).length / values.length;
  t.true(Math.abs(share - 0.75) < 0.01, `${share}`);
  t.false(values.includes(2));
});

test("an empirical distribution reproduces its input quantiles", (t) => {
  const sorted = drawn(all.empirical!, 100_000).sort();
  t.true(Math.abs(at(sorted, 1 / 3) - 200) < 3);
  t.true(Math.abs(at(sorted, 2 / 3) - 400) < 20);
  t.true(at(sorted, 0) >= 100);
});

test("a distribution is compiled once", (t) => {
  t.is(sampler(smooth.lognormal), sampler(smooth.lognormal));
});

test("the first samples for a seed are stable", (t) => {
  const first = Object.entries(all).map(([name, of]) => [name, [...drawn(of, 6, 42)]]);
  t.deepEqual(Object.fromEntries(first), {
    exponential: [47687, 355, 36143, 50470, 22172, 43742],
    lognormal: [43631, 19257, 40440, 44352, 35896, 42580],
    wideLognormal: [1781, 8, 1075, 1986, 487, 1515],
    pareto: [197469, 105495, 169470, 204884, 140841, 187414],
    constant: [7, 7, 7, 7, 7, 7],
    uniform: [22, 10, 20, 23, 17, 22],
    shifted: [118631, 94257, 115440, 119352, 110896, 117580],
    mixture: [355, 50470, 43742, 166025, 38757, 125930],
    empirical: [369, 102, 309, 381, 215, 350],
  });
});

test("invalid distribution parameters are rejected with the expected range", (t) => {
  const refused = (make: () => Distribution, message: string) =>
    t.throws(make, { instanceOf: RangeError, message });
  refused(
    () => lognormal({ median: ms(2), p99: ms(1) }),
    "expected the p99 of a lognormal distribution to be at least its median (2000us), got 1000us",
  );
  refused(
    () => exponential({ mean: us(0) }),
    "expected the mean of an exponential distribution to be greater than 0us, got 0us",
  );
  refused(() => constant(us(-1)), "expected a constant duration of at least 0us, got -1us");
  refused(
    () => constant(us(Number.NaN)),
    "expected a constant duration of at least 0us, got NaNus",
  );
  refused(
    () => uniform({ min: us(5), max: us(4) }),
    "expected the max of a uniform distribution to be at least its min (5us), got 4us",
  );
  refused(
    () => pareto({ scale: us(5), shape: 0 }),
    "expected the shape of a Pareto distribution to be greater than 0, got 0",
  );
  refused(
    () => mixture([{ weight: 0, of: constant(us(1)) }]),
    "expected non-negative mixture weights with at least one greater than 0, got 0",
  );
  refused(() => empirical([us(1)]), "expected at least 2 measured quantiles, got 1");
  refused(
    () => empirical([us(2), us(1)]),
    "expected quantile 1 to be at least the previous quantile (2us), got 1us",
  );
  refused(
    () => shifted({ by: us(-1), of: constant(us(1)) }),
    "expected the offset of a shifted distribution to be at least 0us, got -1us",
  );
});
