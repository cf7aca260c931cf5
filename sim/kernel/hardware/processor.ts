import type { Duration, SimTime } from "../time.ts";

/**
 * One machine's processor: several cores that share a FIFO queue. Admitted work is never withdrawn,
 * so the model stores only the time at which each core becomes free.
 */
export class Processor {
  private readonly freeAt: Float64Array;

  constructor(cores: number) {
    this.freeAt = new Float64Array(cores);
  }

  /** Queues work that arrives now and returns its completion time. */
  admit(now: SimTime, service: Duration): SimTime {
    const { freeAt } = this;
    let core = 0;
    for (let other = 1; other < freeAt.length; other++) {
      if (freeAt[other]! < freeAt[core]!) core = other;
    }
    const done = Math.max(now, freeAt[core]!) + service;
    freeAt[core] = done;
    return done as SimTime;
  }

  /** Delays unfinished work by the length of a pause from `from` to `until`. */
  stall(from: SimTime, until: SimTime): void {
    for (let core = 0; core < this.freeAt.length; core++) {
      if (this.freeAt[core]! > from) this.freeAt[core]! += until - from;
    }
  }

  /** Discards all queued work. */
  reset(): void {
    this.freeAt.fill(0);
  }
}
