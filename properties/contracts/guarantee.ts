/** The guarantees that a system declares. The runner checks them in every run, whatever the scenario expects. */

import type { History, Operation } from "../../sim/client/history.ts";
import type { Workload } from "../../sim/client/workload/workload.ts";
import { type FaultSpec, getFaultEnd } from "../../sim/faults/schedule.ts";
import type { FalseFlush } from "../../sim/kernel/observer.ts";
import { type Duration, minutes, ms } from "../../sim/kernel/time.ts";
import type { MachineSpec } from "../../sim/kernel/topology.ts";
import type { FinalCheck, HistoryCheck, World } from "./property.ts";

export const guaranteeKinds = [
  "linearizability",
  "isolation",
  "durability",
  "convergence",
  "recovery",
  "consistency",
  "progress",
] as const;

export interface Guarantee {
  /**
   * The type of guarantee. A run continues until its "convergence" and "recovery" guarantees hold
   * or are due. "consistency" is any guarantee that has no kind of its own, such as monotonic reads.
   */
  readonly kind: (typeof guaranteeKinds)[number];
  readonly property: HistoryCheck | FinalCheck;
  /** The same check with hints from the final state, such as the order of the log. Default: `property`. */
  withHints?(run: RunConditions): HistoryCheck | FinalCheck;
  /** The consistency levels and faults for which the guarantee holds, as the manual prints them. */
  readonly scope: string;
  /** False if the run does not use the feature, such as a GSI. The result then does not mention the check. */
  isRelevant?(run: RunConditions): boolean;
  /**
   * Why the system does not give this guarantee in this run, or undefined if it does. It must be
   * pure, because the runner also calls it with only the earlier `faults` and `falseFlushes`. A
   * violation of linearizability, isolation or consistency is not excused if its `operations` had
   * ended before the faults that give a reason began.
   */
  exemption?(run: RunConditions): string | undefined;
  /**
   * Why a pass is no promise although the run has no exemption, as for a write that is safe only
   * until a failover. The check still runs and must hold.
   */
  caveat?(run: RunConditions): string | undefined;
  /**
   * For convergence and recovery, the time in µs by which the guarantee must hold. The default is
   * the system's recovery time after the workload or, for a recovery check of the history, after
   * the last fault.
   */
  dueAt?(run: RunConditions): number;
  /** Set on a check of the final state if the final reads may miss writes until it holds. */
  readonly precedesFinalReads?: true;
  /** Names of scenario checks that depend on this guarantee and therefore share its exemption. */
  readonly covers?: readonly string[];
  /**
   * For progress, what the system promises while the machines of `core` are healthy and all
   * connected, or why it promises nothing. It is called during the fault.
   */
  inspectCore?(
    run: RunConditions,
    core: ReadonlySet<string>,
    links: Connectivity,
  ): CoreProgress | string;
}

/** An assumption of the real system, and the invariants that can fail without it. */
export interface InvariantExemption {
  /** The names of the invariants. With "assertions", a failed assertion makes the run unknown. */
  readonly invariants: readonly string[];
  /**
   * Why the run violates the assumption, or undefined. If the invariant failed, `failedAt` is the
   * time in µs, and `run` lacks the later faults.
   */
  exemption(
    run: Pick<RunConditions, "settings" | "faults" | "machines" | "marks" | "falseFlushes">,
    failedAt?: number,
  ): string | undefined;
}

/** The links between machines during a fault. A machine that is down or paused has none. */
export interface Connectivity {
  delivers(sender: string, receiver: string): boolean;
  /** True if messages arrive in both directions. */
  connects(one: string, other: string): boolean;
}

/** What a set of healthy machines must achieve. It must not refer to the roles' changing states. */
export interface CoreProgress {
  /** Names the write's partition, or returns undefined if these machines need not serve the write. */
  findPartition(write: Operation): string | undefined;
  /** Whether the entry point at this address forwards requests within the core. Default: true. */
  hasRoute?(entry: string): boolean;
  /** By name, the log position that each GSI or stream has reached, and that of the last write. */
  readonly feeds?: ReadonlyMap<string, { readonly position: number; readonly target: number }>;
}

/** A run whose workload has ended, for deciding which guarantees apply to it and when. */
export interface RunConditions {
  readonly settings: SettingValues;
  /** The faults that started before the workload ended. */
  readonly faults: readonly FaultSpec[];
  /** When disks held writes that they had falsely reported as flushed, and whether they lost them. */
  readonly falseFlushes?: readonly FalseFlush[] | undefined;
  readonly machines: readonly MachineSpec[];
  /** True if the roles communicate over TCP connections instead of datagrams. */
  readonly hasConnections?: boolean;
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
  /** The idle time between the workload and the final reads, including any wait for the system. */
  readonly settle: Duration;
  /** When the run would end if the system were quiet. */
  readonly plannedEnd: number;
  /** When the system's backlog last reached a new low, or else `loadEnds`. */
  readonly progressedAt: number;
}

/** Returns the run without the faults that began after `time`, and without their harm to disks. */
export const dropLaterFaults = <Run extends Pick<RunConditions, "faults" | "falseFlushes">>(
  run: Run,
  time: number,
): Run => ({
  ...run,
  faults: run.faults.filter(({ from }) => from <= time),
  falseFlushes: run.falseFlushes
    ?.filter(({ from }) => from <= time)
    .map((each) =>
      (each.until ?? 0) > time ? { ...each, until: undefined, isLost: false } : each,
    ),
});

/** The faults that can make a connection retransmit. */
const stallingKinds = [
  "crash",
  "wipe",
  "zone-outage",
  "cut",
  "one-way-cut",
  "bridge",
  "packet-loss",
];

/** Twice Linux's minimum retransmission timeout, which leaves room for the round trip. */
const firstRetransmission = ms(400);

/**
 * When the last fault ended, or -Infinity if there was none. A connection doubles its retransmission
 * timeout, so it can stay stalled after a fault for as long as it was stalled before.
 */
export function getHealingTime({
  faults,
  loadEnds,
  hasConnections,
}: Pick<RunConditions, "faults" | "loadEnds" | "hasConnections">): number {
  let healed = Math.max(...faults.map(getFaultEnd));
  let [stalledFrom, stalledUntil] = [0, Number.NEGATIVE_INFINITY];
  for (const fault of faults.toSorted((one, other) => one.from - other.from)) {
    if (!hasConnections || !stallingKinds.includes(fault.kind)) continue;
    if (fault.from > stalledUntil) stalledFrom = fault.from;
    const backoffEnds = 2 * getFaultEnd(fault) - stalledFrom + firstRetransmission;
    stalledUntil = Math.max(stalledUntil, backoffEnds);
    healed = Math.max(healed, stalledUntil);
  }
  return Math.min(loadEnds, healed);
}

/** A run does not wait for a guarantee that is due more than this long after the last progress. */
export const maxGuaranteeWait = minutes(30);

export const isDueTooLate = (dueAt: number, { progressedAt }: RunConditions): boolean =>
  dueAt > progressedAt + maxGuaranteeWait;

/** A system's settings by name, as `--set` spells their values. */
export type SettingValues = Readonly<Record<string, string>>;

/** From the start of the last permanent fault until the run heals it, in µs. */
export interface PermanentFaults {
  readonly from: number;
  readonly healedAt: number;
}
