/** The combined coverage of a sweep's runs, as the terminal and the page state it. */

import { countOf, countText } from "../../sim/parts/text/number-text.ts";
import type { Field } from "../summary/layout.ts";

export interface Coverage {
  /** The number of distinct coverage features across all runs. */
  readonly features: number;
  /** The number of distinct state transitions that roles made. */
  readonly moves: number;
  /** The number of distinct replication group states that were reached. */
  readonly groups: number;
  /** The number of distinct pairs of a coverage mark and the active fault. */
  readonly marks: number;
  /** The number of runs at the end of the sweep that added no new coverage. */
  readonly plateau: number;
  /** Coverage marks that no run reached, in modules that the runs did exercise. */
  readonly marksNeverLeft: readonly string[];
  /** The results of the `sometimes` properties, which must be satisfied in at least one run. */
  readonly sometimes: readonly SometimesCount[];
}

interface SometimesCount {
  readonly scenario: string;
  readonly case: string;
  readonly property: string;
  readonly runs: number;
  /** The number of runs that satisfied the property, out of `runs`. */
  readonly met: number;
}

export function describeCoverage(coverage: Coverage, runs: number): readonly Field[] {
  const { features, moves, groups, marks, plateau, marksNeverLeft, sometimes } = coverage;
  const breakdown = `${countOf(moves, "role transition")}, ${countOf(groups, "group state")}, ${countOf(marks, "coverage point")} under faults`;
  const growth =
    plateau === 0
      ? "the last run still added new coverage"
      : `no new coverage in the last ${countText(plateau)} of ${countOf(runs, "run")}`;
  const goals = sometimes.map(
    (it) =>
      `${it.scenario} (${it.case}): ${it.property} in ${countText(it.met)} of ${countOf(it.runs, "run")}`,
  );
  return [
    ["reached", `${countOf(features, "feature")}: ${breakdown}`],
    ["plateau", growth],
    ...(marksNeverLeft.length === 0 ? [] : [["not reached", marksNeverLeft.join(", ")] as const]),
    ...goals.map((text) => ["sometimes", text] as const),
  ];
}
