/** The observations from which the entries and the label of an outcome are built. */

import type { CaseResult } from "../result.ts";
import type { OutcomeEntry, OutcomeTone } from "./outcome-types.ts";

/** The parts of a case's result that determine its outcome. */
export type MeasuredCase = Pick<
  CaseResult,
  "verdict" | "properties" | "measures" | "evidence" | "staleness"
>;

/** Something that went wrong. The text starts in lower case. */
export interface Harm {
  readonly tone: Extract<OutcomeTone, "bad" | "degraded">;
  readonly text: string;
}

export const bad = (text: string): Harm => ({ tone: "bad", text });
export const degraded = (text: string): Harm => ({ tone: "degraded", text });

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Returns 0 for an absent metric, so it can show harm but not the absence of harm. */
export const readMetric = ({ measures }: Pick<MeasuredCase, "measures">, name: string): number =>
  measures[name]?.value ?? 0;

export const hasPassed = ({ properties }: MeasuredCase, check: string): boolean =>
  properties.some(({ name, verdict }) => name === check && verdict === "holds");

/** Builds an entry whose text is the first harm. Returns undefined if there is none. */
export function summarizeHarms(harms: readonly Harm[]): OutcomeEntry | undefined {
  const [text, ...others] = new Set(harms.map((harm) => harm.text));
  if (text === undefined) return undefined;
  return {
    tone: harms.some(({ tone }) => tone === "bad") ? "bad" : "degraded",
    text: capitalize(text),
    ...(others.length > 0 && { detail: others.join(", ") }),
  };
}
