/**
 * What is known of a sweep's runs, each with what it was the first to reach in the order of the plan.
 * Lines may come in any order; what an earlier run has reached is dropped at once, so that many thousand
 * runs do not keep the same names.
 */

import { type Unit, unitName } from "./plan.ts";
import type { SeedLine } from "./seed-line.ts";

export interface KnownRuns {
  /** Takes a line down, and gives it as it is kept. */
  take(line: SeedLine): SeedLine;
  /** The run at this place of the plan; what it reached first is certain once all before are known. */
  at(place: number): SeedLine | undefined;
}

export function knownRuns(units: readonly Unit[], before: readonly SeedLine[]): KnownRuns {
  const places = new Map(units.map((unit, place) => [unitName(unit), place]));
  const lines = new Map<number, SeedLine>();
  const first = new Map<string, number>();
  const withNew = (line: SeedLine, place: number): SeedLine => {
    if (line.reached === undefined) return line;
    const isNew = (feature: string) => place <= (first.get(feature) ?? Number.POSITIVE_INFINITY);
    return { ...line, reached: line.reached.filter(isNew) };
  };
  const take = (line: SeedLine): SeedLine => {
    const place = places.get(unitName(line))!;
    const kept = withNew(line, place);
    for (const feature of kept.reached ?? []) first.set(feature, place);
    lines.set(place, kept);
    return kept;
  };
  for (const line of before) take(line);
  return {
    take,
    at(place) {
      const line = lines.get(place);
      return line && withNew(line, place);
    },
  };
}

/** Lines in the order of their plan, each with what none before it has reached. */
export function onlyNew(lines: readonly SeedLine[]): readonly SeedLine[] {
  const known = knownRuns(lines, lines);
  return lines.map((_, place) => known.at(place)!);
}
