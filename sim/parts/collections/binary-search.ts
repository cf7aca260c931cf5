/**
 * Returns the number of leading items that satisfy `isBefore`, in O(log n). The items must be sorted
 * so that all of those come first.
 */
export function countLeading<Item>(
  items: ArrayLike<Item>,
  isBefore: (item: Item) => boolean,
): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isBefore(items[middle]!)) low = middle + 1;
    else high = middle;
  }
  return low;
}
