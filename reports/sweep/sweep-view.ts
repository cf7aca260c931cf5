/** What a page of a sweep is drawn from, as plain data. */

import type { SearchEvidence } from "../../properties/evidence.ts";
import type { Verdict } from "../../properties/property.ts";

export type SeedResult = Verdict | "crash";

export interface SweepView {
  /** "quorate 0.1.0". */
  readonly version: string;
  /** The line that judges the same runs again. */
  readonly command: string;
  readonly seeds: { readonly first: number; readonly last: number };
  readonly verdict: Verdict;
  readonly runs: number;
  readonly planned: number;
  /** "fewer than 0.3 %": of all seeds, those that fail a check, with 95 % confidence. */
  readonly share: string;
  readonly scenarios: readonly SweptScenario[];
  readonly failures: readonly FailureKind[];
  /** Checks that control runs were to break, and broke on no seed. */
  readonly idle: readonly FailedCheck[];
  readonly evidence?: SearchEvidence;
  /** Absent: it was not measured. */
  readonly coverage?: CoverageView;
}

export interface SweptScenario {
  readonly name: string;
  /** The line that runs a seed of it again: what stands before the seed, and behind it. */
  readonly replay: readonly [before: string, after: string];
  /** In the order of their seeds. */
  readonly runs: readonly SeedRun[];
}

export interface SeedRun {
  readonly seed: number;
  readonly result: SeedResult;
  /** Places in the sweep's list of failures. */
  readonly failures: readonly number[];
  /** Address of its report, where one is stored. */
  readonly page?: string;
}

/** A check of a scenario's case; of a crash its error, in no case. */
export interface FailedCheck {
  readonly scenario: string;
  readonly case: string;
  readonly property: string;
}

/** Failures that are likely to have one cause. */
export interface FailureKind extends FailedCheck {
  readonly result: Exclude<SeedResult, "holds">;
  readonly runs: number;
  readonly smallestSeed: number;
  /** The run in which it went wrong soonest. */
  readonly soonest: {
    readonly seed: number;
    /** Virtual time, µs. */
    readonly at: number;
    readonly reason: string;
    readonly replay: string;
  };
  readonly shrunk?: ShrunkView;
}

/** The least that it takes to fail. */
export interface ShrunkView {
  /** Address of the file, and the line that runs it. */
  readonly file: string;
  readonly replay: string;
  readonly operations: readonly string[];
  readonly faults: readonly string[];
}

export interface CoverageView {
  /** Different features after each run, in the order of the sweep. */
  readonly growth: readonly number[];
  readonly moves: number;
  readonly groups: number;
  readonly marks: number;
  /** So many runs, the last ones, reached nothing new. */
  readonly plateau: number;
  readonly marksNeverLeft: readonly string[];
  readonly sometimes: readonly (FailedCheck & { readonly runs: number; readonly met: number })[];
}
