/** What a run meant for the application, as opposed to whether the scenario predicted it. */

/**
 * "bad" is lost data or a violated guarantee.
 * "degraded" is unavailability, throttling, aborts or stale reads.
 * "unknown" means that the run does not show the outcome.
 */
export type OutcomeTone = "good" | "degraded" | "bad" | "unknown";

/** What a finding is about: the aspect of a check, a write outage, a stream or a lag. */
export type Topic =
  "loss" | "consistency" | "staleness" | "availability" | "other" | "outage" | "stream" | "lag";

export interface OutcomeEntry {
  readonly tone: OutcomeTone;
  /** A few words, such as "99 % served" or "Write skew". */
  readonly text: string;
  /** Further findings, such as "writes unavailable for 1.49 s". */
  readonly detail?: string;
  /** For consistency and loss, why the system does not guarantee a good result in this run. */
  readonly notGuaranteed?: string;
}

export interface Availability extends OutcomeEntry {
  /** The fraction of requests that succeeded after their retries. A failed condition is a success. */
  readonly servedShare: number;
  /** The fraction of requests that were still throttled after their retries. Absent if none were. */
  readonly throttledShare?: number;
  /** The longest write outage in microseconds. Absent if there was no noticeable one. */
  readonly writeOutage?: number;
}

/** An entry is absent if the run did not measure it. */
export interface CaseOutcome {
  /** The most serious finding, such as "892 writes lost", or "Available and consistent". */
  readonly label: string;
  readonly tone: OutcomeTone;
  /** The mechanism or setting behind the loss or the stale reads that the label states. */
  readonly cause?: string;
  /** What the label leaves out, such as "0.4 % of reads stale". Absent if there is nothing. */
  readonly detail?: string;
  readonly availability?: Availability;
  readonly consistency?: OutcomeEntry;
  readonly loss?: OutcomeEntry;
  /** Failed checks that belong to none of the other entries. Absent if there are none. */
  readonly otherViolations?: OutcomeEntry;
}

export interface Outcome {
  /** The answer to the scenario's question, or else the label of the main case. */
  readonly label: string;
  readonly tone: OutcomeTone;
  readonly cause?: string;
  /** What the label leaves out about the main case. For `my-table`, it is the monthly cost. */
  readonly detail?: string;
  /** The case that the detail describes, for readers. Set if the label is about other cases too. */
  readonly detailCaseLabel?: string;
  /** The name of the case that the label describes. Absent if the run has only one. */
  readonly caseName?: string;
  /** The same case's name for readers. Absent if the label names its own cases. */
  readonly caseLabel?: string;
  /** In the order of `RunResult.cases`. */
  readonly cases: readonly CaseOutcome[];
}
