/** What the page of a property test shows. */

import type { RunRecording } from "./run-result.ts";
import type { FormatReplay, Study } from "./study-result.ts";
import type { ComparedValue, Verdict } from "./verdict.ts";

/** One of the user's expectations in one run, or another check that failed. */
export interface ExpectationSample {
  /** The label of the case. */
  readonly group: string;
  readonly subject: string;
  readonly verdict: Verdict;
  /** The expectation is that the check fails in some run. */
  readonly expectsFailure: boolean;
  readonly isGuaranteed: boolean;
  /** The user did not write the check, so only the run that it failed lists it. */
  readonly isBuiltIn: boolean;
  /** The texts of the run's own table of expectations. */
  readonly limit?: string | undefined;
  readonly measured?: string | undefined;
  /** In base units. */
  readonly compared?: ComparedValue | undefined;
}

/** One expectation over all runs. */
export interface ExpectationSummary
  extends Pick<
    ExpectationSample,
    "group" | "subject" | "expectsFailure" | "isGuaranteed" | "isBuiltIn"
  > {
  readonly counts: Readonly<Record<Verdict, number>>;
  /** The runs that have a value, from the largest margin to the smallest. */
  readonly runs: readonly ComparedRun[];
}

export interface ComparedRun extends Pick<ExpectationSample, "verdict" | "limit" | "measured"> {
  /** The number of the draw, or the position of the seed. */
  readonly id: number;
  readonly compared: ComparedValue;
  /** The distance from the nearest limit, which is negative beyond it. */
  readonly margin: number;
  /** The margin as a share of what the limit allows, so that different metrics can be ranked. */
  readonly relativeMargin: number;
}

export interface DrawnKey {
  /** For example, "faults.at", or "faults.0" for a whole entry of the only run. */
  readonly path: string;
  /** The number of runs that have the key. */
  readonly runs: number;
  readonly values: string;
  readonly isConstant: boolean;
}

/** The counterexample, or else the run that came closest to failing. */
export interface ShownRun {
  /** For example, "the worst draw". */
  readonly name: string;
  /** The call that repeats it. */
  readonly replay: string;
  readonly file?: string | undefined;
  /** Absent if the run is invalid or too large. */
  readonly recording?: RunRecording | undefined;
}

export interface PropertyReport {
  /** The question of the scenario, if its author wrote one. */
  readonly question: string | undefined;
  /** "draw", "seed" or "run". */
  readonly noun: string;
  readonly runs: number;
  readonly verdict: Verdict;
  /** The message of the test's error, without its replay lines. */
  readonly failure: string | undefined;
  readonly setup: string | undefined;
  readonly expectations: readonly ExpectationSummary[];
  readonly drawn: readonly DrawnKey[];
  readonly study: Study;
  readonly evidence: readonly (readonly [label: string, text: string])[];
  readonly notes: readonly string[];
  readonly shown: ShownRun | undefined;
  readonly formatReplay: FormatReplay;
}
