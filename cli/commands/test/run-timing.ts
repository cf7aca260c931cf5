/**
 * Chooses the start time and the sleeps of each run, so that neither a busy machine nor the date of a
 * replay changes a verdict.
 *
 * A pause is real time in which the command sent no request. Either the program slept or the machine
 * was slow, so the run is repeated. A pause that occurs again is confirmed, and is simulated as a
 * sleep. The first run has no faults, and later runs start from its confirmed pauses.
 */

import { formatMilliseconds } from "../../../aws/calls/call-fault.ts";
import type { SeedRun } from "../../../aws/calls/seed-search.ts";
import type { Pauses, Sleeps } from "../../../aws/http/client-sleeps.ts";
import type { ServedCalls, TestServerOptions } from "../../../aws/http/test-server.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import type { SeedRange } from "../../formats/run-types.ts";

export type Timing = Pick<
  TestServerOptions,
  "start" | "machineTime" | "sleeps" | "earlierPauses" | "minSleepMs" | "isSequential"
>;

type TimedRun = ServedCalls & Pick<SeedRun, "failure">;
type RunWithTiming<Run> = (timing: Timing) => Promise<Run>;

export interface TimingPlan {
  /** The value of `--start` in Unix milliseconds. */
  readonly givenStart: number | undefined;
  readonly sleeps: Sleeps;
  readonly seeds: SeedRange;
}

/** In a replay, a shorter pause that is not listed is attributed to a slow machine. */
const minReplaySleepMs = 400;
const maxRepeats = 3;

/** Returns the pauses with the lengths that were simulated. */
const toConfirmedPauses = ({ pauses, sleeps }: TimedRun): Pauses =>
  new Map([...pauses].map(([n, { operation }]) => [n, { operation, ms: sleeps.get(n) ?? 0 }]));

/** Finds a pause that the plan does not list, and that was not simulated at its full length. */
const findShortenedPause = ({ pauses, sleeps }: TimedRun, listedSleeps: Sleeps) =>
  [...pauses].find(
    ([request, { ms }]) => !listedSleeps.has(request) && ms > (sleeps.get(request) ?? 0),
  );

const replacedStartWarning =
  "The server's clock started at the machine's time instead of --start, because a table has TTL or the command reads a stream, and the command may compare their times with its own clock.";
const maxListedSleeps = 5;

function describeSleeps(sleeps: Sleeps): readonly string[] {
  if (sleeps.size > maxListedSleeps)
    return [`${counted(sleeps.size, "sleep")} of the command were simulated.`];
  return [...sleeps].map(
    ([request, length]) =>
      `The command's sleep of ${formatMilliseconds(length)} before request ${request} was simulated. Retries do not count as requests.`,
  );
}

export class RunTiming {
  private readonly plan: TimingPlan;
  private readonly now: () => Date;
  /** The start time of every run. Undefined if each run starts at the machine's time. */
  private start: number | undefined;
  private faultFreeRun: TimedRun | undefined;
  /** The first run that failed, while the search is replaying and shrinking it. */
  private failedRun: TimedRun | undefined;
  /** True while the seed of a replay command is running. */
  private isReplayedSeed = false;

  constructor(plan: TimingPlan, now: () => Date) {
    this.plan = plan;
    this.now = now;
    this.start = plan.givenStart ?? this.readMachineTime();
  }

  /** The sleeps of the run that failed, or else of the run without faults. */
  get sleeps(): Sleeps {
    return new Map([...this.plan.sleeps, ...((this.failedRun ?? this.faultFreeRun)?.sleeps ?? [])]);
  }

  /** `sleeps`, plus the fault-free run's sleeps after the point at which the failed run ended. */
  get replaySleeps(): Sleeps {
    const failedRunPauses = this.failedRun?.pauses;
    const laterSleeps = [...(this.faultFreeRun?.sleeps ?? [])].filter(
      ([n]) => !failedRunPauses?.has(n),
    );
    return new Map([...laterSleeps, ...this.sleeps].sort(([one], [other]) => one - other));
  }

  get warnings(): readonly string[] {
    const isStartReplaced = this.plan.givenStart !== undefined && this.start === undefined;
    return [
      ...(isStartReplaced ? [replacedStartWarning] : []),
      ...describeSleeps(this.sleeps),
      ...this.describeIgnoredPause(),
    ];
  }

  async run<Run extends TimedRun>(seed: number, runWith: RunWithTiming<Run>): Promise<Run> {
    if (this.failedRun !== undefined) return this.runAfterFailure(this.failedRun, runWith);
    const { givenStart, seeds } = this.plan;
    const isReplayCommand = givenStart !== undefined && seeds.first === seeds.last;
    this.isReplayedSeed = isReplayCommand && seeds.first === seed;
    const run =
      isReplayCommand && !this.isReplayedSeed
        ? await this.runBeforeReplay(runWith)
        : await this.runUntilConfirmed(runWith, isReplayCommand ? minReplaySleepMs : 0);
    this.faultFreeRun ??= run;
    if (run.failure !== undefined) this.failedRun = run;
    return run;
  }

