/**
 * A bit set of small integers that mostly fills from the bottom. Only the window from the first
 * non-full word to the last used word distinguishes two sets, so only that window is copied.
 */
export class BitWindow {
  private readonly words: Int32Array;
  /** The index of the first word that is not full. */
  private low = 0;
  /** The index of the last nonzero word, or -1 if the set is empty. */
  private high = -1;

  constructor(size: number) {
    this.words = new Int32Array((size + 31) >>> 5);
  }

  has(index: number): boolean {
    return ((this.words[index >>> 5]! >>> (index & 31)) & 1) === 1;
  }

  add(index: number): void {
    const word = index >>> 5;
    this.words[word]! |= 1 << (index & 31);
    if (word > this.high) this.high = word;
    while (this.words[this.low] === fullWord) this.low += 1;
  }

  remove(index: number): void {
    const word = index >>> 5;
    this.words[word]! &= ~(1 << (index & 31));
    if (word < this.low) this.low = word;
    while (this.high >= 0 && this.words[this.high] === 0) this.high -= 1;
  }

  /**
   * An upper bound on the number of words that `copyInto` currently writes: the window, plus two
   * words for its bounds.
   */
  get span(): number {
    return Math.max(0, this.high - this.low + 1) + 2;
  }

  /**
   * Writes the window at offset `start` and returns the end offset. Equal sets produce equal
   * windows.
   */
  copyInto(record: Int32Array, start: number): number {
    record[start] = this.low;
    record[start + 1] = this.high;
    let end = start + 2;
    for (let word = this.low; word <= this.high; word += 1) {
      record[end] = this.words[word]!;
      end += 1;
    }
    return end;
  }
}

/** A 32-bit word with all bits set. */
const fullWord = -1;
