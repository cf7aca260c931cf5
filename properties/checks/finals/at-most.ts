import { counted } from "../../../sim/parts/text/counted.ts";
import { nameText } from "../../../sim/parts/text/number-text.ts";
import { defineFinalCheck, type FinalCheck } from "../../contracts/property.ts";

/**
 * Checks that a coverage mark (a named event that the simulated code reports) is emitted at most
 * `times` times in a run, to detect unnecessary work.
 */
export const atMost = (mark: string, times: number, statement: string): FinalCheck =>
  defineFinalCheck({
    isNumeric: true,
    name: `at most ${times} ${mark}`,
    label: `${nameText(mark)} at most ${counted(times, "time")}`,
    aspect: "other",
    violation: `too many "${nameText(mark)}" events`,
    statement,
    source: "counted from the run's coverage marks",

    check(_world, marks) {
      const count = marks.get(mark) ?? 0;
      return {
        verdict: count <= times ? "holds" : "broken",
        // `checked` counts the marks of every name. Otherwise, a run that never emits this mark would
        // appear to have checked nothing.
        checked: [...marks.values()].reduce((sum, marked) => sum + marked, 0),
        reason: `"${mark}" happened ${counted(count, "time")}, expected at most ${times}`,
      };
    },
  });
