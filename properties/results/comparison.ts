/** A run whose cases are databases under the same requests and faults, arranged in columns. */

import type { Measures } from "./measure.ts";
import type { SimulatedCase } from "./run-inputs.ts";
import type { CaseResult, FaultBand, RunResult } from "./run-result.ts";
import type { CheckAspect, Verdict } from "./verdict.ts";

export interface Comparison
  extends Pick<RunResult, "tool" | "version" | "scenario" | "question" | "seed" | "verdict"> {
  /** The text of the `verdict:` line. */
  readonly sentence: string;
  readonly requests: ComparedRequests;
  readonly faults: readonly FaultBand[];
  /** The time at which the workload ends, in microseconds. */
  readonly loadEnds: number;
  /** Each system is a case with its own workload and faults. */
  readonly differsByCase?: true;
  /** The deadline of the availability metrics, in milliseconds. */
  readonly deadline: number;
  /** The length of one window of each system's time series, in microseconds. */
  readonly window: number;
  /** How the experiment differs from the scenario, as lowercase phrases. */
  readonly notes?: readonly string[];
  /**
   * The time by which the fault and the workload were extended so that every system can fail over,
   * in microseconds. Absent if they ran as written.
   */
  readonly extendedBy?: number;
  readonly systems: readonly ComparedSystem[];
}

/** The requests that every system received, including their clients and times. */
export interface ComparedRequests {
  readonly count: number;
  readonly hash?: string;
  /** Each system drew other requests from the workload. The other fields describe the first's. */
  readonly differBySystem?: true;
}

/** An expectation of a scenario file. The verdict is "holds" if the system met it. */
export interface ComparedExpectation {
  readonly name: string;
  readonly label: string;
  readonly verdict: Verdict;
  readonly reason: string;
  /** Present if the file expects a violation. */
  readonly expected?: "broken";
}

export interface ComparedSystem {
  /** "dynamodb", or "cassandra:ONE" if a consistency level was selected. */
  readonly name: string;
  /** The result of the column's run. Absent if it did not run. */
  readonly result?: CaseResult;
  /** The system's metrics by name. */
  readonly figures: Measures;
  readonly linearizable: LinearizabilityResult;
  /** The request types that the system does not support. See `notComparable`. */
  readonly unsupported: readonly string[];
  /** The checks of the client history. Linearizability is reported separately. */
  readonly checks: readonly ComparedCheck[];
  /**
   * Machines that exist only in another system, so their faults did not affect this one. Absent if
   * there are none.
   */
  readonly lacks?: readonly string[];
  /**
   * Descriptions of the system's own guarantees that it violated, because of a bug or as the
   * scenario expects.
   */
  readonly broken: readonly string[];
  readonly expectations?: readonly ComparedExpectation[];
  /** For a scenario file, this equals the fingerprint of the same case in `run`. */
  readonly fingerprint?: string;
  /** Absent if the system replayed recorded requests. */
  readonly sentRequests?: ComparedRequests;
  /** The outcomes of requests over time. */
  readonly course: readonly OutcomeSeries[];
  readonly setup?: ComparedSetup;
  /** The features of the user's table without which the system ran. Absent if there are none. */
  readonly missingFeatures?: readonly { readonly feature: string; readonly reason: string }[];
  /** Why the system could not run the workload. It then has no metrics and no checks. */
  readonly notComparable?: string;
  /** For each share that rests on fewer than 100 requests, the number of those requests. */
  readonly smallSamples?: Readonly<Record<string, number>>;
  /** Present if a check failed and the system has an assumption that could be the cause. */
  readonly control?: ControlRun;
}

