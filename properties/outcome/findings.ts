/** The observations from which the entries and the label of an outcome are built. */

import type { FailureCause } from "../../sim/client/request-classes.ts";
import type { OutcomeEntry, OutcomeTone, Topic } from "../results/outcome-result.ts";
import type { MeasuredCase } from "../results/run-result.ts";

/** Something that went wrong. The text starts in lower case. */
export interface Problem {
  readonly tone: Extract<OutcomeTone, "bad" | "degraded">;
  readonly text: string;
  readonly aspect: Topic;
  /** The text without its numbers, under which a study counts it. Defaults to that of the aspect. */
  readonly name?: string;
  /** The mechanism or setting behind it, if that is known. */
  readonly cause?: string;
  /** The number of anomalies that the text states. */
  readonly count?: number;
  /** Set if the text is the share of requests that ended in this way. */
  readonly failure?: FailureCause;
}

const createProblem =
  (tone: Problem["tone"]) =>
  (text: string, aspect: Topic = "other", cause?: string): Problem => ({
    tone,
    text,
    aspect,
    ...(cause !== undefined && { cause }),
  });

export const [bad, degraded] = [createProblem("bad"), createProblem("degraded")];

export const formatProblem = ({ text, cause }: Pick<Problem, "text" | "cause">): string =>
  cause === undefined ? text : `${text} (${cause})`;

/** Returns the text without its count, share or length, such as "writes lost". */
export const nameProblem = ({ text }: Problem): string =>
  text.replace(/^(at least )?[<\d][\d,.]*(\s%)?\s(of\s)?| by (up to|at least) .*/, "");

/** True if the text has this figure, and not merely a longer number that contains its digits. */
export const hasFigure = (text: string, figure: string): boolean =>
  new RegExp(`(?<![\\w.,])${toPlain(figure).replaceAll(/[^\w ]/g, "\\$&")}(?![.,]?\\d)`).test(
    toPlain(text),
  );

const toPlain = (text: string): string => text.replaceAll("\u00a0", " ");

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Leaves an acronym such as "GSI" unchanged. */
export const lowerFirst = (text: string): string =>
  text.replace(/^[A-Z](?![A-Z\d])/, (letter) => letter.toLowerCase());

/** Returns 0 for an absent metric, so it can show a problem but not the absence of one. */
export const readMetric = (result: Pick<MeasuredCase, "measures">, name: string): number =>
  result.measures[name]?.value ?? 0;

export const hasPassed = ({ properties }: MeasuredCase, check: string): boolean =>
  properties.some(({ name, verdict }) => name === check && verdict === "holds");

/** Builds an entry whose text is the first problem. Returns undefined if there is none. */
export function summarizeProblems(
  problems: readonly Problem[],
  othersPrefix = problems[0]?.cause === undefined ? "" : "also ",
): OutcomeEntry | undefined {
  const [text, ...others] = new Set(problems.map((problem) => problem.text));
  if (text === undefined) return undefined;
  const details = [
    problems[0]!.cause ?? [],
    others.length > 0 ? `${othersPrefix}${others.join(", ")}` : [],
  ].flat();
  return {
    tone: problems.some(({ tone }) => tone === "bad") ? "bad" : "degraded",
    text: capitalize(text),
    ...(details.length > 0 && { detail: details.join("; ") }),
  };
}
