import { assert } from "../assert.ts";
import type { Duration, LocalTime, SimTime } from "../time.ts";

/**
 * One machine's clock. It starts at simulation time and can drift or jump. It keeps a monotonic
 * count separate from the wall-clock reading. Timers use the count, so drift affects them but jumps
 * do not.
 */
export class LocalClock {
  /**
   * At simulation time `since`, the count was `counted`. It has drifted by `partsPerMillion` since
   * then.
   */
  private since = 0;
  private counted = 0;
  private partsPerMillion = 0;
  private offset = 0;

  /** Returns the wall-clock reading. */
  read(now: SimTime): LocalTime {
    return (this.count(now) + this.offset) as LocalTime;
  }

  /** Returns the monotonic count in µs since the start, which is `read` without the jumps. */
  count(now: SimTime): number {
    const elapsed = now - this.since;
    if (this.partsPerMillion === 0) return this.counted + elapsed;
    return this.counted + elapsed + Math.floor((elapsed * this.partsPerMillion) / 1_000_000);
  }

  /** The earliest instant, not before `now`, at which `count` is at least `target`. */
  whenCounted(target: number, now: SimTime): SimTime {
    const remaining = target - this.counted;
    if (this.partsPerMillion === 0) return Math.max(now, this.since + remaining) as SimTime;
    const rate = 1 + this.partsPerMillion / 1_000_000;
    let when = Math.max(now, this.since + Math.floor(remaining / rate) - 1) as SimTime;
    // The division is accurate only to 1 or 2 µs, so step forward using the exact count.
    while (this.count(when) < target) when = (when + 1) as SimTime;
    return when;
  }

  jump(by: Duration): void {
    this.offset += by;
  }

  /** Sets the drift, in µs gained per second. It must be greater than -1,000,000. */
  drift(partsPerMillion: number, now: SimTime): void {
    assert(
      partsPerMillion > -1_000_000,
      `clock drift must be greater than -1,000,000 µs per second, got ${partsPerMillion}`,
    );
    this.counted = this.count(now);
    this.since = now;
    this.partsPerMillion = partsPerMillion;
  }
}
