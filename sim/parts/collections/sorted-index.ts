/**
 * Sorts the entries of a Map or Set by a derived position, such as a deadline or an attribute. The
 * first lookup builds an index, and `reportChange` keeps it current.
 *
 * An index is a cache and not part of a role's state. Check mode repeats each event on a draft,
 * for which the index is built again, so it detects a change that was not reported.
 */

import { countLeading } from "./binary-search.ts";
import { type Collection, watchChanges } from "./key-changes.ts";

type Ordered = string | number;
/** Returns an entry's distinct positions. An entry without a position is not in the index. */
type PositionLister<Key, Value, Position> = (value: Value, key: Key) => readonly Position[];

interface IndexEntry<Key, Position> {
  readonly position: Position;
  /** The order of insertion into the collection, which breaks ties. */
  readonly rank: number;
  readonly key: Key;
}

export interface IndexRange<Position> {
  /** Inclusive. An undefined bound is unlimited. */
  readonly from?: Position | undefined;
  /** Exclusive. */
  readonly to?: Position | undefined;
  readonly backwards?: boolean | undefined;
}

const indexes = new WeakMap<object, Map<string, unknown>>();

/** All calls with the same collection and name must compute the same positions. */
export function getIndex<Key, Value, Position extends Ordered>(
  collection: Collection<Key, Value>,
  name: string,
  listPositions: PositionLister<Key, Value, Position>,
): SortedIndex<Key, Value, Position> {
  let byName = indexes.get(collection);
  if (byName === undefined) indexes.set(collection, (byName = new Map()));
  if (!byName.has(name)) byName.set(name, new SortedIndex(collection, listPositions));
  return byName.get(name) as SortedIndex<Key, Value, Position>;
}

/** A page is split when it has twice this many entries. */
const pageSize = 128;

const compare = (one: IndexEntry<unknown, Ordered>, other: IndexEntry<unknown, Ordered>): number =>
  one.position === other.position ? one.rank - other.rank : one.position < other.position ? -1 : 1;

class SortedIndex<Key, Value, Position extends Ordered> {
  /** No page is empty. */
  private readonly pages: IndexEntry<Key, Position>[][] = [];
  private readonly byKey = new Map<
    Key,
    { readonly rank: number; positions: readonly Position[] }
  >();
  private nextRank = 0;

  constructor(
    collection: Collection<Key, Value>,
    listPositions: PositionLister<Key, Value, Position>,
  ) {
    const readPositions = (key: Key) =>
      listPositions(("get" in collection ? collection.get(key) : key) as Value, key);
    const entries: IndexEntry<Key, Position>[] = [];
    for (const key of collection.keys()) {
      const rank = this.nextRank++;
      const positions = readPositions(key);
      this.byKey.set(key, { rank, positions });
      for (const position of positions) entries.push({ position, rank, key });
    }
    entries.sort(compare);
    for (let start = 0; start < entries.length; start += pageSize)
      this.pages.push(entries.slice(start, start + pageSize));
    watchChanges<Key>(collection, (key) =>
      this.update(key, collection.has(key as Key & Value) ? readPositions(key) : undefined),
    );
  }

  get first(): IndexEntry<Key, Position> | undefined {
    return this.pages[0]?.[0];
  }

  /** The collection must not change during the iteration. */
  *scan({ from, to, backwards }: IndexRange<Position>): Generator<IndexEntry<Key, Position>> {
    const { pages } = this;
    let [page, offset] = this.locate(({ position }) =>
      backwards ? to === undefined || position < to : from !== undefined && position < from,
    );
    for (;;) {
      if (backwards && offset === 0) offset = pages[--page]?.length ?? 0;
      else if (!backwards && offset === pages[page]?.length) [page, offset] = [page + 1, 0];
      const entry = pages[page]?.[backwards ? --offset : offset++];
      if (entry === undefined) return;
      if (
        (from !== undefined && entry.position < from) ||
        (to !== undefined && entry.position >= to)
      )
        return;
      yield entry;
    }
  }

  /** Lists the keys that have this position, in the order of the collection. */
  listAt(position: Position): readonly Key[] {
    return this.listUpTo(position, position);
  }

  /** Lists the keys that have a position of at most `max`, in the order of the collection. */
  listUpTo(max: Position, min?: Position): readonly Key[] {
    const entries: IndexEntry<Key, Position>[] = [];
    for (const entry of this.scan({ from: min })) {
      if (entry.position > max) break;
      entries.push(entry);
    }
    return [...new Set(entries.sort((one, other) => one.rank - other.rank).map(({ key }) => key))];
  }

  /** `positions` is undefined if the key was deleted. */
  private update(key: Key, positions: readonly Position[] | undefined): void {
    let known = this.byKey.get(key);
    if (known === undefined)
      this.byKey.set(key, (known = { rank: this.nextRank++, positions: [] }));
    const { rank, positions: before } = known;
    for (const position of before)
      if (!positions?.includes(position)) this.remove({ position, rank, key });
    if (positions === undefined) return void this.byKey.delete(key);
    for (const position of positions)
      if (!before.includes(position)) this.insert({ position, rank, key });
    known.positions = positions;
  }

  private insert(entry: IndexEntry<Key, Position>): void {
    const [index, offset] = this.locate((other) => compare(other, entry) < 0);
    const page = (this.pages[index] ??= []);
    page.splice(offset, 0, entry);
    if (page.length === 2 * pageSize) this.pages.splice(index + 1, 0, page.splice(pageSize));
  }

  private remove(entry: IndexEntry<Key, Position>): void {
    const [index, offset] = this.locate((other) => compare(other, entry) < 0);
    const page = this.pages[index]!;
    if (page.length === 1) this.pages.splice(index, 1);
    else page.splice(offset, 1);
  }

  /** Finds the first entry for which `isBefore` is false, or else the end of the last page. */
  private locate(
    isBefore: (entry: IndexEntry<Key, Position>) => boolean,
  ): [page: number, offset: number] {
    const { pages } = this;
    if (pages.length === 0) return [0, 0];
    const index = Math.min(
      countLeading(pages, (page) => isBefore(page.at(-1)!)),
      pages.length - 1,
    );
    return [index, countLeading(pages[index]!, isBefore)];
  }
}
