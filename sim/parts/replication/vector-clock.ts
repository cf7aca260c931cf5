/**
 * Vector clocks (Lamport 1978; DeCandia et al., 2007, §4.4). A clock counts the writes from each
 * node that a version has seen, which shows whether one version descends from another or the two
 * are concurrent.
 */

import { memoizeRecent } from "../collections/recent-map.ts";

export interface ClockEntry {
  readonly node: string;
  readonly count: number;
  /**
   * The node's local time of its last increment. It decides which entry is dropped when the clock
   * is truncated.
   */
  readonly at: number;
}

/** One entry per node, sorted by node name. A missing node has a count of 0. */
export type VectorClock = readonly ClockEntry[];

/** Interns a node name by using it as a property key, so that V8 can compare names by pointer. */
export const internNodeName = memoizeRecent(1 << 12, (name) => Object.keys({ [name]: 0 })[0]!);

export function getNodeCount(clock: VectorClock, node: string): number {
  for (const entry of clock) if (entry.node === node) return entry.count;
  return 0;
}

/** Returns true if `later` is the same version as `earlier` or descends from it. */
export function descends(later: VectorClock, earlier: VectorClock): boolean {
  for (const { node, count } of earlier) if (count > getNodeCount(later, node)) return false;
  return true;
}

/** Returns the entrywise maximum of the clocks. */
export const mergeClocks = (clocks: readonly VectorClock[]): VectorClock =>
  clocks.length === 0 ? [] : clocks.reduce(mergeTwoClocks);

/** Merges two clocks in one pass, relying on their entries being sorted. */
function mergeTwoClocks(one: VectorClock, other: VectorClock): VectorClock {
  if (descends(one, other)) return one;
  const latest: ClockEntry[] = [];
  let index = 0;
  for (const entry of one) {
    while (index < other.length && other[index]!.node < entry.node) latest.push(other[index++]!);
    const counterpart = other[index]?.node === entry.node ? other[index++]! : entry;
    latest.push(counterpart.count > entry.count ? counterpart : entry);
  }
  while (index < other.length) latest.push(other[index++]!);
  return latest;
}

/**
 * Returns the clock with this node's entry updated. When the clock reaches `limit` entries, the
 * oldest other entries are dropped. That loses history, so an ancestor version can then appear
 * concurrent.
 */
export function updateClockEntry(
  clock: VectorClock,
  entry: ClockEntry,
  limit: number,
): VectorClock {
  const others = clock.filter(({ node }) => node !== entry.node);
  if (others.length + 1 < limit) return [...others, entry].sort(byName);
  // Keep only the newest entries, so that the result has `limit - 1` including this node's. A
  // merged clock can exceed the limit by more than one entry.
  const latest = others.toSorted((one, other) => other.at - one.at || byName(other, one));
  return [...latest.slice(0, limit - 2), entry].sort(byName);
}

const byName = (one: ClockEntry, other: ClockEntry): number => (one.node < other.node ? -1 : 1);
