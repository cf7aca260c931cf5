import type { TurningPoint } from "./result.ts";

/**
 * All members of a group emit a mark at nearly the same time, so marks closer than this (in µs)
 * count as one event.
 */
const mergeWindow = 100_000;

/** Converts coverage marks into the labeled events that charts show. */
export function findTurningPoints(
  marks: readonly { readonly name: string; readonly at: number }[],
  labels: Readonly<Record<string, string>> = {},
): readonly TurningPoint[] {
  const last = new Map<string, number>();
  return marks.flatMap(({ name, at }) => {
    const text = labels[name];
    if (text === undefined) return [];
    const before = last.get(name) ?? Number.NEGATIVE_INFINITY;
    last.set(name, at);
    return at - before < mergeWindow ? [] : [{ at, text }];
  });
}
