import { counted } from "../../sim/parts/counted.ts";
import type { FinalProperty } from "../property.ts";

/**
 * Checks that a coverage mark is emitted at most `times` times in a run, to detect unnecessary
 * work.
 */
export const atMost = (mark: string, times: number, statement: string): FinalProperty => ({
  kind: "final",
  isNumeric: true,
  name: `at most ${times} ${mark}`,
  statement,
  source: "counted from the run's coverage marks",

  judge(_world, marks) {
    const count = marks.get(mark) ?? 0;
    return {
      verdict: count <= times ? "holds" : "broken",
      // All emitted marks count as checked, so that the absence of this mark is not an empty
      // result.
      checked: [...marks.values()].reduce((sum, marked) => sum + marked, 0),
      reason: `"${mark}" happened ${counted(count, "time")}, expected at most ${times}`,
    };
  },
});
