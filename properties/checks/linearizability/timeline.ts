/**
 * Invocations and returns in time order, as a doubly linked list in typed arrays. Removing an
 * operation and restoring the last one removed take constant time (Wing and Gong 1993, optimized by
 * Lowe 2017).
 *
 * Operation `i` is invoked at node `2 * i` and returns at node `2 * i + 1`. An invocation and a
 * return at the same instant are concurrent, so the invocation comes first.
 */
export class Timeline {
  /** The sentinel node, which precedes the first node and follows the last. */
  readonly end: number;
  private readonly next: Int32Array;
  private readonly previous: Int32Array;

  /** Both arrays are indexed by operation and must be finite. `invoked` must be nondecreasing. */
  constructor(invoked: Float64Array, returned: Float64Array) {
    const count = invoked.length;
    this.end = 2 * count;
    this.next = new Int32Array(2 * count + 1);
    this.previous = new Int32Array(2 * count + 1);
    const returns = sortIndexesByTime(returned);
    let last = this.end;
    let nextInvocation = 0;
    for (const returning of returns) {
      while (nextInvocation < count && invoked[nextInvocation]! <= returned[returning]!) {
        last = this.link(last, 2 * nextInvocation);
        nextInvocation += 1;
      }
      last = this.link(last, 2 * returning + 1);
    }
    this.link(last, this.end);
  }

  private link(before: number, node: number): number {
    this.next[before] = node;
    this.previous[node] = before;
    return node;
  }

  /** Returns the next node. The first node follows `end`. */
  after(node: number): number {
    return this.next[node]!;
  }

  /**
   * Returns the first remaining return node, or `end`. Every call invoked before it may go next.
   */
  barrier(): number {
    let node = this.next[this.end]!;
    while (node !== this.end && !isReturn(node)) node = this.next[node]!;
    return node;
  }

  /** Removes the operation. `after` remains valid for its invocation node until the next `lift`. */
  lift(operation: number): void {
    this.unlink(2 * operation + 1);
    this.unlink(2 * operation);
  }

  /** Undoes the most recent `lift`, which must have been of this operation. */
  restore(operation: number): void {
    this.relink(2 * operation);
    this.relink(2 * operation + 1);
  }

  private unlink(node: number): void {
    const before = this.previous[node]!;
    const after = this.next[node]!;
    this.next[before] = after;
    this.previous[after] = before;
  }

  private relink(node: number): void {
    this.next[this.previous[node]!] = node;
    this.previous[this.next[node]!] = node;
  }
}

export const isReturn = (node: number): boolean => (node & 1) === 1;
export const operationAt = (node: number): number => node >> 1;

/** Returns the indexes sorted by time, with ties broken by index. */
function sortIndexesByTime(times: Float64Array): Int32Array {
  const indices = Int32Array.from(times, (_, index) => index);
  return indices.sort((one, two) => times[one]! - times[two]! || one - two);
}
