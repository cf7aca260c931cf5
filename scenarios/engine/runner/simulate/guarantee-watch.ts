/**
 * Polls a system's guarantees of convergence and recovery after the workload, to decide when the
 * final reads may start and when the run may end. The run waits until a guarantee holds or its
 * deadline passes, and abandons it if the deadline is too far away. If the deadline is an estimate,
 * the run continues beyond it to confirm a failure.
 */

import { hasEstimatedDeadline } from "../../../../properties/contracts/estimated-deadlines.ts";
import {
  type Guarantee,
  getHealingTime,
  isDueTooLate,
  type RunConditions,
} from "../../../../properties/contracts/guarantee.ts";
import {
  type Finding,
  type Property,
  runCheck,
} from "../../../../properties/contracts/property.ts";
import {
  getSettingValues,
  getSystemChecks,
  getSystemTiming,
} from "../../../../properties/contracts/system-checks.ts";
import { getDrainTime } from "../../../../properties/facts/machine-load.ts";
import type { FaultPeriod } from "../../../../sim/client/history.ts";
import type { QueueLoad } from "../../../../sim/kernel/observer.ts";
import type { Simulation } from "../../../../sim/kernel/simulation.ts";
import type { Duration, SimTime } from "../../../../sim/kernel/time.ts";
import { isBrokenOnPurpose } from "../../overrides/under-random-faults.ts";
import type { Case } from "../../scenario.ts";
import type { Assembled } from "../prepare/assemble.ts";
import { OverdueGuarantee } from "./overdue-guarantee.ts";
import { watchProgress } from "./progress-watch.ts";

export type Observations = Pick<RunConditions, "history" | "world" | "marks" | "lastMarked">;

export class GuaranteeWatch {
  /** The guarantees that could not be checked, because the wait for them would be too long. */
  readonly abandoned = new Set<Guarantee>();
  /**
   * The guarantees that applied and failed at an estimated deadline. No later exemption counts,
   * because the wait itself could cause one, for example by outlasting a retention period.
   */
  readonly overdue = new Map<Guarantee, OverdueGuarantee>();
  /** The results of the checks of the final state, as of the last poll. */
  readonly findings = new Map<Property, Finding>();
  /** `watchProgress` fills this in during the workload. */
  readonly progress = { periods: [] as FaultPeriod[] };
  /** The machines' queues at the end of the workload. */
  workloadQueues: readonly QueueLoad[] = [];
  private drainedAt = Number.NEGATIVE_INFINITY;
  private readonly inspections: ReturnType<typeof watchProgress>;
  private nextInspection: SimTime | undefined;
  private readonly assembled: Assembled;
  private readonly observe: () => Observations;
  private readonly guarantees: readonly Guarantee[];
  /** The last poll at which each check held. */
  private readonly heldAt = new Map<Guarantee, number>();
  private finalReadsAt: number;
  /** Excludes the wait for convergence, which would otherwise keep postponing its own deadline. */
  private plannedReadsAt: number;
  /** When the backlog of background work last reached a new minimum. */
  private progressedAt: number;
  private minBacklog: number | undefined;

  constructor(scenarioCase: Case, assembled: Assembled, observe: () => Observations) {
    this.assembled = assembled;
    this.observe = observe;
    this.finalReadsAt = assembled.phases.auditAt;
    this.plannedReadsAt = this.finalReadsAt;
    this.progressedAt = assembled.phases.loadEnds;
    const declared = getSystemChecks(assembled.system).guarantees ?? [];
    // A control run is checked only against its own expectations.
    this.guarantees = isBrokenOnPurpose(scenarioCase)
      ? []
      : declared.filter(({ kind }) => kind === "convergence" || kind === "recovery");
    this.inspections = watchProgress(assembled, () => this.describeRun(), this.progress);
    this.nextInspection = this.inspections.next().value;
  }

  /** Runs a part of the workload, and pauses wherever the progress check inspects the system. */
  runWorkload(simulation: Simulation, until: SimTime): void {
    for (;;) {
      const stop = Math.min(until, this.nextInspection ?? until) as SimTime;
      this.assembled.lateTargets?.follow(simulation, stop);
      simulation.runUntil(stop);
      if (stop !== this.nextInspection) return;
      this.nextInspection = this.inspections.next().value;
    }
  }

  /** Whether the final reads may start at this time. */
  isReadyForReads(finalReadsAt: number): boolean {
    this.finalReadsAt = finalReadsAt;
    const run = this.updateProgress();
    return this.guarantees.every((guarantee) => {
      const isHistoryCheck = guarantee.property.kind === "history";
      if (!isHistoryCheck && guarantee.precedesFinalReads !== true) return true;
      const deadline = this.getDeadline(guarantee, run);
      if (isHistoryCheck)
        this.plannedReadsAt = Math.max(this.plannedReadsAt, Math.min(deadline, finalReadsAt));
      else if (this.needsConfirmation(guarantee, finalReadsAt >= deadline))
        return this.confirm(guarantee, deadline, run);
      if (finalReadsAt >= deadline || !applies(guarantee, run)) return true;
      // A history check examines the final reads themselves, so they wait for its deadline.
      if (!isDueTooLate(deadline, run)) return !isHistoryCheck && this.poll(guarantee, run);
      if (isHistoryCheck) this.abandoned.add(guarantee);
      return true;
    });
  }

  /** Whether the final reads have shown no recovery yet, and the run still waits for one. */
  awaitsFinalReads(): boolean {
    return this.guarantees.some((each) => {
      if (each.property.kind !== "history") return false;
      if (!this.needsConfirmation(each, !this.abandoned.has(each))) return false;
      return !this.confirm(each, this.finalReadsAt, this.describeRun());
    });
  }

