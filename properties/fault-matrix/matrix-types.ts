/** A fault matrix runs each generated fault (a row) on each deployment (a column). Times are in µs. */

import type { ScorecardCell } from "../outcome/scorecard.ts";
import type { CaseFacts } from "../results/case-facts.ts";
import type { OutcomeTone } from "../results/outcome-result.ts";
import type { SeedEvidence } from "../results/study-result.ts";
import type { UncheckedExpectation, Verdict } from "../results/verdict.ts";

/** A gateway is the load balancer or proxy through which the clients of a zone connect. */
export const matrixFaultKinds = [
  "crash",
  "pause",
  "isolate",
  "slow-disk",
  "gateway",
  "link",
  "outage",
  "partition",
  "region-outage",
  "region-partition",
] as const;

export type MatrixFaultKind = (typeof matrixFaultKinds)[number];

export const machineFaultNouns = {
  crash: "crash",
  pause: "pause",
  isolate: "isolation",
  "slow-disk": "slow disk",
} as const;

/** How often each machine, link, zone or Region has a kind of fault, and how long the repair takes. */
export type FailureRates = Partial<
  Record<MatrixFaultKind, { readonly perYear: number; readonly repair: number }>
>;

export interface MatrixPlan {
  readonly faults: "each" | "pairs";
  /** The question of the user's file. */
  readonly question?: string;
  readonly cells: readonly PlannedCell[];
  readonly failureRates?: FailureRates | undefined;
  /** The user's expectations that the cells lack. */
  readonly unchecked?: readonly UncheckedExpectation[];
  /** The setup line, and the terminal's shorter form of `notes`. */
  readonly brief?: { readonly setup: string; readonly notes: readonly string[] };
  /** What was assumed and what was not tried, as sentences. */
  readonly notes: readonly string[];
}

export interface PlannedCell {
  /** The name of the cell's scenario file. */
  readonly file: string;
  readonly text: string;
  readonly column: string;
  /** Both repair orders of a pair have the same row. */
  readonly row: string;
  /** The machine that a single fault hits, and its role, such as "leader". */
  readonly machine?: string | undefined;
  readonly role?: string | undefined;
  /** The rows of the single faults. It is empty for the run without faults. */
  readonly parts: readonly { readonly row: string; readonly kind: MatrixFaultKind }[];
  readonly isSimultaneous: boolean;
  /** The number of equivalent faults that the cell stands for. */
  readonly count: number;
  /** The period in which all of its faults are active. */
  readonly from: number;
  readonly until: number;
  /** The zones that a network partition separates from the majority. */
  readonly minority: readonly string[];
  /** The file's `survives` covers this fault. */
  readonly isRequired: boolean;
}

/** What the reads or the writes of one zone's clients experienced. */
export interface ZoneImpact {
  readonly zone: string;
  readonly region?: string | undefined;
  readonly access: "read" | "write";
  /** "slow" and "unavailable" last until the repair. "unknown" means that no request shows the state. */
  readonly state: "no-effect" | "recovers" | "slow" | "unavailable" | "clients-down" | "unknown";
  /** The time from the fault to the end of the last outage before the repair. */
  readonly recovery?: number;
  /** With "slow", the longest wait. */
  readonly latency?: number;
  /** With "unavailable", the share of the requests that fail. */
  readonly share?: number;
  /** How long after the repair the last outage ended. */
  readonly afterRepair?: number;
  /** The total length of the outages from the fault on, weighted by their share of the partitions. */
  readonly downtime: number;
  /** The greatest age of a write that a read missed. */
  readonly staleness?: number;
}

export interface CellImpact {
  readonly clients: readonly ZoneImpact[];
  readonly lost: number;
  /** The longest lag of each GSI, Region and stream, and of the replicas if all were running. */
  readonly lags: Readonly<Record<string, number>>;
  /** A CPU or disk that could not keep up, such as "the disk of storage-a-1". */
  readonly saturated?: string | undefined;
  readonly hadFailover: boolean;
}

/** One run of a cell. It has no impact if it stopped early. */
export interface CellRun {
  readonly cell: PlannedCell;
  readonly seed: number;
  readonly verdict: Verdict;
  /** Explains a verdict other than "holds". */
  readonly reason?: string | undefined;
  readonly impact?: CellImpact | undefined;
  readonly fingerprint?: string | undefined;
  /** No cause is tested by a rerun. */
  readonly facts?: CaseFacts | undefined;
  /** The label and the tone of the run's outcome. */
  readonly label?: string | undefined;
  readonly tone?: OutcomeTone | undefined;
  /** The run's cells in the standard columns of a scorecard, such as `longestOutage`. */
  readonly scorecard?: Readonly<Record<string, ScorecardCell | undefined>> | undefined;
  /** The run's CP or AP label, if it has one. */
  readonly cap?: ScorecardCell | undefined;
  readonly evidence?: Pick<SeedEvidence, "checks" | "unchecked"> | undefined;
}

/** From the least to the most serious. */
export const cellClasses = [
  "no-effect",
  "stale",
  "recovers",
  "slow",
  "unknown",
  "unavailable",
  "loses-writes",
] as const;

/** The worst run of one fault on one deployment. */
export interface MatrixCell
  extends Omit<CellRun, "cell" | "checks">,
    Omit<PlannedCell, "count" | "from" | "until" | "minority" | "isRequired"> {
  readonly class: (typeof cellClasses)[number];
  readonly summary: string;
  /** Short names of the findings other than outages, such as "stale replica". */
  readonly effects?: readonly string[];
  /** Set only for a pair. */
  readonly isWorseThanParts?: boolean;
}

export interface YearlyDowntime {
  readonly column: string;
  readonly region?: string | undefined;
  /** The mean time per year in which a client's writes fail while a fault awaits its repair. */
  readonly untilRepair: number;
  /** The further time that failovers and recoveries take. */
  readonly recovering: number;
}

export interface FaultMatrix {
  /** The setup line. */
  readonly setup?: string;
  readonly verdict: Verdict;
  readonly sentence: string;
  readonly outcome: { readonly tone: OutcomeTone; readonly label: string };
  /** The most serious comes first. */
  readonly cells: readonly MatrixCell[];
  readonly columns: readonly string[];
  /** Absent without `failureRates`, and while cells are missing. */
  readonly downtime?: readonly YearlyDowntime[];
  readonly notes: readonly string[];
}
