import { streamsOf } from "../../../sim/kernel/random/random.ts";
import { circle } from "../../../sim/parts/hash-ring.ts";
import { layRing, type RingStrategy } from "../../../sim/parts/ring-layout.ts";
import { choice, count } from "../../../sim/parts/setting.ts";
import { average, meanOf } from "../estimates.ts";
import type { Model, Sample } from "../model.ts";

const source = "DeCandia et al., SOSP 2007, §6.2";

const settings = {
  machines: count({ default: 30, least: 1, meaning: "S: machines on the ring.", source }),
  tokens: count({ default: 1, least: 1, meaning: "T: virtual nodes of each.", source }),
  keys: count({
    default: 0,
    most: 1_000_000,
    meaning: "Keys that are asked for, each as often as any other; 0: endlessly many.",
    source,
  }),
  strategy: choice<RingStrategy>({
    default: "random-tokens",
    words: ["random-tokens", "random-tokens-equal-ranges", "equal-shares"],
    meaning: "How the ring is cut into ranges of keys, and these dealt out.",
    source,
  }),
};

interface Config {
  readonly machines: number;
  readonly tokens: number;
  readonly keys: number;
  readonly strategy: RingStrategy;
}

/** A ring a sample, on the ring that Dynamo lays out: what each machine's share of the keys is, of the mean. */
export const ring: Model<typeof settings, readonly Float64Array[]> = {
  name: "ring",
  about: "hash rings, each with other machines",
  usualSamples: 200,
  settings,
  measured: [],
  refuse: ({ machines, tokens }) =>
    machines * tokens > 1_000_000 ? "expected at most a million tokens on a ring" : undefined,
  run: (config, { samples, seed }) =>
    Array.from({ length: samples }, (_, index) => sharesOf(config, seed, index)),
  measures: {
    largestShare: {
      about: "of the machine with the most keys, in means",
      unit: "",
      of: (rings) => meanOf(Float64Array.from(rings, (shares) => Math.max(...shares))),
    },
    outOfBalance: {
      about: "share of machines with 15 % more or less than the mean",
      unit: "share",
      of: (rings) => meanOf(Float64Array.from(rings, outOfBalance)),
    },
    variation: {
      about: "coefficient of variation of the shares",
      unit: "",
      of: (rings) => meanOf(Float64Array.from(rings, variation)),
    },
  },
};

function sharesOf(
  { machines, tokens, strategy, keys }: Config,
  seed: Sample["seed"],
  index: number,
): Float64Array {
  const names = Array.from({ length: machines }, (_, at) => `ring-${seed}-${index}-${at}`);
  const { positions, owners } = layRing({ strategy, names, tokens }).ring;
  const shares = new Float64Array(machines);
  if (keys > 0) {
    const random = streamsOf(seed)(`keys-${index}`);
    for (let key = 0; key < keys; key += 1) {
      const place = random.below(circle);
      const next = positions.findIndex((position) => position >= place);
      shares[owners[next === -1 ? 0 : next]!]! += machines / keys;
    }
    return shares;
  }
  for (const [at, position] of positions.entries()) {
    // The first token has what lies behind the last one, too.
    const before = at === 0 ? positions.at(-1)! - circle : positions[at - 1]!;
    shares[owners[at]!]! += ((position - before) / circle) * machines;
  }
  return shares;
}

const outOfBalance = (shares: Float64Array): number =>
  average(shares.map((share) => (Math.abs(share - 1) > 0.15 ? 1 : 0)));

function variation(shares: Float64Array): number {
  const mean = average(shares);
  return Math.sqrt(average(shares.map((share) => (share - mean) * (share - mean)))) / mean;
}
