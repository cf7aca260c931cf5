const initialRowCapacity = 1 << 10;

/**
 * Stores fixed-width rows contiguously in one array. It holds one level of the breadth-first
 * search.
 */
export class RowQueue {
  count = 0;
  private readonly width: number;
  private numbers: Int32Array;

  constructor(width: number) {
    this.width = width;
    this.numbers = new Int32Array(width * initialRowCapacity);
  }

  push(row: Int32Array): void {
    const start = this.count * this.width;
    if (start === this.numbers.length) {
      const larger = new Int32Array(this.numbers.length * 2);
      larger.set(this.numbers);
      this.numbers = larger;
    }
    this.numbers.set(row, start);
    this.count += 1;
  }

  /** Returns a view of the row, which is valid until the next `push` or `clear`. */
  at(index: number): Int32Array {
    return this.numbers.subarray(index * this.width, (index + 1) * this.width);
  }

  clear(): void {
    this.count = 0;
  }
}
