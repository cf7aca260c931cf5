/** Finds the longest outage in one sequence of writes. */

import type { Duration, SimTime } from "../kernel/time.ts";
import { EarliestFirst } from "../parts/earliest-first.ts";

/** In µs. A shorter pause between writes is reported as an outage only if it fails a check. */
export const minOutage = 250_000;

/** In µs. A write that is served this soon after the workload was only in flight. */
const maxInFlight = 1_000_000;

export interface Outage {
  readonly from: SimTime;
  readonly until: SimTime;
  readonly length: Duration;
  /** No write was served between the outage and the end of the measured period. */
  readonly isUnfinished?: true;
  /** Set if the clients could still write to the table's other partitions. */
  readonly partition?: string;
}

export interface PendingWrite {
  readonly invoked: number;
  /** The time of the response or, after a failure, of the request's next attempt. */
  readonly pendingUntil: number;
  readonly servedAt: number | undefined;
  /** When this attempt or its first retry got a response other than a failure. Infinite if neither did. */
  readonly resolvedAt: number;
  /** True for the first attempt of a request that was slow or failed. */
  readonly startsWaiting: boolean;
}

type Period = { readonly from: number; readonly until: number };

interface TrackerOptions {
  /** Only an outage that overlaps this period counts. */
  readonly period?: Period | undefined;
  /** The clients are cut off in `period`, so even one write that hangs until its end shows an outage. */
  readonly isIsolated?: true;
  readonly faults: readonly Period[];
}

/**
 * Finds the longest outage among writes that are added in order of invocation. A wait is a period
 * with a write pending and none served, so every wait is a candidate outage.
 */
export class OutageTracker {
  private readonly from: number;
  private readonly until: number;
  private readonly options: TrackerOptions;
  /** The invocation times of served writes, in the order of their responses. */
  private readonly servedTimes = new EarliestFirst<number>();
  /** The start of the current wait, or undefined while nothing has been pending since the last write. */
  private waitStart: number | undefined;
  private waitEnd = Number.NEGATIVE_INFINITY;
  private waitingRequests = 0;
  private lastDeclinedAt = Number.NEGATIVE_INFINITY;
  /** The slow or failed attempts that began in the current wait, and the last such attempt's start. */
  private delayedAttempts = 0;
  private lastDelayedAt = Number.NEGATIVE_INFINITY;
  /** The longest time for which a single attempt hung before a later write overtook it. */
  private longestHang = 0;
  private readonly all: Outage[] = [];
  /** The outages in which at least two requests were waiting. */
  readonly allOfSeveral: Outage[] = [];
  private longest: Outage;
  /** The longest outage in which at least two requests were waiting. */
  private longestOfSeveral: Outage;

  constructor(from: SimTime, until: SimTime, options: TrackerOptions) {
    [this.from, this.until, this.options] = [from, until, options];
    this.longest = this.longestOfSeveral = { from, until: from, length: 0 as Duration };
  }

  /** Adds a throttled, aborted or rejected attempt. */
  addDeclined(invoked: number): void {
    this.lastDeclinedAt = invoked;
  }

  add(write: PendingWrite): void {
    const { invoked, pendingUntil, servedAt, startsWaiting } = write;
    if (pendingUntil < this.from) return;
    this.endWaitsUpTo(invoked);
    if (this.waitStart !== undefined && this.hasRecoveredBefore(write)) this.endWait(invoked);
    this.waitStart ??= Math.max(invoked, this.from);
    this.waitEnd = Math.max(this.waitEnd, pendingUntil);
    if (startsWaiting) this.waitingRequests += 1;
    if (servedAt === undefined || servedAt - invoked >= minOutage) {
      this.delayedAttempts += 1;
      this.lastDelayedAt = invoked;
    }
    if (servedAt !== undefined && servedAt >= this.from) this.servedTimes.put(servedAt, invoked);
  }

