import type { ComparedSystem } from "../results/comparison-result.ts";
import { type Verdict, worstVerdict } from "../results/verdict.ts";

/** Returns the worst verdict of the columns' runs. */
export const decideComparison = (systems: readonly ComparedSystem[]): Verdict =>
  worstVerdict(
    systems.flatMap(({ broken, undecided, expectations = [] }): Verdict[] => [
      broken.length > 0 ? "broken" : "holds",
      undecided ? "unknown" : "holds",
      ...expectations.map(({ verdict }) => verdict),
    ]),
  );

/** A comparison in which no database ran has checked nothing. */
export function decideWholeComparison(systems: readonly ComparedSystem[]): Verdict {
  const hasRun = systems.some(({ notComparable }) => notComparable === undefined);
  return worstVerdict([decideComparison(systems), hasRun ? "holds" : "unknown"]);
}
