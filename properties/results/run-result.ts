/**
 * The results of a run as plain data, which `results.json` stores and reports draw. Times are
 * simulated, in microseconds, unless a name says otherwise. Nothing here depends on the wall clock.
 */

import type { Operation } from "../../sim/client/history.ts";
import type { EffectiveSetting } from "../../sim/kernel/system.ts";
import type { Animation } from "./animation.ts";
import type { Bills, Usage } from "./bills.ts";
import type { DemandTimeline } from "./capacity-demand.ts";
import type { CapacityAnswer } from "./capacity-result.ts";
import type { CaseFacts } from "./case-facts.ts";
import type { ClientImpact } from "./client-impact.ts";
import type { StatusInterval, Window } from "./diagram-data.ts";
import type { Examples } from "./example-data.ts";
import type { IncidentRequests, RelatedWrites } from "./incident.ts";
import type { LagDistribution } from "./lag-distribution.ts";
import type { Lead } from "./lead.ts";
import type { Measure } from "./measure.ts";
import type { Metrics } from "./metric-records/metric-records.ts";
import type { MinimalRun } from "./minimal-run.ts";
import type { Topic } from "./outcome-result.ts";
import type { ConsumerProgress, IndexTimeline, TokenTimeline } from "./recorded-timelines.ts";
import type { RequestPaths } from "./request-paths.ts";
import type { RunControl } from "./run-control.ts";
import type { CaseInputs, RecordedInputs, RunSetup } from "./run-inputs.ts";
import type {
  CheckDescription,
  CheckedLimit,
  ComparedValue,
  FoundAnomaly,
  SkippedCheck,
  UncheckedExpectation,
  Verdict,
} from "./verdict.ts";

export interface PropertyResult extends CheckDescription {
  readonly name: string;
  /** See `property.ts`. "figure" checks metrics, and "sometimes" requires a coverage mark. */
  readonly kind: "invariant" | "history" | "final" | "figure" | "sometimes";
  readonly statement: string;
  readonly source: string;
  readonly verdict: Verdict;
  /** The verdict that the scenario expects. It is "broken" for control runs. */
  readonly expected: "holds" | "broken";
  /** Whether the result meets a scenario file's requirement. Absent for other checks. */
  readonly expectation?: Verdict;
  /** Why the system does not guarantee the property in this run. Absent if it does. */
  readonly notGuaranteed?: string;
  /** The scenario's reason for expecting that verdict, if it gives one. */
  readonly because: string | undefined;
  /** The number of operations, replicas or instants that were checked. */
  readonly checked: number;
  readonly reason: string;
  /** The verdict is unknown because the check gave up, not because there was nothing to check. */
  readonly isIncomplete?: true;
  /** Set on a failed numeric expectation, which sweeps and searches do not shrink. */
  readonly isNumeric?: true;
  /** The number of violations, if the check counts them. */
  readonly count?: number;
  readonly anomaly?: FoundAnomaly;
  /** Set by a limit on a metric or an outage, if the run measured it. */
  readonly limit?: CheckedLimit;
  /** Set by every numeric limit whose value is finite. */
  readonly compared?: ComparedValue;
  /** How long after its estimated deadline a built-in guarantee was first seen to hold, in µs. */
  readonly lateBy?: number;
  /** The time of the first violation, in microseconds. */
  readonly at: number | undefined;
  /** The request numbers of the operations that show the violation. */
  readonly operations: readonly number[];
  /** The longest valid order of the operations that was found, by request number. */
  readonly order: readonly number[];
}

/** A fault and the interval in which it was active. */
export interface FaultInterval {
  /** The kind of fault, such as "zone-outage". */
  readonly name: string;
  /** Its target, such as "a", "storage-a" or "a | b, c". */
  readonly about: string;
  readonly from: number;
  readonly until: number;
}

export interface FaultBand extends FaultInterval {
  /** A complete clause without times, such as "the leader (storage-a) crashed". */
  readonly summary: string;
  /** The summary with a role such as "the leader's zone", if the fault named a zone or Region by one. */
  readonly roleSummary?: string;
  /** A noun for the kind, such as "zone outage". */
  readonly label: string;
  readonly pluralLabel?: string;
  /** Faults of one family share a color. */
  readonly family: string;
  /** The machine that the target `leader` stood for, if the system has no leader. */
  readonly leaderStandIn?: string;
}

export type SettingUsed = EffectiveSetting;

/**
 * How soon reads of one type return acknowledged writes. For a global table, `region` reads measure
 * the visibility of writes from other Regions.
 */
export interface StalenessCurve {
  readonly reads: "strong" | "eventual" | "index" | "region";
  /** The number of reads of items that had an earlier acknowledged write. */
  readonly items: number;
  /**
   * A histogram by the time from the acknowledgment of an item's latest write to the start of the
   * read. Each bucket has its lower bound in microseconds, the number of items read, and how many
   * of them reflected that write.
   */
  readonly visibility: readonly (readonly [after: number, items: number, current: number])[];
  /**
   * A histogram by the number of acknowledged versions that a read missed: 0, 1, 2 and so on. The
   * last bucket is 20 or more.
   */
  readonly behind: readonly number[];
}

