/**
 * What observers may see, and the kinds of property that judge a run. Observers see everything and
 * change nothing; they look at disks and histories, not at what a replica believes.
 */

import type { History } from "../sim/client/history.ts";
import type { Step, World } from "../sim/kernel/observer.ts";
import type { AnyRole } from "../sim/kernel/role.ts";
import type { SimTime } from "../sim/kernel/time.ts";

export type { Move, RoleView, Step, World } from "../sim/kernel/observer.ts";

export type Verdict = "holds" | "broken" | "unknown";

/** A watcher of one run; it may keep what it has seen. */
export interface Watcher {
  /** What is wrong, in a sentence with the numbers in it; undefined when all is well. */
  after(step: Step): string | undefined;
  /** Who looks at this role's steps in its place, from the first one on; absent: it does. */
  of?(first: Step): Watcher;
  /** A last look when the run is over. */
  atEnd?(): string | undefined;
  /** How many times it had something to look at: 0 makes the verdict unknown. */
  readonly checked: number;
  /** Why it could not check part of the run. This makes the verdict unknown, unless it found a violation. */
  readonly stoppedBecause?: string | undefined;
}

/** Must hold after every step, in every run. */
export interface Invariant {
  readonly kind: "invariant";
  /** The file's name. */
  readonly name: string;
  /** The sentence that a report prints. */
  readonly statement: string;
  readonly source: string;
  /** Whose steps it is shown; absent: everybody's. */
  readonly watches?: readonly AnyRole[];
  /** Of those, whose: asked once, at a role's first step. Absent: all. */
  concerns?(first: Step): boolean;
  /**
   * It has something to look at only in some runs, such as those in which somebody is refused: where
   * it has not, and the scenario does not ask for it by name, it is left out.
   */
  readonly onOccasion?: true;
  /** A watcher for one run: that no two replicas ever led by one ballot cannot be seen at one instant. */
  watch(world: World): Watcher;
}

/** What a judge found. */
export interface Finding {
  readonly verdict: Verdict;
  /** How many operations, replicas or instants were looked at. */
  readonly checked: number;
  /** One sentence with the numbers in it; why unknown, or what is wrong, or what was seen. */
  readonly reason: string;
  /** The verdict is unknown because the check gave up, not because there was nothing to check. */
  readonly isIncomplete?: true;
  /** When it first went wrong. */
  readonly at?: SimTime;
  /** The operations that show it, by request number. */
  readonly operations?: readonly number[];
  /** Legal order of the operations as far as it goes, by request number: what the report draws. */
  readonly order?: readonly number[];
}

/** Judged once, on what clients saw. */
export interface HistoryProperty {
  readonly kind: "history";
  /** It looks at the final reads: those of every key after everything has healed. */
  readonly needsAudit?: true;
  /** It bounds a time or a count, so it applies only under the scenario's own faults and workload. */
  readonly isNumeric?: true;
  readonly name: string;
  readonly statement: string;
  readonly source: string;
  judge(history: History): Finding;
}

/** Judged once, on the world after everything has healed and come to rest. */
export interface FinalProperty {
  readonly kind: "final";
  /** @deprecated Has no effect: every check that is not numeric applies to any workload. */
  readonly isOfAnyLoad?: true;
  /** It bounds a time or a count, so it applies only under the scenario's own faults and workload. */
  readonly isNumeric?: true;
  readonly name: string;
  readonly statement: string;
  readonly source: string;
  judge(world: World, marks: ReadonlyMap<string, number>): Finding;
}

/** Must have been reached at least `times`: the guard against a run in which nothing happened. */
export interface Sometimes {
  readonly kind: "sometimes";
  readonly name: string;
  readonly statement: string;
  readonly source: string;
  /** The mark that a role leaves. */
  readonly mark: string;
  readonly times: number;
}

export interface Measure {
  readonly value: number;
  /** "µs", "ms", "count", "share", "1/s", "units" ... */
  readonly unit: string;
}

/** A case's numbers by name; see `metrics/measures.ts`. */
export type Measures = Readonly<Record<string, Measure>>;

/** Judged on the numbers of a case, and on those of the scenario's earlier cases, by their names. */
export interface Figure {
  readonly kind: "figure";
  readonly name: string;
  readonly statement: string;
  readonly source: string;
  judge(own: Measures, others: ReadonlyMap<string, Measures>): Finding;
}

export type Property = Invariant | HistoryProperty | FinalProperty | Figure | Sometimes;