  /** Whether the run may end: each final-state check holds, has finally failed or is abandoned. */
  isQuiet(): boolean {
    const run = this.updateProgress();
    this.findings.clear();
    // Poll every check, without stopping at the first failure, so that all results are recorded.
    const results = this.guarantees.map((each) => {
      if (each.property.kind !== "final") return true;
      this.abandoned.delete(each);
      const deadline = this.getDeadline(each, run);
      if (this.needsConfirmation(each, run.world.now >= deadline))
        return this.confirm(each, deadline, run);
      if (run.world.now >= deadline || !applies(each, run) || this.poll(each, run)) return true;
      if (isDueTooLate(deadline, run)) this.abandoned.add(each);
      return this.abandoned.has(each);
    });
    return results.every(Boolean);
  }

  /** Whether checks of the final state fail now, although each of them held at an earlier poll. */
  hasRelapsed(): boolean {
    const run = this.describeRun();
    this.findings.clear();
    const failing = this.guarantees.filter(
      (each) =>
        each.property.kind === "final" &&
        !this.abandoned.has(each) &&
        applies(each, run) &&
        !this.poll(each, run),
    );
    return failing.length > 0 && failing.every((each) => this.heldAt.has(each));
  }

  describeRun(): RunConditions {
    const { system, schedule, deployment, clientGroups, phases } = this.assembled;
    const { loadEnds, auditAt, end } = phases;
    const observations = this.observe();
    return {
      ...observations,
      settings: getSettingValues(system),
      faults: schedule.filter(({ from }) => from < loadEnds),
      falseFlushes: observations.world.falseFlushes?.(),
      machines: deployment.machines,
      hasConnections: this.assembled.network.connections !== undefined,
      workloads: clientGroups.map(({ workload }) => workload),
      loadEnds,
      settle: (this.finalReadsAt - loadEnds) as Duration,
      plannedEnd: this.plannedReadsAt + end - auditAt,
      progressedAt: this.progressedAt,
    };
  }

  /** Only a new low counts as progress, so a backlog that rises and falls cannot prolong the wait. */
  private updateProgress(): RunConditions {
    const run = this.describeRun();
    const backlog = getSystemChecks(this.assembled.system).measureBacklog?.(run.world) ?? 0;
    if (backlog < (this.minBacklog ?? backlog)) this.progressedAt = run.world.now;
    this.drainedAt = getDrainTime(run.world);
    this.minBacklog = Math.min(backlog, this.minBacklog ?? backlog);
    return { ...run, progressedAt: this.progressedAt };
  }

  private getDeadline({ kind, property, dueAt }: Guarantee, run: RunConditions): number {
    // Replicas can converge only after the last write, but service can resume during the workload.
    const from =
      kind === "recovery" && property.kind === "history" ? getHealingTime(run) : run.loadEnds;
    const { recovery, failover } = getSystemTiming(this.assembled.system);
    // The recovery time allows for delays of up to a failover.
    const deliveredAt = findLastDelivery(run, failover);
    // Like a fault, a saturated queue must end before the system can recover.
    return Math.max(
      dueAt?.(run) ?? from + recovery,
      Math.max(this.drainedAt, deliveredAt) + recovery,
    );
  }

  private needsConfirmation(guarantee: Guarantee, isDue: boolean): boolean {
    const { system, phases } = this.assembled;
    if (phases.hasStrictDeadlines) return false;
    return (
      (isDue || this.overdue.has(guarantee)) &&
      hasEstimatedDeadline(guarantee, getSystemChecks(system))
    );
  }

  /** Polls a guarantee that is due, and returns false if the run must keep waiting for it. */
  private confirm(guarantee: Guarantee, deadline: number, run: RunConditions): boolean {
    if (!this.overdue.has(guarantee) && !applies(guarantee, run)) return true;
    const finding = this.evaluate(guarantee, run);
    if (finding.verdict !== "broken") return true;
    const { now } = run.world;
    // The decision on the final reads is made shortly before they are due.
    if (!this.overdue.has(guarantee) && now >= deadline) {
      const dueAt = Math.max(deadline, this.heldAt.get(guarantee) ?? 0);
      this.overdue.set(guarantee, new OverdueGuarantee(dueAt, finding, now));
    }
    return this.overdue.get(guarantee)?.hasWaitEnded(deadline, run) ?? false;
  }

  /** An unknown result counts as passing. */
  private poll(guarantee: Guarantee, run: RunConditions): boolean {
    return this.evaluate(guarantee, run).verdict !== "broken";
  }

  /** Runs a guarantee's check and records its result. */
  private evaluate(guarantee: Guarantee, run: RunConditions): Finding {
    const { world, marks, history } = run;
    const check = guarantee.withHints?.(run) ?? guarantee.property;
    const finding =
      check.kind === "final" ? runCheck(check, world, marks) : runCheck(check, history);
    if (check.kind === "final") this.findings.set(check, finding);
    if (finding.verdict === "holds") this.heldAt.set(guarantee, world.now);
    this.overdue.get(guarantee)?.record(finding, world.now);
    return finding;
  }
}

/** A message that a fault has delayed stays in transit after the fault ends. */
const findLastDelivery = ({ faults, loadEnds }: RunConditions, allowedDelay: number): number =>
  Math.max(
    ...faults.flatMap((each) => {
      if (!("delay" in each)) return [];
      const excess = each.delay + ("jitter" in each ? each.jitter : 0) - allowedDelay;
      return excess > 0 ? Math.min(each.until, loadEnds) + excess : [];
    }),
  );

const applies = (guarantee: Guarantee, run: RunConditions): boolean =>
  guarantee.isRelevant?.(run) !== false && !guarantee.exemption?.(run);
