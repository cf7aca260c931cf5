/**
 * Whether a read missed an acknowledged write. This file decides that without log positions: real
 * time orders the writes that did not overlap, and the value read identifies the writes that could
 * have produced it.
 */

import { getEnd, getStart, precedes } from "../../../sim/client/event-order.ts";
import type { Operation } from "../../../sim/client/history.ts";
import { countBefore, countUpTo } from "../../../sim/parts/collections/count-before.ts";
import { groupBy } from "../../../sim/parts/collections/group-by.ts";
import { groupWritesByItem } from "../history-index.ts";
import {
  findPossibleWrites,
  getValueKey,
  listValueKeys,
  mayProduce,
  type PossibleStates,
} from "../possible-writes.ts";
import { splitTransactions } from "../single-item-operations.ts";

type Freshness = "fresh" | "stale" | "unknown";

/** Classifies reads without scanning all of an item's writes for each one. */
export function indexFreshness(operations: readonly Operation[]): (read: Operation) => Freshness {
  const writes = groupWritesByItem(splitTransactions(operations));
  const items = new Map<string, (read: Operation) => Freshness>();
  return (read) => {
    if (!items.has(read.key)) items.set(read.key, indexItem(writes.get(read.key) ?? []));
    return items.get(read.key)!(read);
  };
}

function indexItem(writes: readonly Operation[]): (read: Operation) => Freshness {
  const acknowledged = writes
    .filter(({ outcome }) => outcome === "ok")
    .sort((one, other) => getEnd(one) - getEnd(other));
  // A write with an unknown outcome can take effect at any later time.
  const open = groupBy(
    writes.filter(({ outcome }) => outcome !== "ok" && outcome !== "fail"),
    getValueKey,
  );
  const ends = acknowledged.map(getEnd);
  let [latest, earliest] = [-Infinity, Infinity];
  const latestStarts = acknowledged.map((each) => (latest = Math.max(latest, getStart(each))));
  const earliestStarts = acknowledged
    .toReversed()
    .map((each) => (earliest = Math.min(earliest, getStart(each))))
    .reverse();
  const written = new Set(writes.map(getValueKey));
  const wasWritten: ValueTest = (value) => listValueKeys([value]).some((key) => written.has(key));
  return (read) => {
    const replacedBefore = latestStarts[countBefore(ends, getStart(read)) - 1] ?? -Infinity;
    const nearby = acknowledged.slice(
      countBefore(ends, replacedBefore),
      countUpTo(earliestStarts, getEnd(read)),
    );
    if (open.size === 0) return classifyRead(read, nearby, wasWritten);
    const matching = listValueKeys(read.siblings ?? [read.result]).flatMap(
      (key) => open.get(key) ?? [],
    );
    return classifyRead(read, nearby.concat(matching), wasWritten);
  };
}

type ValueTest = (value: Operation["result"]) => boolean;

/**
 * Classifies a read against the `writes` to its item. The result is "unknown" if writes overlapped
 * or several wrote the same value. A read that returned siblings (concurrent versions) is as fresh
 * as its freshest value.
 */
export function classifyRead(
  read: Operation,
  writes: readonly Operation[],
  wasWritten: ValueTest,
): Freshness {
  const states = findPossibleWrites(writes, getStart(read), getEnd(read));
  const results = (read.siblings ?? [read.result]).map((value) =>
    classifyValue(read, value, states, wasWritten),
  );
  if (results.includes("fresh")) return "fresh";
  return results.includes("unknown") ? "unknown" : "stale";
}

function classifyValue(
  read: Operation,
  result: Operation["result"],
  { writes: possible, untouched: mayBeUnwritten }: PossibleStates,
  wasWritten: ValueTest,
): Freshness {
  const candidates = possible.filter((write) => mayProduce(write, result));
  if (candidates.length === 0) {
    if (result === undefined) return mayBeUnwritten ? "fresh" : "stale";
    // A value that no client wrote existed before the history began, so its age is unknown.
    return wasWritten(result) ? "stale" : "unknown";
  }
  const acknowledged = possible.filter((write) => write.outcome === "ok" && precedes(write, read));
  const isNewest = candidates.every((candidate) =>
    acknowledged.every((write) => write === candidate || precedes(write, candidate)),
  );
  return isNewest ? "fresh" : "unknown";
}