/** The evidence for a verdict, in addition to the checks and faults that the result lists. */
export interface RunEvidence {
  /** Faults that took effect during the workload. */
  readonly faults: number;
  /** Successful attempts during the workload. */
  readonly requestsServed: number;
  readonly writesAttempted: number;
  readonly writesAcknowledged: number;
  /** Acknowledged writes whose item was read again after all faults had healed. */
  readonly writesReadBack: number;
  readonly skipped: readonly SkippedCheck[];
  /** The user's expectations that no run decided. Absent if there are none. */
  readonly unchecked?: readonly UncheckedExpectation[];
}

/** The result of one case, which is one variant of a scenario. */
export interface CaseResult {
  /**
   * The system name, followed by the case name if there is one: "dynamodb" or "dynamodb, asking
   * off".
   */
  readonly name: string;
  /** Replaces the name for readers, if the case has a label or an override has merged cases. */
  readonly label?: string;
  /** The author's caveat about the case. Absent in a setup that the scenario does not list. */
  readonly note?: string;
  /** The names of the identical cases that ran once, as this case. */
  readonly mergedCases?: readonly string[];
  readonly system: string;
  readonly verdict: Verdict;
  /** The check that decides the verdict or, if the verdict is "holds", the outcome. */
  readonly sentence: string;
  readonly fingerprint: string;
  readonly events: number;
  /** The simulated duration in microseconds. */
  readonly virtualTime: number;
  /** `availability` counts the requests that were served within this time, in µs. */
  readonly deadline?: number;
  /** Unexpected failures come first, starting with the one nearest to the cause. */
  readonly properties: readonly PropertyResult[];
  /** Absent if it was not recorded. */
  readonly evidence?: RunEvidence;
  readonly facts: CaseFacts;
  /** The answer for this case's table. */
  readonly capacity?: RunCapacity;
  /** The keys in which a file's case differs from the first, such as "parallel: 2". The first lists only settings. */
  readonly changedKeys?: readonly string[];
  /** Empty if the run stopped early. It is not enumerable, so a copy or a stored result lacks it. */
  readonly metrics?: Metrics;
  /** The metrics as they are stored, each with its own unit, such as "ms" or "s". */
  readonly measures: Readonly<Record<string, Measure>>;
  readonly faults: readonly FaultBand[];
  readonly settings: readonly SettingUsed[];
  /** Absent if there were no reads from replicas, indexes or global tables. */
  readonly staleness?: readonly StalenessCurve[];
  /**
   * Sentences that describe input that the real system would have rejected. Absent if there was
   * none.
   */
  readonly warnings?: readonly string[];
  /** Set if the case ran exactly like an earlier one, although their inputs differ. */
  readonly identicalTo?: IdenticalRun;
}

/** An earlier case with the same fingerprint and metrics. */
export interface IdenticalRun {
  /** The earlier case, as the output names it. */
  readonly label: string;
  /** The settings and keys that differ between the two. */
  readonly keys: readonly string[];
}

/** The data that a report needs in addition to the result. A sweep does not keep it. */
export interface CaseRecording {
  readonly inputs?: CaseInputs;
  readonly result: CaseResult;
  readonly operations: readonly Operation[];
  /** The status of each role over time. */
  readonly postures: readonly StatusInterval[];
  /** The names to show for zones, machines and roles, by ID, if any differ. */
  readonly displayNames?: Readonly<Record<string, string>>;
  /** The intervals in which `paths` lists every message. */
  readonly windows: readonly Window[];
  /** An animation of the run's key steps. Absent if there is nothing to animate. */
  readonly film?: Animation;
  /** The animations of the most important incidents, by incident ID. */
  readonly films?: Readonly<Record<string, Animation>>;
  /**
   * The time at which the workload ends, in microseconds. Faults then heal, the system settles, and
   * the final reads run.
   */
  readonly loadEnds: number;
  /** Permanent changes, such as a partition split. Absent if there were none. */
  readonly turningPoints?: readonly TurningPoint[];
  /** Absent if no table has a GSI. */
  readonly indexes?: IndexTimeline;
  readonly impact?: ClientImpact;
  readonly incidentRequests?: IncidentRequests;
  readonly relatedWrites?: RelatedWrites;
  readonly paths?: RequestPaths;
  readonly lags?: readonly LagDistribution[];
  /** The progress of each stream consumer. Absent if there are none. */
  readonly consumers?: readonly ConsumerProgress[];
  /** The token bucket levels of admission control. Absent if the system has none. */
  readonly tokens?: TokenTimeline;
  /** Examples of conflicting transactions and versions. */
  readonly examples?: Examples;
  /** Absent if the system has no tables with capacity units. */
  readonly demand?: DemandTimeline;
  /** System-specific metric headings, if any. */
  readonly headings?: Headings;
  /** The billable usage. Absent if no bill was requested or nothing is billable. */
  readonly usage?: Usage;
}

