import { valueText } from "../../../properties/number-text.ts";
import type { RunResult } from "../../../properties/result.ts";
import { findNearestName } from "../../../sim/parts/nearest.ts";

/**
 * Formats the metrics requested with `--figures`. With several cases, each case that has the metric
 * gets its own line.
 */
export function formatRequestedMetrics(
  { cases }: Pick<RunResult, "cases">,
  names: readonly string[] = [],
): readonly (readonly [name: string, value: string])[] {
  return names.flatMap((name) => {
    const matchingCases = cases.filter(({ measures }) => Object.hasOwn(measures, name));
    if (matchingCases.length === 0) {
      const known = cases.flatMap(({ measures }) => Object.keys(measures));
      const near = findNearestName(name, known);
      return [
        [name, `not measured in this run${near === undefined ? "" : `; did you mean ${near}?`}`],
      ];
    }
    return matchingCases.map(({ name: caseName, measures }, index): readonly [string, string] => [
      index === 0 ? name : "",
      `${valueText(name, measures[name]!)}${cases.length === 1 ? "" : ` (${caseName})`}`,
    ]);
  });
}
