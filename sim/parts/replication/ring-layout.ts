/**
 * The three partitioning strategies compared in DeCandia et al., SOSP 2007, §6.2. They differ in
 * how key ranges are bounded and where tokens are placed.
 */

import { keyHash } from "../items/key-hash.ts";
import { counted } from "../text/counted.ts";
import {
  createHashRing,
  findTokenIndex,
  type HashRing,
  listOwnersFrom,
  ringSize,
  type Token,
} from "./hash-ring.ts";

export type RingStrategy =
  /** Strategy 1: random tokens, with ranges bounded by the tokens. */
  | "random-tokens"
  /** Strategy 2: random tokens and equal-sized ranges. */
  | "random-tokens-equal-ranges"
  /** Strategy 3: equal-sized ranges, with the same number assigned to each owner. */
  | "equal-shares";

export interface RingLayoutOptions {
  readonly strategy: RingStrategy;
  /** The owners' names, from which their tokens are derived. */
  readonly names: readonly string[];
  /** The number of tokens per owner. */
  readonly tokens: number;
  /** Owners that joined later. They take over ranges, and none moves between earlier owners. */
  readonly joined?: readonly string[];
  /** Each salt gives the same owners different tokens. */
  readonly salt?: string | undefined;
}

export interface RingLayout {
  readonly ring: HashRing;
  /** The number of equal-sized ranges, or undefined if ranges are bounded by tokens. */
  readonly ranges: number | undefined;
}

/** Strategy 2 requires many more ranges than tokens. */
const rangesPerToken = 8;

/** Throws a RangeError for a ring without owners or tokens. */
export function createRingLayout({
  strategy,
  names,
  tokens,
  joined = [],
  salt = "",
}: RingLayoutOptions): RingLayout {
  const tokenCount = names.length * tokens;
  if (!(tokenCount >= 1)) {
    throw new RangeError(
      `a ring needs at least one owner and one token, got ${counted(names.length, "owner")} with ${counted(tokens, "token")} each`,
    );
  }
  if (strategy === "equal-shares") {
    return {
      ring: createHashRing(
        rebalanceTokens(assignTokens(names, tokens, salt), names.length, joined),
      ),
      ranges: tokenCount,
    };
  }
  const ring = createHashRing(
    [...names, ...joined].flatMap((name, owner) =>
      derivePositions(salt + name, tokens).map((position): Token => ({ position, owner })),
    ),
  );
  return { ring, ranges: strategy === "random-tokens" ? undefined : tokenCount * rangesPerToken };
}

/** Returns the last position of the range that contains `position`, which identifies it. */
export function rangeEnd({ ring, ranges }: RingLayout, position: number): number {
  if (ranges === undefined) return ring.positions[findTokenIndex(ring, position)]!;
  return computeRangeEnd(Math.floor((position * ranges) / ringSize), ranges);
}

/**
 * Returns the owners of the range that contains `position`, in clockwise order from the end of the
 * range.
 */
export const listRangeOwners = (layout: RingLayout, position: number, count?: number): number[] =>
  listOwnersFrom(layout.ring, rangeEnd(layout, position), count);

const computeRangeEnd = (index: number, ranges: number): number =>
  Math.ceil(((index + 1) * ringSize) / ranges) - 1;

/** Derives `count` pseudorandom 32-bit positions deterministically from a name. */
function derivePositions(name: string, count: number): number[] {
  const positions: number[] = [];
  for (let block = 0; positions.length < count; block += 1) {
    const hash = keyHash(`${name}#${block}`);
    for (let offset = 0; offset < 32 && positions.length < count; offset += 8) {
      positions.push(Number.parseInt(hash.slice(offset, offset + 8), 16));
    }
  }
  return positions;
}

/**
 * Places a token at the end of each range. Every owner gets one token per round, in a pseudorandom
 * order.
 */
function assignTokens(names: readonly string[], tokens: number, salt: string): Token[] {
  const sortKeys = names.map((name) => derivePositions(salt + name, tokens));
  return Array.from({ length: tokens }, (_, round) =>
    names
      .map((_, owner) => owner)
      .sort((one, other) => sortKeys[one]![round]! - sortKeys[other]![round]! || one - other)
      .map((owner, rank) => ({
        position: computeRangeEnd(round * names.length + rank, names.length * tokens),
        owner,
      })),
  ).flat();
}

/** Gives each new owner its share by repeatedly taking a token from the owner that has the most. */
function rebalanceTokens(
  tokens: readonly Token[],
  owners: number,
  joined: readonly string[],
): Token[] {
  const rebalanced = [...tokens];
  const indexesByOwner = Array.from({ length: owners }, (): number[] => []);
  for (const [tokenIndex, { owner }] of rebalanced.entries())
    indexesByOwner[owner]!.push(tokenIndex);
  for (const newcomer of joined.keys()) {
    const taken: number[] = [];
    const share = Math.floor(rebalanced.length / (owners + newcomer + 1));
    while (taken.length < share) {
      const largestShare = indexesByOwner.reduce((largest, each) =>
        each.length > largest.length ? each : largest,
      );
      const tokenIndex = largestShare.pop()!;
      taken.push(tokenIndex);
      rebalanced[tokenIndex] = { ...rebalanced[tokenIndex]!, owner: owners + newcomer };
    }
    indexesByOwner.push(taken);
  }
  return rebalanced;
}
