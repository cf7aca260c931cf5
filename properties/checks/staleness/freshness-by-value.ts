/**
 * Whether a read missed an acknowledged write. This file decides that without log positions: real
 * time orders the writes that did not overlap, and the value read identifies the writes that could
 * have produced it.
 */

import { getEnd, getStart, precedes } from "../../../sim/client/event-order.ts";
import type { Operation } from "../../../sim/client/history.ts";
import { findPossibleWrites, mayProduce } from "../histories/possible-writes.ts";

type Freshness = "fresh" | "stale" | "unknown";

/**
 * Classifies a read against the `writes` to its item. The result is "unknown" if writes overlapped
 * or several wrote the same value. A read that returned siblings (concurrent versions) is as fresh
 * as its freshest value.
 */
export function classifyFreshness(read: Operation, writes: readonly Operation[]): Freshness {
  const { siblings } = read;
  if (siblings === undefined) return classifySingleValue(read, writes);
  const results = new Set(
    siblings.map((result) => classifySingleValue({ ...read, result }, writes)),
  );
  if (results.has("fresh")) return "fresh";
  return results.has("unknown") ? "unknown" : "stale";
}

function classifySingleValue(read: Operation, writes: readonly Operation[]): Freshness {
  const { result } = read;
  const { writes: possible, untouched: mayBeUnwritten } = findPossibleWrites(
    writes,
    getStart(read),
    getEnd(read),
  );
  const candidates = possible.filter((write) => mayProduce(write, result));
  if (candidates.length === 0) {
    if (result === undefined) return mayBeUnwritten ? "fresh" : "stale";
    // A value that no client wrote existed before the history began, so its age is unknown.
    return writes.some((write) => mayProduce(write, result)) ? "stale" : "unknown";
  }
  const acknowledged = possible.filter((write) => write.outcome === "ok" && precedes(write, read));
  const isNewest = candidates.every((candidate) =>
    acknowledged.every((write) => write === candidate || precedes(write, candidate)),
  );
  return isNewest ? "fresh" : "unknown";
}
