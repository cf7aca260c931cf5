/**
 * What a run leaves behind, as plain data: what `results.json` holds and what reports draw.
 * Times are virtual, in µs, unless the name says otherwise. Nothing here depends on the wall clock.
 */

import type { Operation } from "../sim/client/history.ts";
import type { Bills, Usage } from "./bills.ts";
import type { StatusInterval, Window } from "./drawn.ts";
import type { Film } from "./film.ts";
import type { SkippedCheck } from "./guarantee.ts";
import type { LeastRun } from "./least-run.ts";
import type { Measure, Verdict } from "./property.ts";

export type {
  DrawnMark,
  DrawnMessage,
  Look,
  MessageGroup,
  StatusInterval,
  Window,
} from "./drawn.ts";
export type { CopyRead, CutSeen, Film, FilmRole, FilmStep, LeaseHeld } from "./film.ts";
export type { LeastRun, NearestPass, Parting } from "./least-run.ts";
export type { Measure } from "./property.ts";

export interface PropertyResult {
  readonly name: string;
  readonly kind: "invariant" | "history" | "final" | "figure" | "sometimes";
  readonly statement: string;
  readonly source: string;
  readonly verdict: Verdict;
  /** What the scenario says should come out; for control runs "broken". */
  readonly expected: "holds" | "broken";
  /** Why the scenario expects it, where it says so: "the replica the write has not reached". */
  readonly because: string | undefined;
  readonly checked: number;
  readonly reason: string;
  /** The verdict is unknown because the check gave up, not because there was nothing to check. */
  readonly isIncomplete?: true;
  /** When it first went wrong, µs. */
  readonly at: number | undefined;
  readonly operations: readonly number[];
  readonly order: readonly number[];
}

/** A fault as it happened. */
export interface FaultBand {
  readonly name: string;
  readonly about: string;
  readonly from: number;
  readonly until: number;
}

export interface SettingUsed {
  readonly name: string;
  readonly value: string;
  readonly unit: string;
  readonly isDefault: boolean;
  readonly meaning: string;
  readonly source: string;
  /** Why it changes nothing in this run. Absent: it does what it says. */
  readonly unused?: string;
}

/**
 * How soon reads of one type show what was acknowledged. Of a global table, `region` reads look for
 * the writes of other Regions.
 */
export interface StalenessCurve {
  readonly reads: "strong" | "eventual" | "index" | "region";
  /** Items read, of which a write had been acknowledged before. */
  readonly items: number;
  /**
   * By the time from the acknowledgement of the item's newest write until the read began: from so many
   * µs on until the next entry, so many items were read, and so many of them showed that write.
   */
  readonly visibility: readonly (readonly [after: number, items: number, current: number])[];
  /** By the number of acknowledged versions that were missing: 0, 1, 2 ...; the 21st is 20 and more. */
  readonly behind: readonly number[];
}

/** What a verdict rests on, besides the checks and faults that the result lists. */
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
}

export interface CaseResult {
  /** "dynamodb", or "dynamodb, asking off". */
  readonly name: string;
  readonly system: string;
  readonly verdict: Verdict;
  readonly sentence: string;
  readonly fingerprint: string;
  readonly events: number;
  /** µs */
  readonly virtualTime: number;
  /** Unexpected failures come first, starting with the one nearest to the cause. */
  readonly properties: readonly PropertyResult[];
  /** Absent in results stored by version 0.1.0. */
  readonly evidence?: RunEvidence;
  /** Keys in a fixed order; see `properties/metrics/measures.ts` for the list. */
  readonly measures: Readonly<Record<string, Measure>>;
  readonly faults: readonly FaultBand[];
  readonly settings: readonly SettingUsed[];
  /** Absent: nobody read replicas, indexes or tables of several Regions. */
  readonly staleness?: readonly StalenessCurve[];
  /** What the real system would not have accepted, in sentences. Absent: nothing. */
  readonly warnings?: readonly string[];
}

/** How global indexes followed their tables. */
export interface IndexTimeline {
  /** Entries that wait between a partition and an index: from each instant, µs, on so many. */
  readonly queues: readonly {
    /** "orders to orders/by-customer". */
    readonly name: string;
    /** So many are too many: writes are refused. */
    readonly full: number;
    readonly steps: readonly (readonly [instant: number, entries: number])[];
  }[];
  /** µs, ascending, an even sample: from commit to the index, and to the last replica. */
  readonly indexLags: readonly number[];
  readonly replicaLags: readonly number[];
}

