import type { LocalTime } from "../time.ts";
import { Interner } from "./interner.ts";
import type { Outcome, TimerEffect } from "./local-steps.ts";

export interface ArmedTimer {
  readonly timer: string;
  /** The earliest time at which the timer can fire. */
  readonly due: number;
}

/** An upper bound on the number of timers that one player has at once. */
const maxTimers = 1024;

/** The ID of the empty timer set. */
export const noTimers = 0;

/** Interns the sets of timers that a player has running. Each set is sorted by timer name. */
export class Timers {
  private readonly sets = new Interner<readonly ArmedTimer[]>();
  private readonly fewer = new Map<number, number>();

  constructor() {
    this.sets.numberOf([]);
  }

  of(number: number): readonly ArmedTimer[] {
    return this.sets.valueOf(number);
  }

  /** Returns the ID of the set without the timer at `index`. */
  without(number: number, index: number): number {
    const key = number * maxTimers + index;
    let cached = this.fewer.get(key);
    if (cached === undefined) {
      cached = this.sets.numberOf(this.of(number).filter((_, at) => at !== index));
      this.fewer.set(key, cached);
    }
    return cached;
  }

  /** Returns the ID of the timer set after a step. The result is cached in the step's outcome. */
  after(number: number, { timers, timersAfter }: Outcome, now: LocalTime): number {
    if (timers.length === 0) return number;
    const cached = timersAfter.get(number);
    if (cached !== undefined) return cached;
    const changed = this.sets.numberOf(applyTimerEffects(timers, this.of(number), now));
    timersAfter.set(number, changed);
    return changed;
  }
}

function applyTimerEffects(
  effects: readonly TimerEffect[],
  armed: readonly ArmedTimer[],
  now: number,
): readonly ArmedTimer[] {
  let remaining = armed;
  for (const effect of effects) {
    remaining = remaining.filter(({ timer }) => timer !== effect.timer);
    if (effect.kind === "cancel-timer") continue;
    remaining = [...remaining, { timer: effect.timer, due: now + effect.min }];
  }
  return [...remaining].sort((one, other) => (one.timer < other.timer ? -1 : 1));
}
