/** Counts the verdicts of each check over many seeds of one scenario. */

import type { Verdict } from "../../../properties/results/verdict.ts";
import type { CaseVerdicts } from "../../formats/seed-line.ts";

/** The counts for one property of one case over all seeds. */
export interface TallyRow {
  readonly case: string;
  readonly property: string;
  readonly expected: "holds" | "broken";
  /** The number of seeds with each verdict. */
  readonly holds: number;
  readonly broken: number;
  readonly unknown: number;
}

export class Tally {
  private readonly rowsById = new Map<string, TallyRow>();

  add({ cases }: { readonly cases: readonly CaseVerdicts[] }): void {
    for (const each of cases) countCase(this.rowsById, each);
  }

  /** Rows keep the order in which their cases and properties first appear. */
  rows(): readonly TallyRow[] {
    return [...this.rowsById.values()];
  }
}

function countCase(rows: Map<string, TallyRow>, { name, properties }: CaseVerdicts): void {
  for (const { name: property, expected, verdict } of properties) {
    // An invariant can be allowed to fail on some seeds, and still has to hold on the others.
    const id = JSON.stringify([name, property, expected]);
    const row = rows.get(id) ?? { case: name, property, expected, holds: 0, broken: 0, unknown: 0 };
    rows.set(id, { ...row, [verdict]: row[verdict] + 1 });
  }
}

/**
 * A check that is expected to hold must hold on every seed. A check that is expected to fail (in a
 * control run) must fail on at least one seed, because otherwise it proves nothing.
 */
export function rowVerdict({ expected, broken, unknown }: TallyRow): Verdict {
  if (expected === "broken") return broken > 0 ? "holds" : "unknown";
  if (broken > 0) return "broken";
  return unknown > 0 ? "unknown" : "holds";
}