  finish() {
    this.endWaitsUpTo(this.until);
    const hasRecovered =
      this.lastDeclinedAt >= this.waitEnd + minOutage &&
      this.options.faults.every(({ until }) => until <= this.lastDeclinedAt);
    const length = Math.min(this.waitEnd, this.until) - (this.waitStart ?? this.until);
    // Writes must have failed until near the end, and not merely have been in flight at the end.
    const isOngoing =
      !hasRecovered &&
      this.waitingRequests >= 2 &&
      length >= Math.max(minOutage, this.until - this.waitEnd) &&
      (this.servedTimes.time ?? Number.POSITIVE_INFINITY) > this.until + maxInFlight;
    this.endWait(this.until, !hasRecovered);
    const { longest, longestOfSeveral, longestHang, all } = this;
    return { longest, longestOfSeveral, longestHang, all, isOngoing };
  }

  /** Decides whether the outage ended with the gap before this write, in which none was pending. */
  private hasRecoveredBefore({ invoked, resolvedAt }: PendingWrite): boolean {
    const { waitEnd, options } = this;
    const gap = invoked - waitEnd;
    if (gap < minOutage) return false;
    // Even a recovered database can be slow once, as when a router still has the old leader cached.
    if (resolvedAt - invoked < gap) return true;
    return options.faults.some(({ from }) => {
      if (from <= waitEnd || from > invoked + minOutage) return false;
      if (this.lastDeclinedAt >= waitEnd) return true;
      // An outage can outlast its fault, but writes then keep failing until the next one begins.
      const earlier = options.faults.filter((each) => each.from < from);
      const healedAt = Math.max(0, ...earlier.map(({ until }) => until));
      return healedAt < from && waitEnd < (healedAt + from) / 2;
    });
  }

  private endWaitsUpTo(time: number): void {
    const { servedTimes } = this;
    while ((servedTimes.time ?? Number.POSITIVE_INFINITY) <= time) {
      const servedAt = servedTimes.time!;
      if (servedTimes.take() > this.lastDelayedAt) this.dropOvertakenWrites(servedAt);
      this.endWait(servedAt);
    }
  }

  /** A write that still hangs after a later one was served does not show that the database is down. */
  private dropOvertakenWrites(time: number): void {
    const { isIsolated, period } = this.options;
    if (isIsolated && (time < period!.from || time >= period!.until)) return;
    if (this.waitEnd - time < minOutage) return;
    this.waitEnd = time;
    const length = time - (this.waitStart ?? time);
    if (this.delayedAttempts > 1 || length < minOutage) return;
    this.longestHang = Math.max(this.longestHang, length);
    this.waitStart = undefined;
  }

  /** Ends the current wait and keeps it if it is the longest. A pending write starts the next. */
  private endWait(time: number, isUnfinished = false): void {
    const { waitStart: from, waitEnd } = this;
    const isStillWaiting = waitEnd > time;
    const hadSeveralRequests = this.waitingRequests >= 2;
    this.waitStart = isStillWaiting ? time : undefined;
    this.waitingRequests = isStillWaiting ? 1 : 0;
    this.delayedAttempts = 0;
    if (from === undefined) return;
    const until = Math.min(time, waitEnd);
    const { period } = this.options;
    if (period !== undefined && (from >= period.until || until <= period.from)) return;
    const length = until - from;
    const isLongest = length > this.longest.length;
    const isLongestOfSeveral = hadSeveralRequests && length > this.longestOfSeveral.length;
    if (!isLongest && !isLongestOfSeveral && length < minOutage) return;
    const outage = { from, until, length, ...(isUnfinished && { isUnfinished }) } as Outage;
    if (length >= minOutage) this.all.push(outage);
    if (length >= minOutage && hadSeveralRequests) this.allOfSeveral.push(outage);
    if (isLongest) this.longest = outage;
    if (isLongestOfSeveral) this.longestOfSeveral = outage;
  }
}
