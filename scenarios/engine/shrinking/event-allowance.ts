/**
 * A hard limit on the work of one search. A budget only stops the search for smaller runs, and does
 * not limit the runs that record the failure and confirm the result.
 */

/** Preparing and checking a run costs about as much as this many events. */
const eventsPerRun = 500;

/** The share that is kept for the runs that confirm the result. */
const reservedShare = 1 / 5;

export class AllowanceExceeded extends Error {}

export class EventAllowance {
  remaining: number;
  private readonly reserve: number;

  constructor(events: number) {
    this.remaining = events;
    this.reserve = events * reservedShare;
  }

  /** True once the search must stop looking for smaller runs. */
  get isLow(): boolean {
    return this.remaining <= this.reserve;
  }

  /** @throws AllowanceExceeded if nothing remains, so that a run that was cut short is never used */
  chargeRun(events: number): void {
    this.remaining -= events + eventsPerRun;
    if (this.remaining <= 0) throw new AllowanceExceeded();
  }
}
