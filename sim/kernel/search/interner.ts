import { canonicalText } from "../trace/canonical-text.ts";

/** Assigns integer IDs to plain data. Equal values get the same ID, regardless of key order. */
export class Interner<Value> {
  private readonly values: Value[] = [];
  private readonly numbers = new Map<string, number>();

  /**
   * Returns the ID of `value`. Values in different namespaces never share an ID. The value is
   * retained and must not be modified afterward.
   */
  numberOf(value: Value, namespace = 0): number {
    const text = `${namespace}${canonicalText(value)}`;
    const existing = this.numbers.get(text);
    if (existing !== undefined) return existing;
    this.numbers.set(text, this.values.length);
    return this.values.push(value) - 1;
  }

  valueOf(number: number): Value {
    return this.values[number]!;
  }

  get count(): number {
    return this.values.length;
  }
}
