/** The input of the sweep page. A sweep runs one or more scenarios on a range of seeds. */

import type { SearchEvidence } from "../../properties/outcome/evidence.ts";
import type { Verdict } from "../../properties/results/verdict.ts";
import type { StudyView } from "../study/study-page.ts";
import type { LabeledLine } from "../summary/layout.ts";
import type { Coverage } from "./coverage-summary.ts";

export type SeedResult = Verdict | "crash";

export interface SweepView {
  /** The name and version of the program that wrote the results. */
  readonly version: string;
  readonly command: string;
  /** The question of the only scenario. */
  readonly question?: string | undefined;
  readonly seeds: { readonly first: number; readonly last: number };
  readonly verdict: Verdict;
  /** The text of the verdict. */
  readonly sentence: string;
  /** States the first of `failures`, if a search without metrics did not pass. */
  readonly answer?: string;
  readonly stoppedAtFailure?: true;
  /** A signal ended the search early. */
  readonly isInterrupted?: true;
  /** The page is written without the sweep's other files. */
  readonly isAlone?: true;
  /** The number of completed runs, out of `planned`. */
  readonly runs: number;
  readonly planned: number;
  /** The 95% confidence bound on the share of failing seeds, such as "fewer than 0.3 %". */
  readonly share?: string;
  readonly scenarios: readonly SweptScenario[];
  /** The names of the scenarios, if `scenarios` has several variants of each. */
  readonly variedScenarios?: readonly string[];
  readonly failures: readonly FailureKind[];
  /** Checks that were expected to fail in a control run but passed on every seed. */
  readonly idle: readonly FailedCheck[];
  /** Missing if the results have no metrics. */
  readonly study?: StudyView;
  readonly evidence?: SearchEvidence;
  /** What was searched, and what a passing verdict does not cover. */
  readonly lines?: readonly LabeledLine[];
  /** Missing if coverage was not measured. */
  readonly coverage?: CoverageView;
}

export interface SweptScenario {
  readonly name: string;
  /** The replay command, split into the text before and after the seed. */
  readonly replay: readonly [before: string, after: string];
  /** Sorted by seed. */
  readonly runs: readonly SeedRun[];
}

export interface SeedRun {
  readonly seed: number;
  readonly result: SeedResult;
  /** Indexes into the sweep's list of failures. */
  readonly failures: readonly number[];
  /** The URL of the run's report, if one was stored. */
  readonly page?: string;
}

/** A check in one case of a scenario. For a crash, `property` is the error and `case` is empty. */
export interface FailedCheck {
  readonly scenario: string;
  readonly case: string;
  readonly property: string;
  /** The check's name for readers. Defaults to `property`. */
  readonly label?: string;
}

/** A group of failures that probably have the same cause. */
export interface FailureKind extends FailedCheck {
  readonly result: Exclude<SeedResult, "holds">;
  readonly runs: number;
  readonly smallestSeed: number;
  /** The run that failed earliest in simulated time. */
  readonly soonest: {
    readonly seed: number;
    /** Simulated time in µs. */
    readonly at: number;
    /** A metric describes the whole run, so `at` is not shown. */
    readonly isMetric?: true;
    readonly reason: string;
    readonly replay: string;
  };
  readonly shrunk?: ShrunkView;
}

/** The minimal run that still fails. */
export interface ShrunkView {
  /** The URL of the run's file. `replay` is the command that runs it. */
  readonly file: string;
  readonly replay: string;
  readonly operations: readonly string[];
  readonly faults: readonly string[];
  /** What happens in the run, in order of time. Files of early versions lack it. */
  readonly timeline?: readonly string[] | undefined;
}

export interface CoverageView extends Coverage {
  /**
   * The cumulative number of distinct coverage features after each run, in sweep order. A feature
   * is a state transition, a replication group state or a coverage point.
   */
  readonly growth: readonly number[];
}
