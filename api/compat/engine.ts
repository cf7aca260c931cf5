/** Released functions of the engine that it no longer uses. */

import type { Measures } from "../../properties/results/measure.ts";
import { isValidForPrefix } from "../../scenarios/engine/overrides/shorten-scenario.ts";
import { measureCase } from "../../scenarios/engine/runner/evaluate/run-metrics.ts";
import type { Expectation } from "../../scenarios/engine/scenario.ts";
import {
  removeChunks,
  removeEachChunk,
  runSearch,
} from "../../scenarios/engine/shrinking/ddmin.ts";
/** @deprecated Use `isValidForPrefix`. */
export const holdsAtAnyLength = ({ property, expected }: Expectation): boolean =>
  expected === "holds" && isValidForPrefix(property);

/** @deprecated Use `measureCase`. */
export const numbersOf = (...run: Parameters<typeof measureCase>): Measures =>
  measureCase(...run).measures;

/** @deprecated Use `removeChunks`. This repeats it until no single element can be removed. */
export function ddmin<T>(
  items: readonly T[],
  isAcceptable: (candidate: readonly T[]) => boolean,
): readonly T[] {
  let remaining = removeChunks(items, isAcceptable);
  for (let before = items.length; remaining.length < before; ) {
    before = remaining.length;
    remaining = runSearch(removeEachChunk(remaining, 1), isAcceptable);
  }
  return remaining;
}
