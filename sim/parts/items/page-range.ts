/** Reads the pages of queries and scans from a sorted index. */

import type { IndexRange } from "../collections/sorted-index.ts";
import type { PageRequest } from "../requests/operation.ts";
import { computeQueryBounds } from "./primary-key.ts";
import { toSortRange } from "./sort-range.ts";

/** Returns the range of item keys that a request covers in its base table. */
export const computeKeyRange = (request: PageRequest): IndexRange<string> =>
  request.kind === "query" ? computeQueryBounds(request.key, toSortRange(request.wanted)) : {};

/**
 * Returns the part of a range that follows the request's pagination token. The index's positions
 * are tokens with this prefix.
 */
export function resumeRange(
  request: PageRequest,
  { from, to }: IndexRange<string>,
  prefix = "",
): IndexRange<string> {
  const backwards = request.kind === "query" && request.backwards;
  if (request.startAfter === undefined) return { from, to, backwards };
  const last = prefix + request.startAfter;
  return backwards
    ? { from, to: to !== undefined && to < last ? to : last, backwards }
    : { from: from !== undefined && from > last ? from : `${last}\0`, to, backwards };
}

/** Takes one page of matches. It reads one more match to learn whether another page follows. */
export function takePage<Match>(
  matches: Iterable<Match>,
  { limit }: PageRequest,
  maxItems: number,
): { readonly taken: readonly Match[]; readonly resumesAfter: Match | undefined } {
  const taken: Match[] = [];
  for (const match of matches) {
    if (taken.length >= Math.min(limit ?? maxItems, maxItems))
      return { taken, resumesAfter: taken.at(-1) };
    taken.push(match);
  }
  return { taken, resumesAfter: undefined };
}
