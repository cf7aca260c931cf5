import type { Script } from "./script.ts";
import type { FailingScript, ShrinkTarget, Trials } from "./trial.ts";

/** Returns a smaller script with which the check still fails, or else the same one. */
export type ShrinkPass = (
  failure: FailingScript,
  target: ShrinkTarget,
  trials: Trials,
) => FailingScript;

/** Keeps the smallest failing script that a pass has found so far. */
export class Reduction {
  best: FailingScript;
  private readonly trials: Trials;

  constructor(failure: FailingScript, trials: Trials) {
    this.best = failure;
    this.trials = trials;
  }

  get script(): Script {
    return this.best.script;
  }

  /** Returns true if the check still fails with the change. */
  keepIfFailing(change: Partial<Script>): boolean {
    const smaller = this.trials.findFailure({ ...this.script, ...change });
    this.best = smaller ?? this.best;
    return smaller !== undefined;
  }
}
