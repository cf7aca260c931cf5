// biome-ignore-all lint/suspicious/noExplicitAny: only `any` matches the classes of every copy.

import type * as fc from "fast-check";

/**
 * A fast-check arbitrary. It is interchangeable with the `fc.Arbitrary` of your project, even if
 * Quorate has another copy of fast-check, whose classes TypeScript would treat as different.
 */
export interface Arbitrary<Value> {
  generate(random: any, biasFactor: number | undefined): fc.Value<Value>;
  canShrinkWithoutContext(value: unknown): value is Value;
  shrink(value: Value, context: unknown): any;
  filter<Kept extends Value>(refinement: (value: Value) => value is Kept): Arbitrary<Kept>;
  filter(predicate: (value: Value) => boolean): Arbitrary<Value>;
  map<Next>(mapper: (value: Value) => Next, unmapper?: (next: unknown) => Value): Arbitrary<Next>;
  chain<Next>(chainer: (value: Value) => Arbitrary<Next>): Arbitrary<Next>;
}
