/**
 * Runs the calls of an external program in a simulated Region. The clock advances only while calls
 * are running, so the responses depend on the groups in which calls arrive and on the sleeps between
 * them, but not on the speed of the machine.
 */

import { toMs } from "../../sim/kernel/time.ts";
import type { CallRecord } from "../calls/call-record.ts";
import { nextLoopTurn } from "../clock/real.ts";
import type { OpenRegion } from "../live/open-region.ts";
import { ArrivalGroups } from "./arrival-groups.ts";
import type { SleepDetector } from "./client-sleeps.ts";
import type { CallPacing } from "./test-pacing.ts";

export interface ScheduledCall extends Pick<CallRecord, "operation" | "input"> {
  /** Resolves to the call's completed record. */
  execute(): Promise<CallRecord>;
}

interface WaitingCall extends ScheduledCall {
  resolve(record: CallRecord): void;
  reject(error: unknown): void;
}

interface SchedulerParts {
  readonly region: OpenRegion;
  readonly pacing: CallPacing;
  readonly sleeps: SleepDetector;
  readonly isSequential: boolean;
  /** Resolves after this much simulated time. */
  wait(milliseconds: number): Promise<void>;
  /** Returns the real time in milliseconds. */
  realNow(): number;
}

/**
 * Responses that are due within this much simulated time are sent together. A call that takes longer,
 * because a fault delays it, overlaps with the program's next calls.
 */
const responseWindowMs = 100;
const maxStepMs = 60_000;

export class CallScheduler {
  private readonly parts: SchedulerParts;
  private readonly groups: ArrivalGroups<WaitingCall>;
  private queue: Promise<unknown> = Promise.resolve();
  private runningCount = 0;
  private readonly completed: { readonly call: WaitingCall; readonly record: CallRecord }[] = [];
  private requestCount = 0;
  /** The real time of the last response, unless the server has been busy since. */
  private idleSince: number | undefined;
  private idleMs = 0;

  constructor(parts: SchedulerParts) {
    this.parts = parts;
    this.groups = new ArrivalGroups(parts.isSequential);
  }

  get hasOverlap(): boolean {
    return this.groups.hasOverlap;
  }

  call(call: ScheduledCall): Promise<CallRecord> {
    return new Promise((resolve, reject) => {
      this.groups.add({ ...call, resolve, reject });
      this.enqueue(() => this.runCalls()).catch(reject);
    });
  }

  /** Simulates the program's sleep so far, and then this many milliseconds. */
  skip(milliseconds: number): Promise<void> {
    return this.enqueue(async () => {
      const { sleeps } = this.parts;
      const sleep = sleeps.recordIdleTime(this.requestCount + 1, undefined, this.takeIdleTime());
      await this.advanceBy(sleep + milliseconds);
      this.idleSince = this.parts.realNow();
    });
  }

  async finish(): Promise<void> {
    await this.queue;
  }

  private enqueue(work: () => Promise<void>): Promise<void> {
    if (this.idleSince !== undefined) this.idleMs = this.parts.realNow() - this.idleSince;
    this.idleSince = undefined;
    const result = this.queue.then(work);
    this.queue = result.catch(() => {});
    return result;
  }

  private takeIdleTime(): number {
    const { idleMs } = this;
    this.idleMs = 0;
    this.idleSince = undefined;
    return idleMs;
  }

  /** Returns when the calls that have arrived, and those that overlap with them, have responses. */
  private async runCalls(): Promise<void> {
    if (this.groups.isEmpty) return;
    do {
      const group = await this.groups.take(this.runningCount > 0);
      await this.advanceBy(this.computeWait(group));
      for (const call of group) this.start(call);
      // A call that arrives now joins the running calls.
      const isDone = (): boolean => this.runningCount === 0 || !this.groups.isEmpty;
      await this.advanceUntil(() => isDone() || this.completed.length > 0);
      await this.advanceUntil(isDone, this.elapsed() + responseWindowMs);
      const completed = this.completed.splice(0);
      this.parts.pacing.add(completed.map(({ record }) => record));
      for (const { call, record } of completed) {
        this.groups.addResponse(record);
        call.resolve(record);
      }
    } while (this.runningCount > 0);
    if (this.groups.isEmpty) this.idleSince = this.parts.realNow();
  }

  /** Numbers a group's requests, and returns the simulated milliseconds to wait before it. */
  private computeWait(group: readonly WaitingCall[]): number {
    const { pacing, sleeps } = this.parts;
    let wait = Math.max(0, ...group.map((call) => pacing.getWait(call)));
    let idleMs = this.takeIdleTime();
    // A pause before a retry is the SDK's random backoff, which the pacing replaces.
    for (const { operation } of group.slice(pacing.expectedRetries)) {
      this.requestCount += 1;
      wait = sleeps.recordIdleTime(this.requestCount, operation, idleMs, wait);
      idleMs = 0;
    }
    return wait;
  }

  private start(call: WaitingCall): void {
    this.runningCount += 1;
    void call
      .execute()
      .then((record) => this.completed.push({ call, record }), call.reject)
      .finally(() => {
        this.runningCount -= 1;
      });
  }

  private async advanceBy(milliseconds: number): Promise<void> {
    if (milliseconds === 0) return;
    let isOver = false;
    void this.parts.wait(milliseconds).then(() => {
      isOver = true;
    });
    await this.advanceUntil(() => isOver);
  }

  private async advanceUntil(isDone: () => boolean, end = Number.POSITIVE_INFINITY): Promise<void> {
    const { region } = this.parts;
    if (isDone()) return;
    for (await nextLoopTurn(); !isDone(); await nextLoopTurn()) {
      if (region.pendingCallCount === 0) continue;
      const until = Math.min(end, this.elapsed() + maxStepMs);
      if (!region.advance(until) && until === end) return;
    }
  }

  private elapsed(): number {
    return toMs(this.parts.region.simulation.now);
  }
}
