/** A study runs scenarios with many seeds, for each combination of varied values. */

import type { CaseFacts } from "./case-facts.ts";
import type { Measure } from "./measure.ts";
import type { OutcomeTone, Topic } from "./outcome-result.ts";
import type { SimulatedCase } from "./run-inputs.ts";
import type { IdenticalRun, RunEvidence } from "./run-result.ts";
import type { Verdict } from "./verdict.ts";

/** The values of each varied setting or path, as the user wrote them. */
export type Variation = Readonly<Record<string, readonly string[]>>;

/** One combination of varied values. */
export interface Variant {
  readonly values: Readonly<Record<string, string>>;
  /** The runs have no faults. */
  readonly baseline?: true;
}

export type SampleMeasure = Measure & {
  readonly isLowerBound?: true;
  /** The measured value, if `value` is a lower bound that differs from it. */
  readonly observed?: number;
};

/** The words of a scorecard's cell. `brief` is a shorter text for the terminal. */
export interface CellText {
  readonly text: string;
  readonly brief?: string;
  readonly tone?: OutcomeTone;
}

/** A cell that `run` shows for one run. */
export interface SampleCell extends CellText {
  /** The kind of column. The columns of the sides of a network partition share one. */
  readonly key: string;
  readonly heading: string;
  /** Orders the kinds of finding in one column. A higher number is worse. Defaults to 0. */
  readonly rank?: number;
  /** Orders the cells of one rank. A higher number is worse. */
  readonly size: number;
  /** The run shows the column by default. */
  readonly isStandard?: true;
}

/** The cells of the median run and of the worst run in one column. */
export interface CellSpread extends Pick<SampleCell, "key" | "heading"> {
  readonly isStandard: boolean;
  /** The number of runs that have the cell. */
  readonly count: number;
  readonly median: CellText;
  readonly worst: CellText;
}

/** Something that went wrong in one run. */
export interface SampleFinding {
  /** Words without numbers, such as "writes lost". */
  readonly name: string;
  /** Replaces `name` in a study if it applies to every run with the finding. */
  readonly narrowName?: string | undefined;
  readonly topic: Topic;
  readonly tone: Exclude<OutcomeTone, "good">;
  readonly amount?: SampleMeasure;
  /** The lowest amount is the worst. */
  readonly isShortfall?: true;
  /** For an overload, the share of the demand that exceeds the supply. It ranks the runs. */
  readonly excessShare?: number;
  /** The metric that shows the finding. */
  readonly metric?: string;
  /** The settings of an assumed delay that decides the amount. */
  readonly assumedBy?: readonly string[];
}

/** A finding over all seeds. `amount` is the worst amount, and `min` the smallest. */
export interface FindingCount extends SampleFinding {
  readonly runs: number;
  readonly min: number;
  readonly worstSeed: number;
}

/** One expectation of a file, such as "write outage" with the limit "at most 3 s". */
export interface ExpectationName {
  readonly subject: string;
  readonly limit?: string;
  /** The metric and the ends of `limit`, in the metric's base unit. */
  readonly bounds?: { readonly metric: string; readonly values: readonly number[] };
}

/** What a study keeps of one case of one run. It is stored in `results.jsonl`. */
export interface CaseSample {
  readonly case: string;
  readonly label?: string;
  /** The author's note on the case. A study keeps that of the lowest seed. */
  readonly note?: string;
  readonly changedKeys?: readonly string[];
  /** The notes of the controls that do not have their default values. */
  readonly controlNotes?: readonly string[];
  /** The identical cases that ran once, as this case. */
  readonly mergedCases?: readonly string[];
  readonly system?: string;
  /** A study keeps that of the lowest seed. */
  readonly setup?: SimulatedCase;
  /** Set if the run is a property's draw. Its `seed` is then the number of the draw. */
  readonly isDraw?: true;
  /** The case lacks the mechanism under test, so it does not decide the outcome. */
  readonly isControl?: true;
  /** The injected bug of a scenario file's system. */
  readonly bug?: string;
  /** The deadline of `availability`, in µs. */
  readonly deadline?: number;
  /** The metrics that the scenario names, or that a file's `expect` limits. */
  readonly keyMetrics?: readonly string[];
  readonly verdict: Verdict;
  /** The verdict of a file's `expect` alone. Absent if it has none. */
  readonly expectation?: Verdict;
  /** The verdict of each expectation. */
  readonly expectations?: readonly (ExpectationName & { readonly verdict: Verdict })[];
  readonly tone: OutcomeTone;
  readonly fingerprint?: string;
  readonly facts?: CaseFacts;
  /** Absent if the run stopped early. */
  readonly cells?: readonly SampleCell[];
  readonly identicalTo?: IdenticalRun;
  readonly findings?: readonly SampleFinding[];
  readonly metrics: Readonly<Record<string, SampleMeasure>>;
}

export interface RunSample extends Variant {
  readonly scenario: string;
  readonly seed: number;
  readonly cases: readonly CaseSample[];
}

/** A mean with its 95% confidence interval, which is widened to cover the bounds of the values. */
export interface MeanEstimate {
  readonly mean: number;
  readonly low: number;
  readonly high: number;
  /** Some values have no upper bound, so the interval may miss the true mean. */
  readonly isUncertain?: true;
}

