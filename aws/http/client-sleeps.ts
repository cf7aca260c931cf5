/**
 * Turns an external program's pauses (observed real time) into sleeps (simulated time). A busy
 * machine also causes pauses, so each one is compared with the same pause in an earlier run.
 * A pause lasts until the next API request. A control request, which goes to the server's own
 * `/_quorate` endpoint (for example to advance the clock), has no operation and does not end it.
 */

/** The simulated milliseconds before each API request, by its number. Retries share the number. */
export type Sleeps = ReadonlyMap<number, number>;

export interface Pause {
  /** The operation that followed the pause. Undefined if only a control request did. */
  readonly operation: string | undefined;
  readonly ms: number;
}

/** Has an entry for every request of a run, with 0 ms if the program did not pause. */
export type Pauses = ReadonlyMap<number, Pause>;

export interface SleepOptions {
  /** The sleeps to replay. They are simulated whether or not the program pauses. */
  readonly sleeps: Sleeps;
  /** While the program repeats the requests of the earlier run, these limit its sleeps. */
  readonly earlierPauses?: Pauses | undefined;
  /** Shorter pauses are reported, but not simulated. */
  readonly minSleepMs?: number | undefined;
}

export interface SleepReport {
  readonly pauses: Pauses;
  readonly sleeps: Sleeps;
  /** Whether a pause was simulated although the earlier run could not confirm it. */
  readonly hasUnconfirmedSleep: boolean;
}

/** A client often needs less than this for itself, to load code or to create an SDK client. */
const minPauseMs = 100;
/** Pauses are rounded down to a multiple of this, which removes the overhead of the request. */
const stepMs = 50;
/** A timer can fire slightly early. */
const toleranceMs = 2;

export class SleepDetector {
  private readonly options: SleepOptions;
  private readonly pauses = new Map<number, Pause>();
  private readonly sleeps = new Map<number, number>();
  private hasUnconfirmedSleep = false;
  private followsEarlierRun = true;
  /** The real time that has passed since the last API request. */
  private idleMs = 0;

  constructor(options: SleepOptions) {
    this.options = options;
  }

  get report(): SleepReport {
    const { pauses, sleeps, hasUnconfirmedSleep } = this;
    return { pauses, sleeps, hasUnconfirmedSleep };
  }

  /**
   * Records that the server was idle for `idleMs`, and returns the simulated milliseconds to wait.
   * The result is at least `minWaitMs`, the time that passes even without a pause.
   */
  recordIdleTime(request: number, operation: string | undefined, idleMs: number, minWaitMs = 0) {
    this.idleMs += idleMs;
    const observedMs = Math.floor((this.idleMs + toleranceMs) / stepMs) * stepMs;
    if (operation !== undefined) this.idleMs = 0;
    const isPause = observedMs >= minPauseMs && observedMs > minWaitMs;
    const pause = { operation, ms: isPause ? observedMs : 0 };
    this.pauses.set(request, pause);
    const sleepMs = this.chooseSleep(request, pause, observedMs);
    // A control request may already have simulated a part of this sleep.
    const remainingMs = sleepMs - (this.sleeps.get(request) ?? 0);
    if (remainingMs > 0) this.sleeps.set(request, sleepMs);
    return Math.max(minWaitMs, remainingMs);
  }

  /** Prefers a replayed sleep, then the confirmed part of the pause, and then the whole pause. */
  private chooseSleep(request: number, { operation, ms }: Pause, observedMs: number): number {
    const { sleeps: replayedSleeps, minSleepMs = 0 } = this.options;
    const confirmedMs = this.confirm(request, { operation, ms: ms < minSleepMs ? 0 : ms });
    const replayedMs = replayedSleeps.get(request);
    this.hasUnconfirmedSleep ||= replayedMs === undefined && confirmedMs === undefined;
    if (replayedMs === undefined) return confirmedMs ?? ms;
    // A control request simulates only the part of a replayed sleep that has really passed.
    return operation === undefined ? Math.min(replayedMs, observedMs) : replayedMs;
  }

  /** Returns the part of the pause that is a sleep, or undefined if the earlier run does not show it. */
  private confirm(request: number, { operation, ms }: Pause): number | undefined {
    const { earlierPauses = new Map<number, Pause>() } = this.options;
    const earlier = earlierPauses.get(request);
    this.followsEarlierRun &&=
      earlier !== undefined && (operation === undefined || operation === earlier.operation);
    if (this.followsEarlierRun) return Math.min(ms, earlier!.ms);
    // A longer polling loop changes the numbers of later requests, but not their sleeps.
    const isAlike = (other: Pause): boolean => other.operation === operation && other.ms === ms;
    return ms === 0 || [...earlierPauses.values()].some(isAlike) ? ms : undefined;
  }
}
