/**
 * Measures how soon reads return a write and how many versions they lag. These are t-visibility and
 * k-staleness (Bailis et al., Probabilistically Bounded Staleness, VLDB 2012), counted rather than
 * predicted.
 */

import type { StalenessCurve } from "../../results/run-result.ts";

/**
 * Eight steps per decade from 100 µs to 7.5 s give 41 time intervals, the first of which starts at
 * 0.
 */
const steps = [1, 1.33, 1.78, 2.37, 3.16, 4.22, 5.62, 7.5];
/** The start of each time interval, in µs. */
const edges: readonly number[] = [
  0,
  ...[100, 1_000, 10_000, 100_000, 1_000_000].flatMap((decade) =>
    steps.map((step) => Math.round(step * decade)),
  ),
];

/** Returns the end of the interval that contains `time`. The last one also counts all later reads. */
export const findIntervalEnd = (time: number): number =>
  edges.find((edge) => edge > time) ?? 10_000_000;

/** The last histogram bucket counts reads that lag by this many versions or more. */
const maxVersionsBehind = 20;

export interface StalenessTally {
  /**
   * Records that a read began `after` µs after a write to its item was acknowledged, and whether
   * the write was visible to the read. Returns the end of the time interval that contains `after`.
   * Each interval needs only one write, so the caller skips ahead to that age.
   */
  noteWrite(after: number, isVisible: boolean): number;
  /** Records the number of acknowledged versions that a read missed. */
  noteRead(behind: number): void;
  /** Returns undefined if there were no reads. */
  curve(): StalenessCurve | undefined;
}

export function createStalenessTally(reads: StalenessCurve["reads"]): StalenessTally {
  const totals = edges.map(() => 0);
  const visible = edges.map(() => 0);
  const behind: number[] = [];
  return {
    noteWrite(after, isVisible) {
      let index = edges.length - 1;
      while (index > 0 && edges[index]! > after) index -= 1;
      totals[index]! += 1;
      if (isVisible) visible[index]! += 1;
      return edges[index + 1] ?? Number.POSITIVE_INFINITY;
    },
    noteRead(versions) {
      const index = Math.min(versions, maxVersionsBehind);
      while (behind.length <= index) behind.push(0);
      behind[index]! += 1;
    },
    curve() {
      const items = behind.reduce((sum, count) => sum + count, 0);
      if (items === 0) return undefined;
      const visibility = edges.flatMap((edge, index): StalenessCurve["visibility"] =>
        totals[index] === 0 ? [] : [[edge, totals[index]!, visible[index]!]],
      );
      return { reads, items, visibility, behind };
    },
  };
}
