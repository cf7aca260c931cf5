/**
 * A set of short integer records, implemented as an open-addressing table of offsets into one
 * arena. It compares whole records, so hash collisions cannot cause false matches.
 */
export class RecordSet {
  /** Each record's offset plus one, or 0 for an empty slot. The length is a power of two. */
  private table = new Int32Array(64);
  /** Each record is stored as its hash, its length and its words. */
  private arena = new Int32Array(512);
  /** The number of arena words in use. */
  private used = 0;
  private count = 0;

  /** The memory used, in four-byte words. */
  get words(): number {
    return this.table.length + this.arena.length;
  }

  has(record: Int32Array, length: number, hash: number): boolean {
    return this.table[this.findSlot(record, length, hash)] !== 0;
  }

  /** Adds the first `length` words of `record`. Returns false if the set already contains it. */
  add(record: Int32Array, length: number, hash: number): boolean {
    const slot = this.findSlot(record, length, hash);
    if (this.table[slot] !== 0) return false;
    this.table[slot] = this.append(record, length, hash) + 1;
    this.count += 1;
    if (this.count * 2 > this.table.length) this.widenTable();
    return true;
  }

  /** Returns the record's slot, or the empty slot where it would be inserted. */
  private findSlot(record: Int32Array, length: number, hash: number): number {
    const mask = this.table.length - 1;
    let slot = hash & mask;
    for (let entry = this.table[slot]!; entry !== 0; entry = this.table[slot]!) {
      if (this.isAt(entry - 1, record, length, hash)) break;
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private isAt(offset: number, record: Int32Array, length: number, hash: number): boolean {
    const { arena } = this;
    if (arena[offset] !== hash || arena[offset + 1] !== length) return false;
    for (let word = 0; word < length; word += 1) {
      if (arena[offset + 2 + word] !== record[word]) return false;
    }
    return true;
  }

  private append(record: Int32Array, length: number, hash: number): number {
    const offset = this.used;
    this.used += length + 2;
    if (this.used > this.arena.length) {
      const wider = new Int32Array(Math.max(this.used, this.arena.length * 2));
      wider.set(this.arena);
      this.arena = wider;
    }
    this.arena[offset] = hash;
    this.arena[offset + 1] = length;
    for (let word = 0; word < length; word += 1) this.arena[offset + 2 + word] = record[word]!;
    return offset;
  }

  private widenTable(): void {
    const wider = new Int32Array(this.table.length * 2);
    const mask = wider.length - 1;
    for (let offset = 0; offset < this.used; offset += this.arena[offset + 1]! + 2) {
      let slot = this.arena[offset]! & mask;
      while (wider[slot] !== 0) slot = (slot + 1) & mask;
      wider[slot] = offset + 1;
    }
    this.table = wider;
  }
}
