/**
 * Consistent hashing (Karger et al., STOC 1997). Each token is a position on a ring and has an
 * owner. A position belongs to the first token at or after it, and further replicas go to the next
 * distinct owners clockwise.
 */

import { memoizeRecent } from "../collections/recent-map.ts";
import { keyHash } from "../items/key-hash.ts";

export interface Token {
  readonly position: number;
  /** The zero-based index of the owner. */
  readonly owner: number;
}

export interface HashRing {
  /** Token positions in ascending order. Two tokens can share a position. */
  readonly positions: Float64Array;
  /** The owner of each token, parallel to `positions`. */
  readonly owners: Int32Array;
  /** The number of distinct owners. */
  readonly size: number;
}

/** Positions are integers in [0, ringSize). */
export const ringSize = 0x1_0000_0000;

export const computeRingPosition = (key: string): number =>
  Number.parseInt(keyHash(key).slice(0, 8), 16);

export const getCachedRingPosition = memoizeRecent(1 << 16, computeRingPosition);

export function createHashRing(tokens: readonly Token[]): HashRing {
  const tokenPositions = Float64Array.from(tokens, ({ position }) => position);
  const order = Uint32Array.from(tokens, (_, index) => index).sort(
    (one, other) => tokenPositions[one]! - tokenPositions[other]! || one - other,
  );
  return {
    positions: Float64Array.from(order, (index) => tokenPositions[index]!),
    owners: Int32Array.from(order, (index) => tokens[index]!.owner),
    size: new Set(tokens.map(({ owner }) => owner)).size,
  };
}

/** Returns the index of the token that owns a position, wrapping around after the last token. */
export function findTokenIndex({ positions }: HashRing, position: number): number {
  let low = 0;
  let high = positions.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (positions[middle]! < position) low = middle + 1;
    else high = middle;
  }
  return low === positions.length ? 0 : low;
}

/**
 * Returns the first `count` distinct owners clockwise from a position, or all owners if there are
 * fewer.
 */
export function listOwnersFrom(ring: HashRing, position: number, count = ring.size): number[] {
  const { owners, size } = ring;
  const distinctOwners = new Set<number>();
  const ownerCount = Math.min(count, size);
  for (let token = findTokenIndex(ring, position); distinctOwners.size < ownerCount; token += 1) {
    distinctOwners.add(owners[token % owners.length]!);
  }
  return [...distinctOwners];
}
