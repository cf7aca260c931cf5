import {
  computeRingPosition,
  findTokenIndex,
  ringSize,
} from "../../../sim/parts/replication/hash-ring.ts";
import { createRingLayout, type RingStrategy } from "../../../sim/parts/replication/ring-layout.ts";
import { choice, count, type Values } from "../../../sim/parts/settings/setting.ts";
import { average, estimateMean } from "../estimates.ts";
import type { Model, SampleOptions } from "../model.ts";

const source = "DeCandia et al., SOSP 2007, §6.2";

const settings = {
  machines: count({
    default: 30,
    min: 1,
    meaning: "S: the number of machines on the ring.",
    source,
  }),
  tokens: count({
    default: 1,
    min: 1,
    meaning: "T: the number of virtual nodes per machine.",
    source,
  }),
  keys: count({
    default: 0,
    max: 1_000_000,
    meaning: "Number of keys, all equally popular. 0 means infinitely many.",
    source,
  }),
  strategy: choice<RingStrategy>({
    default: "random-tokens",
    words: ["random-tokens", "random-tokens-equal-ranges", "equal-shares"],
    meaning:
      "How the ring is divided into key ranges, and how the ranges are assigned to machines.",
    source,
  }),
};

type Config = Values<typeof settings>;

/**
 * Each sample lays out a Dynamo ring and measures each machine's share of the keys, relative to the
 * mean.
 */
export const ring: Model<typeof settings, readonly Float64Array[]> = {
  name: "ring",
  about: "consistent-hashing rings with different machine names in each sample",
  usualSamples: 200,
  settings,
  measured: [],
  refuse: ({ machines, tokens }) =>
    machines * tokens > 1_000_000 ? "expected at most a million tokens on a ring" : undefined,
  run: (config, { samples, seed }) =>
    Array.from({ length: samples }, (_, index) => computeKeyShares(config, seed, index)),
  measures: {
    largestShare: {
      about: "key share of the most loaded machine, as a multiple of the mean",
      unit: "",
      of: (rings) => estimateMean(Float64Array.from(rings, (shares) => Math.max(...shares))),
    },
    outOfBalance: {
      about: "fraction of machines whose key share is more than 15% from the mean",
      unit: "share",
      of: (rings) => estimateMean(Float64Array.from(rings, fractionOutOfBalance)),
    },
    variation: {
      about: "coefficient of variation of the key shares",
      unit: "",
      of: (rings) => estimateMean(Float64Array.from(rings, coefficientOfVariation)),
    },
  },
};

function computeKeyShares(
  { machines, tokens, strategy, keys }: Config,
  seed: SampleOptions["seed"],
  index: number,
): Float64Array {
  const names = Array.from({ length: machines }, (_, at) => `ring-${seed}-${index}-${at}`);
  const { ring: hashRing } = createRingLayout({ strategy, names, tokens });
  const { positions, owners } = hashRing;
  const shares = new Float64Array(machines);
  if (keys > 0) {
    for (let key = 0; key < keys; key += 1) {
      const position = computeRingPosition(`key-${seed}-${index}-${key}`);
      shares[owners[findTokenIndex(hashRing, position)]!]! += machines / keys;
    }
    return shares;
  }
  for (const [at, position] of positions.entries()) {
    // The first token also owns the range after the last one.
    const before = at === 0 ? positions.at(-1)! - ringSize : positions[at - 1]!;
    shares[owners[at]!]! += ((position - before) / ringSize) * machines;
  }
  return shares;
}

const fractionOutOfBalance = (shares: Float64Array): number =>
  average(shares.map((share) => (Math.abs(share - 1) > 0.15 ? 1 : 0)));

function coefficientOfVariation(shares: Float64Array): number {
  const mean = average(shares);
  return Math.sqrt(average(shares.map((share) => (share - mean) * (share - mean)))) / mean;
}
