/** Groups the databases of a comparison by what they gave up during a network partition. */

import { isAvailableOnAllSides, isConsistent } from "../../properties/outcome/cap.ts";
import type { Scorecard, ScorecardRow } from "../../properties/outcome/scorecard.ts";
import type { ComparedSystem } from "../../properties/results/comparison.ts";
import type { StudyPoint } from "../../properties/results/study-result.ts";

/** Undefined means that the run did not decide the property. */
const groups: readonly (readonly [
  name: string,
  isAvailable: boolean | undefined,
  isConsistent: boolean | undefined,
])[] = [
  ["Gave up availability (CP)", false, true],
  ["Gave up consistency (AP)", true, false],
  ["Gave up both", false, false],
  ["Gave up nothing in this run", true, true],
  ["Gave up availability; consistency unknown", false, undefined],
  ["Gave up consistency; availability unknown", undefined, false],
  ["Stayed available; consistency unknown", true, undefined],
  ["Stayed consistent; availability unknown", undefined, true],
  ["Availability and consistency unknown", undefined, undefined],
];

const absentGroup = "No result";

export const wasPartitioned = (system: ComparedSystem): boolean =>
  !system.notComparable && Boolean(system.result!.facts.sides?.length);

function findGroup(system: ComparedSystem): string {
  const { facts } = system.result!;
  return groups.find(
    ([, availability, consistency]) =>
      availability === isAvailableOnAllSides(facts) && consistency === isConsistent(facts),
  )![0];
}

/**
 * @param scorecard has one row for each system, and gets no groups if none was partitioned
 * @param getName replaces the names of the rows
 */
export function groupByCap(
  scorecard: Scorecard,
  systems: readonly ComparedSystem[],
  getName?: (system: ComparedSystem) => string,
): Scorecard {
  const isGrouped = systems.some(wasPartitioned);
  if (!isGrouped && !getName) return scorecard;
  // The group's heading replaces the label in a row's name.
  const rows = scorecard.rows.map((row, index) => ({
    ...row,
    name: getName?.(systems[index]!) ?? systems[index]!.name,
  }));
  if (!isGrouped) return { ...scorecard, rows };
  const order = groups.map(([name]) => name);
  return { ...scorecard, rows: groupRows(rows, (index) => findGroup(systems[index]!), order) };
}

const groupsByLabel = new Map(
  ["CP", "AP", "neither"].map((label, index) => [label, groups[index]![0]]),
);

/**
 * Groups the databases by the label that they had on every seed.
 *
 * @param scorecard has one row for each point, and is returned unchanged if no run had a label
 */
export function groupSeedsByCap(scorecard: Scorecard, points: readonly StudyPoint[]): Scorecard {
  if (!points.some(({ capLabels }) => capLabels)) return scorecard;
  const names = points.map(({ capLabels = {}, runs }) =>
    groupsByLabel.get(Object.keys(capLabels).find((label) => capLabels[label] === runs) ?? ""),
  );
  // A row of the last group keeps the labels in its name.
  const rows = scorecard.rows.map((row, index) =>
    names[index] ? { ...row, name: points[index]!.case } : row,
  );
  const getGroup = (index: number) =>
    names[index] ?? "Not the same trade-off on every seed, or none";
  return { ...scorecard, rows: groupRows(rows, getGroup, [...groupsByLabel.values()]) };
}

/** Sorts rows into groups. Those in `order` come first, and rows without results come last. */
export function groupRows(
  rows: readonly ScorecardRow[],
  getGroup: (index: number) => string,
  order: readonly string[] = [],
): readonly ScorecardRow[] {
  const names = rows.map(({ absence }, index) => (absence ? undefined : getGroup(index)));
  return [...new Set([...order, ...names.filter(Boolean), undefined])].flatMap((name) =>
    rows
      .filter((_, index) => names[index] === name)
      .map((row, index) => (index === 0 ? { ...row, group: { name: name ?? absentGroup } } : row)),
  );
}
