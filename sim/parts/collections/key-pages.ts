/**
 * A sorted set of strings in code unit order, stored like the leaves of a B-tree: sorted pages and
 * a directory of their start keys.
 *
 * A page is replaced instead of shifted in place, so that immer records one patch instead of one
 * per shifted key. Paging also limits how much one change copies.
 */

export interface KeyPages {
  /** `pages[k]` holds the keys in [`starts[k]`, `starts[k + 1]`). `starts[0]` is "". */
  starts: string[];
  /** No page is empty, except the only page of an empty set. */
  pages: (readonly string[])[];
}

const maxKeysPerPage = 64;

/** Builds a set from keys that are sorted and distinct. */
export function createKeyPages(sorted: readonly string[]): KeyPages {
  const pages: (readonly string[])[] = [];
  for (let first = 0; first < sorted.length; first += maxKeysPerPage) {
    pages.push(sorted.slice(first, first + maxKeysPerPage));
  }
  return { starts: pages.map((page, pageIndex) => (pageIndex === 0 ? "" : page[0]!)), pages };
}

/** Inserts a key that is not yet in the set. */
export function insertKey(keys: KeyPages, key: string): void {
  const pageIndex = findPageIndex(keys, key);
  const page = keys.pages[pageIndex];
  if (page === undefined) {
    keys.starts = [""];
    keys.pages = [[key]];
    return;
  }
  const position = findPosition(page, key);
  if (page.length < maxKeysPerPage) {
    keys.pages[pageIndex] = page.toSpliced(position, 0, key);
  } else if (position === maxKeysPerPage && pageIndex === keys.pages.length - 1) {
    // Start a new page instead of splitting, so that ascending inserts leave full pages.
    keys.pages.push([key]);
    keys.starts.push(key);
  } else {
    splitPage(keys, pageIndex, page.toSpliced(position, 0, key));
  }
}

/** Removes a key that is in the set. */
export function removeKey(keys: KeyPages, key: string): void {
  const pageIndex = findPageIndex(keys, key);
  const page = keys.pages[pageIndex];
  if (page === undefined) return;
  const remainingKeys = page.toSpliced(findPosition(page, key), 1);
  keys.pages[pageIndex] = remainingKeys;
  // Merge a page that is less than a quarter full with a neighbor, if the result is at most half
  // full. An empty page is always merged.
  if (remainingKeys.length >= maxKeysPerPage / 4) return;
  const fitsWith = (neighbor: readonly string[] | undefined) =>
    neighbor !== undefined && neighbor.length + remainingKeys.length <= maxKeysPerPage / 2;
  if (fitsWith(keys.pages[pageIndex - 1])) mergePages(keys, pageIndex - 1);
  else if (fitsWith(keys.pages[pageIndex + 1])) mergePages(keys, pageIndex);
  else if (remainingKeys.length === 0) mergePages(keys, Math.max(0, pageIndex - 1));
}

/** Removes all keys greater than or equal to `from` and returns them in order. */
export function removeKeysFrom(keys: KeyPages, from: string): string[] {
  const pageIndex = findPageIndex(keys, from);
  const page = keys.pages[pageIndex] ?? [];
  const position = findPosition(page, from);
  const keptPageCount = position === 0 ? pageIndex : pageIndex + 1;
  const removed = [...page.slice(position), ...keys.pages.slice(pageIndex + 1).flat()];
  const earlierPages = keys.pages.slice(0, pageIndex);
  keys.pages = position === 0 ? earlierPages : [...earlierPages, page.slice(0, position)];
  keys.starts = keys.starts.slice(0, keptPageCount);
  return removed;
}

/** Called for each key. Returns true to continue. */
export type KeyVisitor = (key: string) => boolean;

/** Visits the keys in [`from`, `to`) in order. An undefined `to` means no upper bound. */
export function visitKeys(
  keys: KeyPages,
  from: string,
  to: string | undefined,
  visit: KeyVisitor,
): void {
  const first = findPageIndex(keys, from);
  for (let pageIndex = first; pageIndex < keys.pages.length; pageIndex += 1) {
    const page = keys.pages[pageIndex] ?? [];
    const start = pageIndex === first ? findPosition(page, from) : 0;
    for (let position = start; position < page.length; position += 1) {
      const key = page[position]!;
      if ((to !== undefined && key >= to) || !visit(key)) return;
    }
  }
}

/** Visits the same keys as `visitKeys`, in reverse order. */
export function visitKeysInReverse(
  keys: KeyPages,
  from: string,
  to: string | undefined,
  visit: KeyVisitor,
): void {
  const last = to === undefined ? keys.pages.length - 1 : findPageIndex(keys, to);
  for (let pageIndex = last; pageIndex >= 0; pageIndex -= 1) {
    const page = keys.pages[pageIndex] ?? [];
    const end = pageIndex === last && to !== undefined ? findPosition(page, to) : page.length;
    for (let position = end - 1; position >= 0; position -= 1) {
      const key = page[position]!;
      if (key < from || !visit(key)) return;
    }
  }
}

/** Returns the index of the page for `key`: the last page that starts at or before it. */
function findPageIndex({ starts }: KeyPages, key: string): number {
  let low = 0;
  let high = starts.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (starts[middle]! <= key) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** Returns the position of `key` in the page, or its insertion point. */
function findPosition(page: readonly string[], key: string): number {
  let low = 0;
  let high = page.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (page[middle]! < key) low = middle + 1;
    else high = middle;
  }
  return low;
}

function splitPage(keys: KeyPages, pageIndex: number, full: readonly string[]): void {
  const right = full.slice(full.length >> 1);
  keys.pages = keys.pages.toSpliced(pageIndex, 1, full.slice(0, full.length >> 1), right);
  keys.starts = keys.starts.toSpliced(pageIndex + 1, 0, right[0]!);
}

/** Merges the page at index `pageIndex` with the next page, if there is one. */
function mergePages(keys: KeyPages, pageIndex: number): void {
  const joined = [...(keys.pages[pageIndex] ?? []), ...(keys.pages[pageIndex + 1] ?? [])];
  keys.pages = keys.pages.toSpliced(pageIndex, 2, ...(joined.length > 0 ? [joined] : []));
  keys.starts = keys.starts.toSpliced(joined.length > 0 ? pageIndex + 1 : pageIndex, 1);
}