export type Statistic = "min" | "p5" | "p50" | "p95" | "max" | "worst";

export interface MetricDistribution {
  readonly unit: string;
  /** The number of runs that have the metric. */
  readonly count: number;
  readonly min: number;
  readonly p50: number;
  /** Absent with fewer than 20 runs. */
  readonly p95?: number;
  /** Accompanies `p95` if higher values are better: 95% of the runs reach this value. */
  readonly p5?: number;
  readonly max: number;
  /** `max`, or `min` if higher values are better. */
  readonly worst: number;
  readonly worstSeed: number;
  /** The number of values that are only lower bounds, such as outages that had not ended. */
  readonly lowerBounds?: number;
  /** The statistics that are therefore lower bounds too. */
  readonly atLeast?: readonly Statistic[];
  /**
   * The upper bound of each of those statistics, from the upper bounds of all runs. If it has none,
   * the entry is null if the run with that value is unfinished, and absent if only another run is.
   */
  readonly upper?: Readonly<Partial<Record<Statistic, number | null>>>;
  /** The values of served requests alone, if failed ones left a latency open. Differences keep the bounds. */
  readonly served?: MetricDistribution;
  /** Absent with one run. */
  readonly interval?: MeanEstimate;
  /** The difference from the point's `reference`, paired by seed. */
  readonly difference?: MeanEstimate;
  /** The difference from the same runs without faults, paired by seed. */
  readonly addedByFaults?: MeanEstimate;
}

/** The runs of one case with one combination of values. */
export interface StudyPoint
  extends Variant,
    Pick<CaseFacts, "assumedValues">,
    Pick<
      CaseSample,
      | "case"
      | "label"
      | "setup"
      | "note"
      | "controlNotes"
      | "changedKeys"
      | "mergedCases"
      | "isDraw"
      | "isControl"
      | "bug"
      | "keyMetrics"
      | "deadline"
    > {
  /** The seed that `setup` describes, if other seeds have another. */
  readonly setupSeed?: number;
  readonly scenario: string;
  /** The index of the same case with the first values or, if nothing is varied, of the first case. */
  readonly reference?: number;
  /** The index of this point's baseline. */
  readonly withoutFaults?: number;
  /** The most serious finding comes first. */
  readonly findings?: readonly FindingCount[];
  readonly runs: number;
  /** The number of runs with each label, such as "CP". Absent if no run had one. */
  readonly capLabels?: Readonly<Record<string, number>>;
  /** The number of runs with each verdict of a file's `expect`. */
  readonly expectation?: Readonly<Record<Verdict, number>>;
  /** The same for each of its expectations. */
  readonly expectations?: readonly (ExpectationName & Readonly<Record<Verdict, number>>)[];
  readonly cells?: readonly CellSpread[];
  readonly metrics: Readonly<Record<string, MetricDistribution>>;
}

/** The single runs of a point, as columns in the order of the seeds. */
export interface PointRuns {
  readonly seeds: readonly number[];
  readonly verdicts: readonly Verdict[];
  readonly tones: readonly OutcomeTone[];
  /** NaN marks a run without the metric. */
  readonly metrics: Readonly<Record<string, readonly number[]>>;
  /** For each metric, the seeds on which its value is only a lower bound. */
  readonly lowerBounds: Readonly<Record<string, readonly number[]>>;
  /** The upper bounds on those seeds, in the same order. Null if there is none. */
  readonly upperBounds?: Readonly<Record<string, readonly (number | null)[]>>;
  /** The values for served requests alone, for each latency that has lower bounds. */
  readonly served?: Readonly<Record<string, readonly number[]>>;
}

export interface Study {
  readonly vary: Variation;
  /** If values or faults are compared, `label` and `detail` state the effect and the findings. */
  readonly outcome: {
    readonly tone: OutcomeTone;
    readonly label: string;
    readonly detail?: string;
  };
  /** The metrics that answer the question, with the most important first. */
  readonly leadMetrics: readonly string[];
  /** The metric whose change the outcome states. */
  readonly answerMetric?: string;
  /** The run to look at first. `point` is an index into `points`. */
  readonly worst?: { readonly point: number; readonly seed: number };
  /** Names the cases and varied values whose runs were identical. Absent if there were none. */
  readonly warnings?: readonly string[];
  readonly points: readonly StudyPoint[];
  /** In the order of `points`. */
  readonly columns: readonly PointRuns[];
}

/** Returns the command that repeats one run of a study. */
export type FormatReplay = (point: StudyPoint, seed: number) => string;

/** The evidence of all cases of one seed. */
export interface SeedEvidence extends RunEvidence {
  /** The checks that reached a verdict. */
  readonly checks: readonly string[];
  /** The results that are not guaranteed or that rest on an assumption. Absent if there are none. */
  readonly caveats?: readonly CheckCaveat[];
}

/** What limits the meaning of a check's result, such as a missing guarantee or an assumed delay. */
export interface CheckCaveat {
  readonly name: string;
  /** The name for readers, if the check is a limit. */
  readonly label?: string;
  /** The caveat says only that the system does not guarantee this limit. */
  readonly isUnguaranteedLimit?: true;
  readonly reason: string;
}
