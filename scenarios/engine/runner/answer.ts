/** What a run answers to its scenario's question, with the figures that it measured. */

import {
  countOf,
  countText,
  measureText,
  plainText,
  shareText,
} from "../../../properties/number-text.ts";
import type { Measure } from "../../../properties/property.ts";
import type { CaseResult } from "../../../properties/result.ts";

/** The figures of a run, as a sentence has them. A case is named as in its scenario; absent: the first. */
export interface Figures {
  /** "1.49 s", "27.9 %", "$0.625"; what has another unit is the number alone; nothing is "none". */
  figure(name: string, caseName?: string): string;
  /** "1 write", "24 writes", "no writes". */
  counted(name: string, noun: string, caseName?: string): string;
}

/** One plain sentence that answers the question, and a second one that says why it is so. */
export type Answer = readonly [answer: string, cause: string];

/** Undefined where the scenario has none, or a case or figure of it is not in this run. */
export function answerOf(
  { answer }: { readonly answer?: (figures: Figures) => Answer },
  cases: readonly Pick<CaseResult, "name" | "system" | "measures">[],
): Answer | undefined {
  if (answer === undefined) return undefined;
  let isMissing = false;
  const measured = (name: string, caseName: string | undefined): Measure => {
    const from = caseName === undefined ? cases[0] : cases.find((each) => isNamed(each, caseName));
    const measure = from?.measures[name];
    isMissing ||= measure === undefined;
    return measure ?? { value: 0, unit: "count" };
  };
  const found = answer({
    // Files and terminals search for ordinary spaces.
    figure: (name, caseName) => figureText(measured(name, caseName)).replaceAll("\u00a0", " "),
    counted(name, noun, caseName) {
      const { value } = measured(name, caseName);
      return value === 0 ? `no ${noun}s` : countOf(value, noun);
    },
  });
  return isMissing ? undefined : found;
}

const isNamed = ({ name, system }: Pick<CaseResult, "name" | "system">, wanted: string): boolean =>
  name === wanted || name === `${system}, ${wanted}`;

const withUnit = /^(µs|ms|s|µ?\$)$/;

function figureText({ value, unit }: Measure): string {
  const isShare = unit.startsWith("share");
  if (value === 0 && (unit === "count" || isShare)) return "none";
  if (unit === "count") return countText(value);
  if (withUnit.test(unit)) return measureText({ value, unit });
  return isShare ? shareText(value) : plainText(value).replace(/\.0+$|(\.\d*?)0+$/, "$1");
}
