import type { TurningPoint } from "./run-result.ts";

/**
 * All members of a group emit a mark at nearly the same time, so marks closer than this (in µs)
 * count as one event.
 */
const mergeWindow = 100_000;

/**
 * Converts coverage marks (named points in the code that the run reached) into the labeled events
 * that charts show. Marks without a label are ignored.
 */
export function findTurningPoints(
  marks: readonly { readonly name: string; readonly at: number }[],
  labels: Readonly<Record<string, string>> = {},
): readonly TurningPoint[] {
  const lastTimes = new Map<string, number>();
  return marks.flatMap(({ name, at }) => {
    const text = labels[name];
    if (text === undefined) return [];
    const previousTime = lastTimes.get(name) ?? Number.NEGATIVE_INFINITY;
    lastTimes.set(name, at);
    return at - previousTime < mergeWindow ? [] : [{ at, text, mark: name }];
  });
}
