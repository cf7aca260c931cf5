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

const near = (actual: number, expected: number, share: number): boolean =>
  Math.abs(actual - expected) <= Math.abs(expected) * share;

test("quantiles match the closed-form formulas", (t) => {
  t.true(
    near(
      computeDistributionQuantile(exponential({ mean: ms(10) }), 0.9),
      10_000 * Math.log(10),
      1e-12,
    ),
  );
  const latency = lognormal({ median: us(400), p99: us(800) });
  t.true(near(computeDistributionQuantile(latency, 0.5), 400, 1e-12));
  t.true(near(computeDistributionQuantile(latency, 0.99), 800, 1e-12));
  t.true(
    near(
      computeDistributionQuantile(pareto({ scale: us(1050), shape: 1.51 }), 0.9),
      1050 * 10 ** (1 / 1.51),
      1e-12,
    ),
  );
  t.is(computeDistributionQuantile(uniform({ min: us(10), max: us(30) }), 0.25), 15);
  t.is(computeDistributionQuantile(shifted({ by: ms(75), of: constant(ms(5)) }), 0.3), 80_000);
  t.is(computeDistributionQuantile(empirical([us(100), us(200), us(400)]), 0.75), 300);
});

test("the quantiles at 0 and 1 are the minimum and maximum of a distribution", (t) => {
  const ends = (of: Distribution) => [
    computeDistributionQuantile(of, 0),
    computeDistributionQuantile(of, 1),
  ];
  t.deepEqual(ends(empirical([us(100), us(200), us(400)])), [100, 400]);
  t.deepEqual(ends(lognormal({ median: us(1), p99: us(2) })), [0, Number.POSITIVE_INFINITY]);
  t.deepEqual(ends(pareto({ scale: us(5), shape: 2 })), [5, Number.POSITIVE_INFINITY]);
  t.throws(() => computeDistributionQuantile(constant(us(1)), 1.5), {
    message: "expected a probability from 0 to 1, got 1.5",
  });
});

test("a mixture's quantile matches the weighted CDF of its components", (t) => {
  const fast = { weight: 1, of: uniform({ min: us(0), max: us(100) }) };
  const slow = { weight: 1, of: uniform({ min: us(100), max: us(300) }) };
  t.true(near(computeDistributionQuantile(mixture([fast, slow]), 0.5), 100, 1e-9));
  t.true(near(computeDistributionQuantile(mixture([fast, slow]), 0.75), 200, 1e-9));
  const same = { weight: 5, of: constant(us(40)) };
  t.is(computeDistributionQuantile(mixture([same, same]), 0.2), 40);
});

test("means match the closed-form formulas", (t) => {
  t.is(computeDistributionMean(uniform({ min: us(10), max: us(30) })), 20);
  t.is(computeDistributionMean(empirical([us(100), us(200), us(400)])), 225);
  t.true(near(computeDistributionMean(pareto({ scale: us(1000), shape: 3 })), 1500, 1e-12));
  t.is(computeDistributionMean(pareto({ scale: us(1000), shape: 1 })), Number.POSITIVE_INFINITY);
  const sigma = Math.log(2) / 2.3263478740408408;
  const expected = 400 * Math.exp(sigma ** 2 / 2);
  t.true(
    near(computeDistributionMean(lognormal({ median: us(400), p99: us(800) })), expected, 1e-12),
  );
});

// P. Bailis et al., "Probabilistically Bounded Staleness", VLDB 2012, table 3: one-way delays
// fitted to LinkedIn's Voldemort, in ms. The order-statistic latencies were computed independently.
const ssd = mixture([
  { weight: 0.9122, of: pareto({ scale: ms(0.235), shape: 10 }) },
  { weight: 0.0878, of: exponential({ mean: ms(1 / 1.66) }) },
]);
const disk = mixture([
  { weight: 0.38, of: pareto({ scale: ms(1.05), shape: 1.51 }) },
  { weight: 0.62, of: exponential({ mean: ms(1 / 0.183) }) },
]);

/** Returns sorted times, in ms, at which the k-th of three responses arrives. */
function sampleResponseTimes(there: Distribution, back: Distribution, k: number): Float64Array {
  const random = createStreams(7)("pbs");
  const goes = sampler(there);
  const comes = sampler(back);
  const once = () => {
    const trips = [0, 0, 0].map(() => goes(random) + comes(random));
    return trips.sort((a, b) => a - b)[k - 1]! / 1_000;
  };
  return Float64Array.from({ length: 300_000 }, once).sort();
}

test("PBS: quorum latencies match the published values for LinkedIn's disks [slow]", (t) => {
  const published = [
    {
      name: "SSD, first of 3",
      values: sampleResponseTimes(ssd, ssd, 1),
      p50: 0.489,
      p99: 0.563,
      p999: 0.655,
    },
    {
      name: "SSD, second of 3",
      values: sampleResponseTimes(ssd, ssd, 2),
      p50: 0.515,
      p99: 0.908,
      p999: 1.63,
    },
    {
      name: "disk, second of 3",
      values: sampleResponseTimes(disk, ssd, 2),
      p50: 2.768,
      p99: 13.94,
      p999: 21,
    },
  ];
  for (const { name, values, p50, p99, p999 } of published) {
    const figure = (p: number) => values[Math.floor(p * values.length)]!;
    t.true(near(figure(0.5), p50, 0.005), `${name}: p50 ${figure(0.5)}`);
    t.true(near(figure(0.99), p99, 0.02), `${name}: p99 ${figure(0.99)}`);
    t.true(near(figure(0.999), p999, 0.04), `${name}: p99.9 ${figure(0.999)}`);
  }
});
