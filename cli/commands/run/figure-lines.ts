import { valueText } from "../../../properties/number-text.ts";
import type { RunResult } from "../../../properties/result.ts";
import { nearest } from "../../../sim/parts/nearest.ts";

/** The figures that were asked for, each with its name; of several cases, a line for each that has it. */
export function figureLines(
  { cases }: Pick<RunResult, "cases">,
  names: readonly string[] = [],
): readonly (readonly [name: string, value: string])[] {
  return names.flatMap((name) => {
    const having = cases.filter(({ measures }) => Object.hasOwn(measures, name));
    if (having.length === 0) {
      const known = cases.flatMap(({ measures }) => Object.keys(measures));
      const near = nearest(name, known);
      return [[name, `not in this run${near === undefined ? "" : `; did you mean ${near}?`}`]];
    }
    return having.map(({ name: of, measures }, index): readonly [string, string] => [
      index === 0 ? name : "",
      `${valueText(name, measures[name]!)}${cases.length === 1 ? "" : ` (${of})`}`,
    ]);
  });
}