/** What one column of the comparison ran. */
export interface ComparedSetup {
  /** The number of storage machines that the system deployed, by zone. */
  readonly machines: Readonly<Record<string, number>>;
  /** The write level, if one was selected. */
  readonly writes?: string;
  /** The setting that holds the write level, if a level was selected and the system has one. */
  readonly writeSetting?: string;
  /** The read level, if one was selected or the scenario's is one of the system's own levels. */
  readonly reads?: string;
  /** The system and client settings that differ from their defaults. */
  readonly settings: Readonly<Record<string, string>>;
  /** The faults, with this system's machine names. */
  readonly faults: readonly FaultBand[];
  /** The column's part of the setup line. */
  readonly simulated?: SimulatedCase;
  /** How the column departs from the scenario, as lowercase phrases. */
  readonly notes: readonly string[];
  /** Those of the notes that only describe the table or the nodes. Omitted if none. */
  readonly deploymentNotes?: readonly string[];
}

/** The same run without an assumed source of error. */
export interface ControlRun {
  readonly setting: string;
  /** The setting's value in the comparison. */
  readonly assumed: string;
  /** The setting's value in the control run. */
  readonly value: string;
  /** The checks that are violated in the comparison but not in the control run. */
  readonly decides: readonly string[];
  readonly figures: Measures;
}

/**
 * "guaranteed": the system promises the property at these settings, and the check passed.
 * "not-seen": the system does not promise it, but this run did not violate it.
 * "unknown": the check had nothing to examine, or gave up.
 */
export type CheckResult = "guaranteed" | "violated" | "not-seen" | "unknown";

export interface CheckOutcome {
  readonly verdict: Verdict;
  readonly reason: string;
  readonly result?: CheckResult;
  /** Why the system does not promise the property. Absent if it does. */
  readonly notGuaranteed?: string;
}

export interface ComparedCheck extends CheckOutcome {
  /** A check name such as "no-lost-updates". */
  readonly name: string;
  readonly label?: string;
  readonly aspect?: CheckAspect;
  readonly statement: string;
}

export interface OutcomeSeries {
  /** A label such as "minority side" or "zone a", or "writes" if there was no network partition. */
  readonly name: string;
  readonly windows: readonly OutcomeWindow[];
  /** For a side, these count the requests that it sent while partitioned. Absent if not recorded. */
  readonly totals?: { readonly sent: number; readonly unserved: number; readonly late: number };
}

/** Request counts by send time. Requests that are not fresh, stale or late were not served. */
export interface OutcomeWindow {
  /** The number of requests sent in the window. */
  readonly asked: number;
  /** The number of requests that were served within the deadline and were not stale. */
  readonly fresh: number;
  /** Reads that were served within the deadline, but missed an acknowledged write. */
  readonly stale: number;
  /** Requests that were served after the deadline. If absent, they count as not served. */
  readonly late?: number;
}

export interface LinearizabilityResult extends CheckOutcome {
  /** The operations that no single order can explain, by start time. */
  readonly operations: readonly ComparedOperation[];
  /** For a counter: the range of values that the other increments allow. */
  readonly bounds?: string;
}

export interface ComparedOperation {
  readonly request: number;
  readonly client: string;
  readonly kind: string;
  readonly key: string;
  /** The value written or read, or null if there was none. */
  readonly value: string | number | null;
  /** The counter's value after an update, if the response had it. */
  readonly returned?: string | number;
  /** For an operation that did not succeed: its error, or "unknown" if it may have taken effect. */
  readonly error?: string;
  /** Times in microseconds. */
  readonly from: number;
  readonly until: number;
}

/** The results of the same requests with one zone isolated and with no faults. */
export interface TradeOffs
  extends Pick<
    Comparison,
    "tool" | "version" | "scenario" | "seed" | "verdict" | "sentence" | "requests" | "deadline"
  > {
  /** The number of requests in the run with the network partition. */
  readonly requestsInCut?: number;
  /** The network partition that isolates the zone. */
  readonly cut: FaultBand;
  /** The latencies of one unreplicated server under the same requests, without faults. */
  readonly baseline?: Measures;
  readonly systems: readonly TradeOff[];
}

export interface TradeOff {
  readonly name: string;
  /** The results with the zone isolated. */
  readonly inCut: ComparedSystem;
  /** The results with no faults. */
  readonly otherwise: ComparedSystem;
  /** The system's published PACELC classification and its source, if there is one. */
  readonly classified?: string;
}
