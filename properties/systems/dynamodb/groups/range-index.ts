/** Finds the entries whose key ranges may overlap a given range, without visiting all entries. */

import { areDisjoint, isEmpty, type KeyRange } from "../../../../sim/parts/items/key-range.ts";

export class RangeIndex<Entry extends { readonly range: KeyRange }> {
  /** Entries with disjoint ranges, in key order. */
  private readonly sorted: Entry[] = [];
  /** Entries that a newer entry has overlapped, such as a crashed leader. There are few. */
  private readonly displaced = new Set<Entry>();

  /** Adds the entry and returns the other entries that overlap it. */
  add(entry: Entry): Entry[] {
    const { sorted, displaced } = this;
    const { range } = entry;
    if (isEmpty(range)) return [];
    const start = this.findFirstEndingAfter(range.from);
    let end = start;
    while (end < sorted.length && !areDisjoint(sorted[end]!.range, range)) end += 1;
    for (const other of sorted.splice(start, end - start, entry)) displaced.add(other);
    return [...displaced].filter((other) => !areDisjoint(other.range, range));
  }

  delete(entry: Entry): void {
    if (this.displaced.delete(entry)) return;
    const position = this.findFirstEndingAfter(entry.range.from);
    if (this.sorted[position] === entry) this.sorted.splice(position, 1);
  }

  /** Returns the most recently added entry whose range contains the key. */
  findOwner(key: string): Entry | undefined {
    const entry = this.sorted[this.findFirstEndingAfter(key)];
    return entry !== undefined && entry.range.from <= key ? entry : undefined;
  }

  private findFirstEndingAfter(key: string): number {
    let [low, high] = [0, this.sorted.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      const { to } = this.sorted[middle]!.range;
      if (to !== undefined && to <= key) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