/** An event that charts mark, with its time in microseconds and a short label. */
export interface TurningPoint {
  readonly at: number;
  readonly text: string;
  /** The coverage mark that reported the event. */
  readonly mark?: string;
}

/** How reports present the metrics of a user's own system, which `metric-records.ts` lacks. */
export interface Headings {
  /** The metrics shown at the top of a report, unless the scenario selects others. */
  readonly usual: readonly string[];
  /** Readable labels for metrics whose names are unclear without reading the code. */
  readonly names: Readonly<Record<string, string>>;
}

/**
 * One difference from the unmodified scenario, such as the name "changed settings" with the text
 * "leaderLease=4s".
 */
export interface RunChange {
  readonly name: string;
  readonly text: string;
}

export interface RunResult {
  readonly tool: string;
  readonly version: string;
  readonly scenario: string;
  /** Empty if the author wrote none. */
  readonly question: string;
  readonly source: string;
  /** Absent in the results of a search. */
  readonly setup?: RunSetup;
  readonly seed: number;
  readonly configHash: string;
  /** Identifies the description of a scenario that is not written in code. */
  readonly descriptionHash?: string;
  readonly fingerprint: string;
  readonly verdict: Verdict;
  /** The text of the verdict. If that is "holds", the scenario's own answer replaces it. */
  readonly sentence: string;
  /** A second sentence that explains the result, if the scenario provides one. */
  readonly cause?: string;
  /** The scenario's own answer with its cause, which opens the result. */
  readonly explanation?: string;
  /** The controls of the scenario's file that apply to the cases that ran. */
  readonly controls?: readonly RunControl[];
  /** Which checks and expectations were met. Set only if the cases' verdict is "holds". */
  readonly checkSummary?: string;
  /** The measured answer that opens the outcome. Absent if the main case's own outcome does. */
  readonly subject?: RunSubject;
  readonly events: number;
  readonly virtualTime: number;
  /** The command that reproduces this run. */
  readonly replay: string;
  /** How the run differs from the unmodified scenario. Absent if only the seed differs. */
  readonly changes?: readonly RunChange[];
  /** The names of the scenario's key metrics. Absent if it names none. */
  readonly figures?: readonly string[];
  /** The scenario's choice of the opening picture and its cases. Absent if it makes none. */
  readonly lead?: Lead;
  readonly cases: readonly CaseResult[];
  /** The same cases without faults. Only `--baseline` adds them. */
  readonly baseline?: readonly CaseResult[];
  /** Absent if no bill was requested. */
  readonly bill?: Bills;
  /** The worst answer for a user's table. It affects `verdict` only through `limits`. */
  readonly capacity?: RunCapacity;
  /** The results of `--max-throttled` and `--max-cost`. They count for `verdict`, but not for a case's. */
  readonly limits?: readonly LimitResult[];
  /** Set if `--check-determinism` found a difference. */
  readonly isNondeterministic?: true;
}

export interface LimitResult extends PropertyResult {
  /** The case whose table was checked. */
  readonly caseName: string;
}

/** The result of a run in this process, whose cases always have `metrics`. */
export interface SimulationResult extends RunResult {
  readonly cases: readonly (CaseResult & { readonly metrics: Metrics })[];
}

export interface RunSubject {
  /** Clauses that start in lower case, such as "0.48 % of reads stale at ONE". */
  readonly clauses: readonly string[];
  /** The aspects of the main case that the clauses state, so that the outcome does not repeat them. */
  readonly covers: readonly Topic[];
  /** The indexes of the cases that the clauses mention. */
  readonly cases?: readonly number[];
}

export interface RunCapacity extends CapacityAnswer {
  /** The fraction of this run's requests that were still throttled after their retries. */
  readonly throttledShare: number;
  /** Dollars per month in the table's own mode. Absent if the workload cannot be planned. */
  readonly monthlyCost?: number;
  /** Sentences about what `monthlyCost` leaves out, such as the growth of the table. */
  readonly costWarnings?: readonly string[];
  /** True if `--max-throttled` or `--max-cost` was exceeded. */
  readonly missesTargets: boolean;
  /** The case that has the table. Absent if this answers the scenario's own question. */
  readonly caseName?: string;
}

export interface RunRecording {
  readonly result: RunResult;
  readonly cases: readonly CaseRecording[];
  /**
   * The minimal run that fails the same check. Absent if no check failed or the run was not shrunk.
   */
  readonly leastRun?: MinimalRun;
  readonly inputs?: RecordedInputs;
}

/** The parts of a case's result that determine its outcome. */
export type MeasuredCase = Pick<
  CaseResult,
  "verdict" | "properties" | "measures" | "evidence" | "staleness" | "facts"
> &
  Partial<Pick<CaseResult, "settings" | "faults">>;
