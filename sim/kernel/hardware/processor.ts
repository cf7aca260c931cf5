import { type Duration, ms, type SimTime, seconds } from "../time.ts";

/**
 * A queue is saturated if it holds 1 s of work, or at least 100 ms that amount to `minJobs` jobs.
 * Random arrivals rarely queue 50 jobs below 90% load.
 */
const [longBacklog, minBacklog] = [seconds(1), ms(100)];

/**
 * Several cores that share a FIFO queue, or a disk's one write channel. Admitted work is never
 * withdrawn, so the model stores only the time at which each core becomes free.
 */
export class Processor {
  /** See `QueueLoad`. */
  work = 0;
  maxBacklog = 0;
  saturatedFrom: number | undefined;
  saturatedUntil = Number.NEGATIVE_INFINITY;

  private readonly freeAt: Float64Array;
  private readonly minJobs: number;

  constructor(cores: number, minJobs = 50) {
    this.minJobs = minJobs;
    this.freeAt = new Float64Array(cores).fill(Number.NEGATIVE_INFINITY);
  }

  /**
   * Queues work that arrives now and returns its completion time. An idle core has a head start of
   * `included`, which shortens delays but does not raise the throughput.
   */
  admit(now: SimTime, service: Duration, included = 0): SimTime {
    const { freeAt } = this;
    let core = 0;
    for (let other = 1; other < freeAt.length; other++) {
      if (freeAt[other]! < freeAt[core]!) core = other;
    }
    const done = Math.max(now - included, freeAt[core]!) + service;
    freeAt[core] = done;
    this.work += service / freeAt.length;
    const backlog = done - now;
    if (backlog > this.maxBacklog) this.maxBacklog = backlog;
    if (backlog >= minBacklog && backlog >= Math.min(longBacklog, this.minJobs * service)) {
      this.saturatedFrom ??= now;
      this.saturatedUntil = Math.max(this.saturatedUntil, done);
    }
    return Math.max(now, done) as SimTime;
  }

  /** Delays unfinished work by the length of a pause from `from` to `until`. */
  stall(from: SimTime, until: SimTime): void {
    for (let core = 0; core < this.freeAt.length; core++) {
      if (this.freeAt[core]! > from) this.freeAt[core]! += until - from;
    }
    if (this.saturatedUntil > from) this.saturatedUntil += until - from;
  }

  /** Discards all queued work. */
  reset(now = 0): void {
    this.freeAt.fill(Number.NEGATIVE_INFINITY);
    this.saturatedUntil = Math.min(this.saturatedUntil, now);
  }
}
