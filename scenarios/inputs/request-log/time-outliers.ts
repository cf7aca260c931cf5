const day = 86_400_000_000;

/** A few lines, far from all others in time: their times are damaged, or nothing to do with the rest. */
export interface Stray {
  /** Places in the order of time, from and below. */
  readonly from: number;
  readonly below: number;
  readonly why: string;
}

/**
 * Which times cannot be right, of times in their order: a few that are more than a day from all
 * others. They would have the whole log wait for them.
 */
export function strayTimes(times: ArrayLike<number>): readonly Stray[] {
  const starts = [0];
  for (let at = 1; at < times.length; at += 1) {
    if (times[at]! - times[at - 1]! > day) starts.push(at);
  }
  if (starts.length === 1) return [];
  const groups = starts.map((from, index) => ({ from, below: starts[index + 1] ?? times.length }));
  const sizeOf = ({ from, below }: Pick<Stray, "from" | "below">): number => below - from;
  const main = groups.reduce((most, group) => (sizeOf(group) > sizeOf(most) ? group : most));
  const few = Math.min(sizeOf(main) / 2, Math.max(10, times.length / 1_000));
  return groups
    .filter((group) => sizeOf(group) <= few)
    .map(({ from, below }) => {
      const isAfter = from >= main.below;
      const gap = isAfter
        ? times[from]! - times[main.below - 1]!
        : times[main.from]! - times[below - 1]!;
      const side = isAfter ? "after" : "before";
      return {
        from,
        below,
        why: `the time is ${Math.round(gap / day)} days ${side} the other lines`,
      };
    });
}
