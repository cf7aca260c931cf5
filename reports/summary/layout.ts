/** The layout of every result, which the terminal and the pages both render. */

import type { CaseAnswer } from "../../properties/outcome/case-answers.ts";
import type { Scorecard } from "../../properties/outcome/scorecard.ts";
import type { Verdict } from "../../properties/results/verdict.ts";

const lineLabels = ["searched", "setup", "cause", "note"] as const;

export type LabeledLine = readonly [label: (typeof lineLabels)[number], text: string];

export const listSetupLine = (text: string | undefined): readonly LabeledLine[] =>
  text ? [["setup", text]] : [];

export const toNote = (text: string): LabeledLine => ["note", text];

/** Orders the lines by label, and omits those that repeat. */
export const sortLines = (lines: readonly LabeledLine[]): readonly LabeledLine[] =>
  lineLabels.flatMap((label) => {
    const texts = new Set(lines.filter(([each]) => each === label).map(([, text]) => text));
    return [...texts].map((text): LabeledLine => [label, text]);
  });

/** A symbol for each verdict, so that color is never the only indicator. */
export const verdictSymbols: Readonly<Record<Verdict, string>> = {
  holds: "✔",
  unknown: "?",
  broken: "✖",
};

export type Field = readonly [name: string, value: string];

/** Makes one field of each text, with the name next to the first one only. */
export const labelFirst = (name: string, texts: readonly string[]): readonly Field[] =>
  texts.map((text, index) => [index === 0 ? name : "", text]);

export interface ExpectationRow {
  /** The case or database, if there are several. */
  readonly group: string | undefined;
  readonly expectation: string;
  readonly limit?: string | undefined;
  readonly measured?: string | undefined;
  readonly result: string;
  readonly verdict: Verdict;
  /** The row is that of a check that the user did not write. */
  readonly isGuarantee?: boolean;
}

/** A check that did not end as expected. */
export interface FailedCheck {
  readonly verdict: Exclude<Verdict, "holds">;
  readonly heading: string;
  readonly texts: readonly string[];
}

export type ResultTable =
  | Scorecard
  | readonly Field[]
  | { readonly expectations: readonly ExpectationRow[] }
  | { readonly failedChecks: readonly FailedCheck[] };

/** @template Block a block that is already rendered, such as a bill */
export interface ResultLayout<Block = never> {
  /** A command can print the title and the question before it runs, and the other parts later. */
  readonly title?: string | undefined;
  readonly question?: string | undefined;
  /** The only paragraph. An explanation belongs in a note. */
  readonly answer?: string | undefined;
  /** One row for each distinct answer of several cases. */
  readonly caseAnswers?: readonly CaseAnswer[] | undefined;
  readonly tables?: readonly (ResultTable | Block)[];
  readonly lines?: readonly LabeledLine[];
  /** The first closing lines, such as the tally of checks. They wrap. */
  readonly hints?: readonly string[];
  /** Rendered lines that scripts may read, such as `verdict:`. They never wrap in a pipe. */
  readonly closing?: string | undefined;
}
