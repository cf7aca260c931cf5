/**
 * Where a sweep ends before its plan does: behind the first failure, or when so many runs in a row have
 * reached nothing new. It follows from the runs in their order, however fast its workers are.
 */

import type { KnownRuns } from "./known-runs.ts";
import type { SeedLine } from "./seed-line.ts";

export interface Ends {
  /** Behind the first failure. */
  readonly onFailure: boolean;
  /** After so many runs without anything new; undefined: never. */
  readonly plateau: number | undefined;
}

export const fails = ({ verdict, crash }: SeedLine): boolean =>
  verdict === "broken" || crash !== undefined;

/** Gives the place of the last run that counts, once it is known; may be asked again and again. */
export function endingOf(known: KnownRuns, { onFailure, plateau }: Ends): () => number | undefined {
  // All runs before this place are known, and the sweep ends with none of them.
  let place = 0;
  let inVain = 0;
  return () => {
    for (;;) {
      const line = known.at(place);
      if (line === undefined) return undefined;
      const isVain = (line.reached ?? []).length === 0;
      const isLast = (onFailure && fails(line)) || (isVain && inVain + 1 === plateau);
      if (isLast) return place;
      inVain = isVain ? inVain + 1 : 0;
      place += 1;
    }
  };
}
