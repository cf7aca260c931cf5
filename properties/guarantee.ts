/** The guarantees that a system declares. The runner checks them in every run, whatever the scenario expects. */

import type { History } from "../sim/client/history.ts";
import type { Workload } from "../sim/client/workload/workload.ts";
import type { FaultSpec } from "../sim/faults/schedule.ts";
import type { Duration } from "../sim/kernel/time.ts";
import type { MachineSpec } from "../sim/kernel/topology.ts";
import type { FinalProperty, HistoryProperty, World } from "./property.ts";

export const guaranteeKinds = [
  "linearizability",
  "isolation",
  "durability",
  "convergence",
  "recovery",
  "consistency",
] as const;

export interface Guarantee {
  /**
   * The type of guarantee. "convergence" and "recovery" are checked only if the run gives the
   * system its recovery time. "consistency" is any guarantee that has no kind of its own, such as
   * monotonic reads.
   */
  readonly kind: (typeof guaranteeKinds)[number];
  readonly property: HistoryProperty | FinalProperty;
  /** The same check with hints from the final state, such as the order of the log. Default: `property`. */
  withHints?(run: RunConditions): HistoryProperty;
  /** The consistency levels and faults for which the guarantee holds, as the manual prints them. */
  readonly scope: string;
  /** False if the run does not use the feature, such as a GSI. The result then does not mention the check. */
  isRelevant?(run: RunConditions): boolean;
  /** Why the system does not give this guarantee in this run, or undefined if it does. */
  exemption?(run: RunConditions): string | undefined;
  /** Names of scenario checks that depend on this guarantee and therefore share its exemption. */
  readonly covers?: readonly string[];
}

/** A finished run, for deciding which guarantees apply to it. */
export interface RunConditions {
  readonly settings: SettingValues;
  /** The faults that started before the workload ended. */
  readonly faults: readonly FaultSpec[];
  readonly machines: readonly MachineSpec[];
  /**
   * The run's workloads. A shrunk run replays recorded requests instead, so `history` is the better
   * source for request types.
   */
  readonly workloads: readonly Workload[];
  readonly history: History;
  readonly world: World;
  /** How many times each coverage mark (a named point in the code) was reached. */
  readonly marks: ReadonlyMap<string, number>;
  /**
   * When each coverage mark was last reached, in µs. This shows whether background work was still
   * running.
   */
  readonly lastMarked: ReadonlyMap<string, number>;
  /** The time at which the workload ends. */
  readonly loadEnds: Duration;
  /** The idle time between the workload and the final reads. */
  readonly settle: Duration;
}

/** A system's settings by name, as `--set` spells their values. */
export type SettingValues = Readonly<Record<string, string>>;

export const skipCauses = [
  // The system does not give the guarantee at this consistency level or under these faults. Metrics
  // such as `lost` are still measured.
  "not-guaranteed",
  // The case breaks the protocol on purpose.
  "control-run",
  // The run has no request or state of the kind that the check examines.
  "nothing-to-check",
  // The expectation describes only the scenario's own faults and workload.
  "modified-scenario",
  // The history is too long for the check.
  "too-large",
] as const;

export type SkipCause = (typeof skipCauses)[number];

/** A check that a run skipped. */
export interface SkippedCheck {
  readonly name: string;
  /** Absent only in results that release 0.2.0 or earlier stored. */
  readonly cause?: SkipCause;
  readonly reason: string;
}
