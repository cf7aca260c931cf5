/**
 * Probability distributions of durations, as plain data, and the samplers compiled from them. A
 * sampler returns the same values on every JavaScript engine, because it uses only reproducible
 * arithmetic (`random/exact-math.ts`).
 */

import { assertNever } from "../assert.ts";
import type { Duration } from "../time.ts";
import type { RandomStream } from "./random.ts";
import {
  exponentialQuantile,
  lognormalQuantile,
  paretoQuantile,
  type QuantileFunction,
} from "./smooth-quantiles.ts";

export type Distribution =
  | { readonly kind: "constant"; readonly value: Duration }
  | { readonly kind: "uniform"; readonly min: Duration; readonly max: Duration }
  | { readonly kind: "exponential"; readonly mean: Duration }
  | { readonly kind: "lognormal"; readonly median: Duration; readonly p99: Duration }
  /** P(X > x) = (scale / x)^shape. The minimum value is `scale`. */
  | { readonly kind: "pareto"; readonly scale: Duration; readonly shape: number }
  | { readonly kind: "shifted"; readonly by: Duration; readonly of: Distribution }
  | {
      readonly kind: "mixture";
      readonly parts: readonly { readonly weight: number; readonly of: Distribution }[];
    }
  /**
   * Quantiles at evenly spaced probabilities from 0 to 1, with linear interpolation between them.
   */
  | { readonly kind: "empirical"; readonly quantiles: readonly Duration[] };

type Kind<Name extends Distribution["kind"]> = Extract<Distribution, { kind: Name }>;
type Options<Name extends Distribution["kind"]> = Omit<Kind<Name>, "kind">;

/**
 * Samples a non-negative duration in whole µs. It consumes up to two u32 values from the stream.
 */
export type Sampler = (random: Pick<RandomStream, "u32">) => Duration;

export function constant(value: Duration): Kind<"constant"> {
  requireValid(value >= 0, "a constant duration of at least 0us", value);
  return { kind: "constant", value };
}

/** A uniform distribution over the whole microseconds from `min` to `max`, inclusive. */
export function uniform({ min, max }: Options<"uniform">): Kind<"uniform"> {
  requireValid(min >= 0, "the min of a uniform distribution to be at least 0us", min);
  requireValid(
    max >= min,
    `the max of a uniform distribution to be at least its min (${min}us)`,
    max,
  );
  return { kind: "uniform", min, max };
}

export function exponential({ mean }: Options<"exponential">): Kind<"exponential"> {
  requireValid(mean > 0, "the mean of an exponential distribution to be greater than 0us", mean);
  return { kind: "exponential", mean };
}

export function lognormal({ median, p99 }: Options<"lognormal">): Kind<"lognormal"> {
  requireValid(median > 0, "the median of a lognormal distribution to be greater than 0us", median);
  requireValid(
    p99 >= median,
    `the p99 of a lognormal distribution to be at least its median (${median}us)`,
    p99,
  );
  return { kind: "lognormal", median, p99 };
}

export function pareto({ scale, shape }: Options<"pareto">): Kind<"pareto"> {
  requireValid(scale > 0, "the scale of a Pareto distribution to be greater than 0us", scale);
  if (!(shape > 0))
    throw new RangeError(
      `expected the shape of a Pareto distribution to be greater than 0, got ${shape}`,
    );
  return { kind: "pareto", scale, shape };
}

export function shifted({ by, of: inner }: Options<"shifted">): Kind<"shifted"> {
  requireValid(by >= 0, "the offset of a shifted distribution to be at least 0us", by);
  return { kind: "shifted", by, of: inner };
}

/** Each sample comes from one component, chosen with probability proportional to its weight. */
export function mixture(parts: Kind<"mixture">["parts"]): Kind<"mixture"> {
  if (!parts.some(({ weight }) => weight > 0) || !parts.every(({ weight }) => weight >= 0)) {
    const weights = parts.map(({ weight }) => weight).join(", ");
    throw new RangeError(
      `expected non-negative mixture weights with at least one greater than 0, got ${weights}`,
    );
  }
  return { kind: "mixture", parts };
}

export function empirical(quantiles: readonly Duration[]): Kind<"empirical"> {
  if (quantiles.length < 2) {
    throw new RangeError(`expected at least 2 measured quantiles, got ${quantiles.length}`);
  }
  quantiles.forEach((value, index) => {
    const last = quantiles[index - 1] ?? 0;
    requireValid(
      value >= last,
      `quantile ${index} to be at least the previous quantile (${last}us)`,
      value,
    );
  });
  return { kind: "empirical", quantiles };
}