/** What a report needs on top of the result, and a sweep does not keep. */
export interface CaseRecording {
  readonly result: CaseResult;
  readonly operations: readonly Operation[];
  readonly postures: readonly StatusInterval[];
  readonly windows: readonly Window[];
  /** What happened where it matters most, in a few steps. Absent: nothing that makes a film. */
  readonly film?: Film;
  /** The load ends here, µs; then everything heals, settles and is read once more. */
  readonly loadEnds: number;
  /** What changed for good, such as a split. Absent: nothing. */
  readonly turningPoints?: readonly TurningPoint[];
  /** Absent: no table has a global index. */
  readonly indexes?: IndexTimeline;
  /** Who reads tables' streams of changes, and how far. Absent: nobody does. */
  readonly consumers?: readonly ConsumerProgress[];
  /** What admission control had to give. Absent: the system has none. */
  readonly tokens?: TokenTimeline;
  /** What the system would have said of its own figures. Absent: nothing. */
  readonly headings?: Headings;
  /** What is billed by use. Absent: nobody asked, or nothing is. */
  readonly usage?: Usage;
}

/** An event that charts mark: its instant, µs, and a word for it. */
export interface TurningPoint {
  readonly at: number;
  readonly text: string;
}

/** How reports speak of figures that only one system has. */
export interface Headings {
  /** Those that head a report unless the scenario asks for others. */
  readonly usual: readonly string[];
  /** In words, where a figure's name says little to who has not read the code. */
  readonly names: Readonly<Record<string, string>>;
}

/** "changed settings": "leaderLease=4s". */
export interface RunChange {
  readonly name: string;
  readonly text: string;
}

export interface RunResult {
  readonly tool: string;
  readonly version: string;
  readonly scenario: string;
  readonly question: string;
  readonly source: string;
  readonly seed: number;
  readonly configHash: string;
  readonly fingerprint: string;
  readonly verdict: Verdict;
  /** One plain sentence: the answer to the question, or what went wrong. */
  readonly sentence: string;
  /** Why it is so, in a second sentence. Absent: the scenario does not say. */
  readonly cause?: string;
  readonly events: number;
  readonly virtualTime: number;
  readonly replay: string;
  /** How it differs from the scenario as that stands; absent: in nothing but the seed. */
  readonly changes?: readonly RunChange[];
  /** Names of the measures that the scenario is about; absent: it names none. */
  readonly figures?: readonly string[];
  readonly cases: readonly CaseResult[];
  /** Absent: nobody asked for one. */
  readonly bill?: Bills;
}

export interface RunRecording {
  readonly result: RunResult;
  readonly cases: readonly CaseRecording[];
  /** What it takes to break the check that broke. Absent: none did, or nobody looked. */
  readonly leastRun?: LeastRun;
}

/** How far a consumer has read a table's stream of changes: plain data, for reports. Times in µs. */
export interface ConsumerProgress {
  readonly role: string;
  readonly machine: string;
  /** From each instant on, in the order of time. */
  readonly steps: readonly ReadSoFar[];
  /** While its machine was down; `until` is undefined where it stays so. */
  readonly down: readonly { readonly from: number; readonly until: number | undefined }[];
}

export interface ReadSoFar {
  readonly at: number;
  /** Records, since the beginning. */
  readonly read: number;
  /** Since when the oldest unread record has been there; undefined: none is unread. */
  readonly waitingSince: number | undefined;
}

/** What admission control had to give over a run: plain data, for reports. Times in µs. */
export interface TokenTimeline {
  /** Tables first, then partitions: those that had least left. */
  readonly buckets: readonly BucketLevels[];
  /** Further partitions that were asked. */
  readonly hidden: number;
}

export interface BucketLevels {
  /** "orders", or a partition of it. */
  readonly name: string;
  readonly of: "table" | "partition";
  readonly side: "read" | "write";
  /** Units that flow in each second: what it can serve for ever. */
  readonly perSecond: number;
  /** Units that it holds at most, saved for bursts. */
  readonly full: number;
  /** Units at hand: of a partition, where its replicas have least. */
  readonly levels: readonly (readonly [instant: number, units: number])[];
  /** The partition key that was asked for most, and its share of all that was asked here. */
  readonly busiest?: { readonly key: string; readonly share: number };
}
