/** Builds the answer to a scenario's question from the metrics of a run. */

import {
  countOf,
  countText,
  measureText,
  plainText,
  shareText,
} from "../../../properties/number-text.ts";
import type { Measure } from "../../../properties/property.ts";
import type { CaseResult } from "../../../properties/result.ts";

/**
 * Formats a run's metrics for use in a sentence. `caseName` is the case's name in the scenario and
 * defaults to the first case.
 */
export interface Figures {
  /**
   * Examples: "1.49 s", "27.9 %", "$0.625". Other units print only the number. A zero count or
   * fraction prints as "none".
   */
  figure(name: string, caseName?: string): string;
  /** Examples: "1 write", "24 writes", "no writes". */
  counted(name: string, noun: string, caseName?: string): string;
  /** The number in the metric's own unit, or undefined if the run lacks the metric. */
  value(name: string, caseName?: string): number | undefined;
}

/** A plain sentence that answers the question, and a second sentence that explains why. */
export type ScenarioAnswer = readonly [answer: string, cause: string];

/**
 * Returns undefined if the scenario has no answer, or if the answer uses a case or metric that this
 * run lacks.
 */
export function buildAnswer(
  { answer }: { readonly answer?: (figures: Figures) => ScenarioAnswer },
  cases: readonly Pick<CaseResult, "name" | "system" | "measures">[],
): ScenarioAnswer | undefined {
  if (answer === undefined) return undefined;
  let isMissing = false;
  const findCase = (caseName: string | undefined) =>
    caseName === undefined ? cases[0] : cases.find((each) => isNamed(each, caseName));
  const findMetric = (name: string, caseName: string | undefined): Measure => {
    const measure = findCase(caseName)?.measures[name];
    isMissing ||= measure === undefined;
    return measure ?? { value: 0, unit: "count" };
  };
  const result = answer({
    // Use ordinary spaces, so that the text is searchable in files and terminals.
    figure: (name, caseName) =>
      formatAnswerMetric(findMetric(name, caseName)).replaceAll("\u00a0", " "),
    counted(name, noun, caseName) {
      const { value } = findMetric(name, caseName);
      return value === 0 ? `no ${noun}s` : countOf(value, noun);
    },
    value: (name, caseName) => findCase(caseName)?.measures[name]?.value,
  });
  return isMissing ? undefined : result;
}

export const isNamed = (
  { name, system }: Pick<CaseResult, "name" | "system">,
  wanted: string,
): boolean => name === wanted || name === `${system}, ${wanted}`;

const printedUnits = /^(µs|ms|s|µ?\$)$/;

function formatAnswerMetric({ value, unit }: Measure): string {
  const isShare = unit.startsWith("share");
  if (value === 0 && (unit === "count" || isShare)) return "none";
  if (unit === "count") return countText(value);
  if (printedUnits.test(unit)) return measureText({ value, unit });
  return isShare ? shareText(value) : plainText(value).replace(/\.0+$|(\.\d*?)0+$/, "$1");
}
