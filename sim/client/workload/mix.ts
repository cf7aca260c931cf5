/**
 * The relative weights of a workload's request types. They need not add up to 1, and an omitted
 * weight is 0.
 */
export interface Mix {
  readonly get: number;
  readonly put: number;
  /** Adds 1 to a counter. */
  readonly update: number;
  readonly delete: number;
  /** A put on the condition that the item does not exist. */
  readonly putIfAbsent: number;
  /** A compare-and-set put, on the condition that the item is as this client last saw it. */
  readonly conditionalPut: number;
  /** A counter update with the same compare-and-set condition. */
  readonly conditionalUpdate: number;
  /**
   * An unsafe read-modify-write, as in many applications: a read, then an unconditional
   * put of the value plus one.
   */
  readonly increment?: number;
  /**
   * The same read-modify-write, on the condition that the counter has not changed since the read.
   */
  readonly conditionalIncrement?: number;
  /** Adds the request's ID to a set. See `workload/word-sets.ts`. */
  readonly addToSet?: number;
  /** Reads the items of one partition key in order. */
  readonly query?: number;
  /** Reads the whole table. */
  readonly scan?: number;
  /** Writes several items atomically. See `workload/transactions.ts`. */
  readonly transactWrite?: number;
  /** A money transfer made with single-item requests. See `transfer-steps.ts`. */
  readonly move?: number;
  /** An interactive transaction, such as a transfer. See `interactive.ts`. */
  readonly transaction?: number;
  /** Reads several items from one consistent snapshot. */
  readonly transactGet?: number;
}

export type MixKind = keyof Mix;

const zeroWeights = {
  get: 0,
  put: 0,
  update: 0,
  delete: 0,
  putIfAbsent: 0,
  conditionalPut: 0,
  conditionalUpdate: 0,
};

const kinds = [
  ...Object.keys(zeroWeights),
  "increment",
  "conditionalIncrement",
  "query",
  "scan",
  "transactWrite",
  "transactGet",
  "move",
  "transaction",
  "addToSet",
] as readonly MixKind[];

const getWeight = (mix: Mix, kind: MixKind): number => mix[kind] ?? 0;

/**
 * Creates a mix in which all omitted weights are 0.
 *
 * @throws RangeError if a weight is invalid or all weights are 0
 */
export function createMix(weights: Partial<Mix>): Mix {
  const mix = { ...zeroWeights, ...weights };
  for (const kind of kinds) {
    const weight = getWeight(mix, kind);
    if (!(weight >= 0 && weight < Number.POSITIVE_INFINITY)) {
      throw new RangeError(`expected a weight of 0 or more for ${kind}, got ${weight}`);
    }
  }
  if (!kinds.some((kind) => getWeight(mix, kind) > 0)) {
    throw new RangeError("the request mix is empty: expected at least one weight above 0");
  }
  return mix;
}

/**
 * Returns the fraction of keys that hold counters. A number cannot be added to a string, so a
 * workload with both puts and updates has two sets of keys. Its reads and deletes are split between
 * them in the same proportion.
 */
export function computeCounterFraction(mix: Mix): number {
  const updates = mix.update + mix.conditionalUpdate + getIncrementWeight(mix);
  const puts = mix.put + mix.putIfAbsent + mix.conditionalPut;
  return updates === 0 ? 0 : updates / (updates + puts);
}

export const getIncrementWeight = ({ increment = 0, conditionalIncrement = 0 }: Mix): number =>
  increment + conditionalIncrement;

/** Creates a function that draws a request type by weight, using one random number per draw. */
export function createKindSampler(mix: Mix): (u32: () => number) => MixKind {
  const activeKinds = kinds.filter((kind) => getWeight(mix, kind) > 0);
  const total = activeKinds.reduce((sum, kind) => sum + getWeight(mix, kind), 0);
  let sum = 0;
  // Cumulative weights, scaled to the range of a 32-bit random number.
  const limits = activeKinds.map((kind) => {
    sum += getWeight(mix, kind);
    return Math.round((sum / total) * 0x1_0000_0000);
  });
  return (u32) => {
    const draw = u32();
    let index = 0;
    while (draw >= limits[index]!) index += 1;
    return activeKinds[index]!;
  };
}
