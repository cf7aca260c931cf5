/**
 * Reports which entries of a Map or Set have changed, so that indexes and observers do not have to
 * read all of them. The listeners are kept outside the collection, which therefore stays plain data.
 */

export type Collection<Key, Value = unknown> = ReadonlyMap<Key, Value> | ReadonlySet<Key & Value>;

const listeners = new WeakMap<object, ((key: never) => void)[]>();

/** The owner of a watched collection calls this after it has added, modified or deleted an entry. */
export function reportChange<Key>(collection: Collection<Key>, key: Key): void {
  const registered = listeners.get(collection);
  if (registered !== undefined) for (const listener of registered) listener(key as never);
}

export function setEntry<Key, Value>(map: Map<Key, Value>, key: Key, value: Value): void {
  map.set(key, value);
  reportChange(map, key);
}

export function deleteEntry<Key>(collection: Map<Key, unknown> | Set<Key>, key: Key): void {
  if (collection.delete(key)) reportChange(collection, key);
}

export function watchChanges<Key>(collection: Collection<Key>, listener: (key: Key) => void): void {
  listeners.set(collection, [...(listeners.get(collection) ?? []), listener]);
}

const noKeys: ReadonlySet<never> = new Set();

/** Collects the changed keys for an observer. */
export class ChangedKeys<Key> {
  private watched: readonly Collection<Key>[] = [];
  private keys = new Set<Key>();

  /**
   * Returns the keys that have changed since the last call. They include all keys of a collection
   * that has appeared or disappeared, as it does in a crash or a restart.
   */
  take(...collections: readonly Collection<Key>[]): ReadonlySet<Key> {
    const { watched } = this;
    if (
      collections.length !== watched.length ||
      collections.some((each, index) => each !== watched[index])
    )
      this.watch(collections);
    const { keys } = this;
    if (keys.size === 0) return noKeys;
    this.keys = new Set();
    return keys;
  }

  private watch(collections: readonly Collection<Key>[]): void {
    const added = collections.filter((each) => !this.watched.includes(each));
    const removed = this.watched.filter((each) => !collections.includes(each));
    for (const each of [...removed, ...added]) for (const key of each.keys()) this.keys.add(key);
    for (const each of added) watchChanges(each, this.add);
    this.watched = collections;
  }

  readonly add = (key: Key): void => void this.keys.add(key);
}