  /**
   * Faults target the calls of the fault-free run, so a replay repeats that run first. Its sleeps may
   * precede different requests than the listed sleeps, but they are at least as long.
   */
  private async runBeforeReplay<Run extends TimedRun>(runWith: RunWithTiming<Run>): Promise<Run> {
    const { sleeps } = this.plan;
    const minSleepMs = Math.min(minReplaySleepMs, ...sleeps.values());
    const run = await this.runUntilConfirmed(runWith, minSleepMs);
    return this.mayHaveMissedSleep(run) ? this.runUntilConfirmed(runWith, 0, run.pauses) : run;
  }

  /** Later runs keep the sleeps of the run that failed, so that they are comparable. */
  private async runAfterFailure<Run extends TimedRun>(
    failedRun: TimedRun,
    runWith: RunWithTiming<Run>,
  ): Promise<Run> {
    const runWithPauses = (pauses: Pauses) =>
      runWith({ ...this.getTiming(pauses), sleeps: this.sleeps });
    const run = await runWithPauses(toConfirmedPauses(failedRun));
    // With fewer faults, the program can make other calls, whose pauses have not been seen yet.
    // The run is not repeated if the failed run's own pauses could not be confirmed.
    return run.failure !== undefined && run.hasUnconfirmedSleep && !failedRun.hasUnconfirmedSleep
      ? runWithPauses(toConfirmedPauses(run))
      : run;
  }

  /** @param knownPauses the pauses to start from if no fault-free run has finished yet */
  private async runUntilConfirmed<Run extends TimedRun>(
    runWith: RunWithTiming<Run>,
    minSleepMs: number,
    knownPauses?: Pauses,
  ): Promise<Run> {
    const { faultFreeRun } = this;
    const runWithPauses = (pauses?: Pauses) => runWith({ ...this.getTiming(pauses), minSleepMs });
    let run = await runWithPauses(faultFreeRun ? toConfirmedPauses(faultFreeRun) : knownPauses);
    let canConfirm = true;
    for (let repeats = 0; repeats < maxRepeats; repeats += 1) {
      const startedInPast = this.followMachineClock(run);
      // A failure may come from a sleep that the program makes only after a fault.
      const mayHaveNewSleep = repeats === 0 && faultFreeRun && this.mayHaveMissedSleep(run);
      if (!startedInPast && !mayHaveNewSleep && !(canConfirm && run.hasUnconfirmedSleep)) break;
      const hadPassed = run.failure === undefined;
      run = await runWithPauses(run.pauses);
      // Concurrent calls arrive in a different order in each run, so two equal outcomes are enough.
      canConfirm = !run.hasOverlap || hadPassed !== (run.failure === undefined);
    }
    return run;
  }

  private mayHaveMissedSleep(run: TimedRun): boolean {
    return run.failure !== undefined && findShortenedPause(run, this.plan.sleeps) !== undefined;
  }

  private describeIgnoredPause(): readonly string[] {
    const { isReplayedSeed, failedRun, plan } = this;
    const [request, pause] = (failedRun && findShortenedPause(failedRun, plan.sleeps)) ?? [];
    if (!isReplayedSeed || pause === undefined || pause.ms >= minReplaySleepMs) return [];
    return [
      `This replay did not simulate a pause of ${formatMilliseconds(pause.ms)} before request ${request}. If it is a new sleep, omit --start.`,
    ];
  }

  /**
   * A program that uses TTL or streams may compare the server's times with its own clock, so its runs
   * cannot start in the past. Returns true if this run did, and must therefore be repeated.
   */
  private followMachineClock({ dependsOnDate }: TimedRun): boolean {
    const { start, plan, faultFreeRun } = this;
    if (!dependsOnDate || start === undefined || start > this.readMachineTime()) return false;
    this.start = undefined;
    return plan.givenStart !== undefined || faultFreeRun !== undefined;
  }

  private getTiming(earlierPauses: Pauses | undefined): Timing {
    const { plan, faultFreeRun } = this;
    return {
      start: this.start ?? this.readMachineTime(),
      machineTime: this.now().getTime(),
      sleeps: plan.sleeps,
      earlierPauses,
      isSequential: faultFreeRun?.hasOverlap === false,
    };
  }

  /** TTL counts whole seconds, so runs that start on a whole second behave alike. */
  private readMachineTime(): number {
    return Math.floor(this.now().getTime() / 1000) * 1000;
  }
}
