/** The input of the sweep page. A sweep runs one or more scenarios on a range of seeds. */

import type { SearchEvidence } from "../../properties/outcome/evidence.ts";
import type { Verdict } from "../../properties/results/verdict.ts";
import type { ResultSummary } from "../layout/result-summary.ts";
import type { StudyView } from "../study/study-page.ts";
import type { FailedCheck } from "../summary/layout.ts";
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
  readonly summary: ResultSummary;
  /** The page is written without the sweep's other files. */
  readonly isAlone?: true;
  /** The number of completed runs, out of `planned`. */
  readonly runs: number;
  readonly planned: number;
  readonly scenarioNames: readonly string[];
  /** One for each variant of each scenario. */
  readonly scenarios: readonly SweptScenario[];
  /** The name of each kind of failure, for the grid. */
  readonly failureNames: readonly string[];
  readonly failures: readonly FailureView[];
  /** Missing if the results have no metrics. */
  readonly study?: StudyView;
  readonly evidence?: SearchEvidence;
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
  /** Indexes into `failureNames`. */
  readonly failures: readonly number[];
  /** The URL of the run's report, if one was stored. */
  readonly page?: string;
}

/** A group of failures that probably have the same cause, or a control run that never failed. */
export interface FailureView extends FailedCheck {
  /** The run that failed earliest in simulated time. `row` is the name of its row in the grid. */
  readonly example?: { readonly row: string; readonly seed: number; readonly replay: string };
  readonly shrunk?: ShrunkView | undefined;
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
