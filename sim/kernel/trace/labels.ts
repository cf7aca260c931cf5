/** The largest label ID that fits in a trace record. All names beyond the limit share it. */
const overflowId = 65_534;

/**
 * Assigns IDs to names in order of first use, so that a trace record can store a name in 16 bits.
 */
export class Labels {
  readonly names: string[] = [];
  private readonly numbers = new Map<string, number>();

  /** Returns the name's ID, assigning one on first use. */
  of(name: string): number {
    const existing = this.numbers.get(name);
    return existing === undefined ? this.add(name) : existing;
  }

  /** Assigns a new ID, even if the name already has one. */
  add(name: string): number {
    if (this.names.length >= overflowId) {
      this.names[overflowId] = "(other)";
      return overflowId;
    }
    this.numbers.set(name, this.names.length);
    return this.names.push(name) - 1;
  }
}
