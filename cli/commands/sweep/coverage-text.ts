import { countOf, countText } from "../../../properties/number-text.ts";
import { printable } from "../../terminal/printable.ts";
import { fields } from "../../terminal/terminal.ts";
import type { Coverage } from "./coverage.ts";

/** What runs came to, in a few lines; `runs`: how many there were. */
export function coverageText(coverage: Coverage, runs: number, width: number): string {
  const { features, moves, groups, marks, plateau, marksNeverLeft, sometimes } = coverage;
  const sorts = `${countOf(moves, "move")} of roles, ${countText(groups)} of groups, ${countOf(marks, "coverage point")} under faults`;
  const lines: readonly (readonly [string, string])[] = [
    ["reached", `${countOf(features, "feature")}: ${sorts}`],
    ["plateau", `nothing new in the last ${countText(plateau)} of ${countOf(runs, "run")}`],
    ...(marksNeverLeft.length === 0 ? [] : [["never", marksNeverLeft.join(", ")] as const]),
    ...sometimes.map(
      ({ scenario, case: inCase, property, met, runs: of }) =>
        [
          "sometimes",
          printable(
            `${scenario} (${inCase}): ${property} in ${countText(met)} of ${countOf(of, "run")}`,
          ),
        ] as const,
    ),
  ];
  return `\n${fields(lines, width)}`;
}
