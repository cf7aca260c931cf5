/** The random choices that generated scenario files are made of. */

import * as fc from "fast-check";

export interface Draw {
  pick<Value>(values: readonly Value[]): Value;
  /** Returns between `min` and `max` distinct values. */
  pickSome<Value>(values: readonly Value[], min: number, max: number): Value[];
  integer(min: number, max: number): number;
  chance(probability: number): boolean;
}

export function createDraw(generate: fc.GeneratorValue): Draw {
  const integer = (min: number, max: number) => generate(fc.integer, { min, max });
  return {
    integer,
    pick: (values) => values[integer(0, values.length - 1)]!,
    pickSome(values, min, max) {
      const rest = [...values];
      const length = Math.min(integer(min, max), rest.length);
      return Array.from({ length }, () => rest.splice(integer(0, rest.length - 1), 1)[0]!);
    },
    chance: (probability) => integer(0, 999) < probability * 1_000,
  };
}
