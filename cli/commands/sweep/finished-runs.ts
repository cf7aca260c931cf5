/**
 * The finished runs of a sweep, each with the coverage features that it was the first to reach in
 * plan order. Results may arrive in any order. Features that an earlier run reached are dropped
 * immediately, so that thousands of runs do not store the same names.
 */

import { compactLine, type SeedLine } from "../../formats/seed-line.ts";
import { isBefore, type SweepUnit, type UnitList, unitName } from "../../formats/sweep-plan.ts";

export interface FinishedRuns {
  /** Records a result and returns it with the already reached features removed. */
  record(line: SeedLine): SeedLine;
  /**
   * Returns the run at this index in the plan. Its list of new features is final once all earlier
   * runs have finished.
   */
  at(index: number): SeedLine | undefined;
}

export function trackFinishedRuns(units: UnitList, earlierRuns: readonly SeedLine[]): FinishedRuns {
  const lines = new Map<string, SeedLine>();
  const firstReachedBy = new Map<string, SweepUnit>();
  const keepOnlyNewFeatures = (line: SeedLine): SeedLine => {
    const isNew = (feature: string) => !isBefore(firstReachedBy.get(feature) ?? line, line);
    if (line.reached === undefined || line.reached.every(isNew)) return line;
    return compactLine({ ...line, reached: line.reached.filter(isNew) });
  };
  const take = (line: SeedLine): SeedLine => {
    const reducedLine = keepOnlyNewFeatures(line);
    for (const feature of reducedLine.reached ?? []) firstReachedBy.set(feature, reducedLine);
    lines.set(unitName(line), reducedLine);
    return reducedLine;
  };
  for (const line of earlierRuns) take(line);
  return {
    record: take,
    at(index) {
      const unit = units.at(index);
      const line = unit && lines.get(unitName(unit));
      return line && keepOnlyNewFeatures(line);
    },
  };
}

/** Given lines in plan order, keeps only the features that no earlier line reached. */
export function keepNewFeatures(lines: readonly SeedLine[]): readonly SeedLine[] {
  const known = trackFinishedRuns(lines, lines);
  return lines.map((_, index) => known.at(index)!);
}
