/** Counts the entries of a time-ordered list that are before `instant`, using binary search. */
export function countBefore(
  list: readonly (number | { readonly at: number })[],
  instant: number,
  isInclusive = false,
): number {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const entry = list[middle]!;
    const at = typeof entry === "number" ? entry : entry.at;
    if (at < instant || (isInclusive && at === instant)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Also counts the entries at `instant`. */
export const countUpTo = (list: Parameters<typeof countBefore>[0], instant: number): number =>
  countBefore(list, instant, true);
