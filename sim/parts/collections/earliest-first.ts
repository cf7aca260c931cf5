interface Entry<T> {
  readonly time: number;
  /** The insertion number, which breaks ties between equal times. */
  readonly count: number;
  readonly item: T;
}

/** A binary min-heap ordered by time. Items with equal times are returned in insertion order. */
export class EarliestFirst<T> {
  private readonly heap: Entry<T>[] = [];
  private count = 0;

  /** The time of the next item, or undefined if the heap is empty. */
  get time(): number | undefined {
    return this.heap[0]?.time;
  }

  put(time: number, item: T): void {
    const { heap } = this;
    const entry = { time, count: this.count++, item };
    let index = heap.length;
    while (index > 0) {
      const parent = (index - 1) >> 1;
      if (!isBefore(entry, heap[parent]!)) break;
      heap[index] = heap[parent]!;
      index = parent;
    }
    heap[index] = entry;
  }

  take(): T {
    const { heap } = this;
    const { item } = heap[0]!;
    const last = heap.pop()!;
    if (heap.length > 0) this.sink(last);
    return item;
  }

  private sink(entry: Entry<T>): void {
    const { heap } = this;
    let index = 0;
    for (;;) {
      let child = 2 * index + 1;
      if (child >= heap.length) break;
      if (child + 1 < heap.length && isBefore(heap[child + 1]!, heap[child]!)) child += 1;
      if (!isBefore(heap[child]!, entry)) break;
      heap[index] = heap[child]!;
      index = child;
    }
    heap[index] = entry;
  }
}

const isBefore = (one: Entry<unknown>, other: Entry<unknown>): boolean =>
  one.time < other.time || (one.time === other.time && one.count < other.count);