function requireValid(condition: boolean, expected: string, actual: Duration): void {
  if (!condition || !Number.isFinite(actual)) {
    throw new RangeError(`expected ${expected}, got ${actual}us`);
  }
}

const samplers = new WeakMap<Distribution, Sampler>();

/** Returns the sampler for a distribution. It is compiled once per distribution object. */
export function sampler(distribution: Distribution): Sampler {
  const cached = samplers.get(distribution);
  if (cached !== undefined) return cached;
  const compiled = compile(distribution);
  samplers.set(distribution, compiled);
  return compiled;
}

function compile(distribution: Distribution): Sampler {
  switch (distribution.kind) {
    case "constant":
      return () => distribution.value;
    case "uniform":
      return uniformSampler(distribution);
    case "exponential":
      return tableSampler(exponentialQuantile(distribution.mean));
    case "lognormal":
      return tableSampler(lognormalQuantile(distribution.median, distribution.p99));
    case "pareto":
      return tableSampler(paretoQuantile(distribution.scale, distribution.shape));
    case "shifted": {
      const draw = sampler(distribution.of);
      return (random) => (distribution.by + draw(random)) as Duration;
    }
    case "mixture":
      return mixtureSampler(distribution);
    case "empirical":
      return empiricalSampler(distribution);
    default:
      return assertNever(distribution);
  }
}

function uniformSampler({ min, max }: Options<"uniform">): Sampler {
  const perDraw = (max - min + 1) / 0x1_0000_0000;
  return (random) => (min + Math.floor(random.u32() * perDraw)) as Duration;
}

/** One random value selects the component, which is then sampled. */
function mixtureSampler({ parts }: Options<"mixture">): Sampler {
  const total = parts.reduce((sum, { weight }) => sum + weight, 0);
  let sum = 0;
  const limits = parts.map(({ weight }) => {
    sum += weight;
    return Math.round((sum / total) * 0x1_0000_0000);
  });
  const draws = parts.map(({ of: inner }) => sampler(inner));
  return (random) => {
    const choice = random.u32();
    let part = 0;
    while (choice >= limits[part]!) part += 1;
    return draws[part]!(random);
  };
}

function empiricalSampler({ quantiles }: Options<"empirical">): Sampler {
  const steps = quantiles.length - 1;
  return (random) => {
    const position = (random.u32() / 0x1_0000_0000) * steps;
    const step = Math.floor(position);
    const low = quantiles[step]!;
    return Math.floor(low + (quantiles[step + 1]! - low) * (position - step) + 0.5) as Duration;
  };
}

const cells = 4096;
/**
 * The number of cells at each end that are computed exactly, because the quantile function is far
 * from linear there.
 */
const endCells = 16;

const u32Range = 0x1_0000_0000;
const drawsPerCell = u32Range / cells;
const firstInTable = endCells * drawsPerCell;
const firstInTail = (cells - endCells) * drawsPerCell;

/** Samples are capped at 2^50 µs (about 35 years) so that sums of times stay exact. */
const maxSample = 0x4_0000_0000_0000;

/**
 * Creates a sampler from a quantile function. Most samples interpolate linearly in a table of 4096
 * quantiles and consume one u32. One sample in 128 falls in a tail, consumes a second u32, and is
 * exact down to a probability of 2^-64.
 */
function tableSampler(quantile: QuantileFunction): (random: Pick<RandomStream, "u32">) => Duration {
  const table = new Float64Array(cells + 1);
  for (let edge = endCells; edge <= cells - endCells; edge += 1) {
    table[edge] = quantile(edge / cells, (cells - edge) / cells);
  }
  return (random) => {
    const draw = random.u32();
    if (draw < firstInTable || draw >= firstInTail) return sampleTail(quantile, draw, random.u32());
    // The top 12 bits select one of the 4096 cells.
    const cell = draw >>> 20;
    const low = table[cell]!;
    const fraction = (draw & (drawsPerCell - 1)) / drawsPerCell;
    return Math.floor(low + (table[cell + 1]! - low) * fraction + 0.5) as Duration;
  };
}

function sampleTail(quantile: QuantileFunction, draw: number, extraBits: number): Duration {
  const within = (extraBits + 0.5) / u32Range;
  const tailProbability =
    (draw < firstInTable ? draw + within : u32Range - 1 - draw + within) / u32Range;
  const value =
    draw < firstInTable
      ? quantile(tailProbability, 1 - tailProbability)
      : quantile(1 - tailProbability, tailProbability);
  return Math.floor(Math.min(value, maxSample) + 0.5) as Duration;
}
