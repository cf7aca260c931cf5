import { getCaseLabel } from "../../../properties/lead.ts";
import { valueText } from "../../../properties/number-text.ts";
import type { RunResult } from "../../../properties/result.ts";
import { findNearestName } from "../../../sim/parts/nearest.ts";

/**
 * Formats the metrics requested with `--figures`. With several cases, each case that has the metric
 * gets its own line.
 */
export function formatRequestedMetrics(
  result: Pick<RunResult, "cases" | "lead">,
  names: readonly string[] = [],
): readonly (readonly [name: string, value: string])[] {
  const { cases } = result;
  return names.flatMap((name) => {
    const matchingCases = cases.filter(({ measures }) => Object.hasOwn(measures, name));
    if (matchingCases.length === 0) {
      const known = cases.flatMap(({ measures }) => Object.keys(measures));
      const near = findNearestName(name, known);
      return [
        [name, `not measured in this run${near === undefined ? "" : `; did you mean ${near}?`}`],
      ];
    }
    return matchingCases.map((each, index): readonly [string, string] => [
      index === 0 ? name : "",
      `${valueText(name, each.measures[name]!)}${cases.length === 1 ? "" : ` (${getCaseLabel(result, each)})`}`,
    ]);
  });
}
