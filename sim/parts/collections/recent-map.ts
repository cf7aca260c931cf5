/**
 * A bounded map that keeps at least the newest `capacity` entries and at most twice that many.
 * Observers use it to track in-progress work in runs of any length.
 */
export class RecentMap<Key, Value> {
  /**
   * The capacity of one generation. When `young` reaches it, `young` replaces `old` and a new
   * generation starts.
   */
  private readonly maxSize: number;
  private young = new Map<Key, Value>();
  private old = new Map<Key, Value>();

  constructor(capacity: number) {
    this.maxSize = capacity;
  }

  get(key: Key): Value | undefined {
    return this.young.get(key) ?? this.old.get(key);
  }

  set(key: Key, value: Value): void {
    this.young.set(key, value);
    if (this.young.size < this.maxSize) return;
    this.old = this.young;
    this.young = new Map();
  }
}

export function memoizeRecent<Value>(
  capacity: number,
  compute: (name: string) => Value,
): (name: string) => Value {
  const cache = new RecentMap<string, Value>(capacity);
  return (name) => {
    const cached = cache.get(name);
    if (cached !== undefined) return cached;
    const value = compute(name);
    cache.set(name, value);
    return value;
  };
}
