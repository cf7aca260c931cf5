/**
 * Removes parts of a list while it stays good, until no single element can be removed. This is delta
 * debugging with complements only (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing
 * Input", 2002). `things` itself must be good.
 *
 * @param isGood is called with shorter lists in the original order
 */
export function ddmin<T>(
  things: readonly T[],
  isGood: (fewer: readonly T[]) => boolean,
): readonly T[] {
  let left = removeChunks(things, isGood);
  for (let before = things.length; left.length < before; ) {
    before = left.length;
    left = removeEachChunk(left, 1, isGood);
  }
  return left;
}

/**
 * One round of delta debugging: tries the whole list, its halves, and so on down to single elements.
 *
 * @param maxChunks stops early when the remaining list would have to be split into more chunks
 */
export function removeChunks<T>(
  things: readonly T[],
  isGood: (fewer: readonly T[]) => boolean,
  maxChunks = Number.POSITIVE_INFINITY,
): readonly T[] {
  let left = things;
  for (let size = left.length; size > 0 && left.length <= size * maxChunks; ) {
    left = removeEachChunk(left, size, isGood);
    size = size === 1 ? 0 : Math.ceil(Math.min(size, left.length) / 2);
  }
  return left;
}

/** Starts at the end, because removing a later event cannot disturb an earlier one. */
function removeEachChunk<T>(
  things: readonly T[],
  size: number,
  isGood: (fewer: readonly T[]) => boolean,
): readonly T[] {
  let left = things;
  for (let end = left.length; end > 0; end -= size) {
    const fewer = [...left.slice(0, Math.max(0, end - size)), ...left.slice(end)];
    if (isGood(fewer)) left = fewer;
  }
  return left;
}
