/**
 * Applies shrinking passes to a failing script, which is a run written as a list of requests and
 * faults. A trial runs a candidate script to see whether the check still fails. To save time, it
 * stops soon after the time of the failure. Its outcome counts only after a complete run has
 * confirmed it, and a run without the failure's cause has passed.
 */

import { ms, seconds } from "../../../sim/kernel/time.ts";
import type { Draw } from "./draw.ts";
import type { ShrinkPass } from "./reduction.ts";
import type { Script } from "./script.ts";
import type { FailingScript, ShrinkTarget, TrialOptions, Trials } from "./trial.ts";

/** The original failure disappears without its cause, so every smaller failure must do so too. */
export type Cause = "bug" | "timeline";

export class ShrinkSearch {
  /** The smallest confirmed failure. */
  best: FailingScript;
  private readonly target: ShrinkTarget;
  private readonly trials: Trials;
  private readonly cause: Cause | undefined;
  /** Returns the time at which a trial can stop, given the latest failure. */
  private readonly getStopTime: (failure: FailingScript) => number;
  /**
   * Set once a complete run has contradicted a shortened trial. From then on, every trial is
   * confirmed.
   */
  private confirmsEachTrial = false;
  /** The scripts that are known not to fail, as JSON, grouped by their list of pinned draws. */
  private readonly rejected = new WeakMap<readonly Draw[], Set<string>>();

  constructor(base: FailingScript, target: ShrinkTarget, trials: Trials, cause: Cause | undefined) {
    this.best = base;
    this.target = target;
    this.trials = trials;
    this.cause = cause;
    this.getStopTime =
      stopRules.find((rule) => trials.findFailure(base.script, { stopAt: rule(base) })) ??
      (() => Number.POSITIVE_INFINITY);
  }

  apply(passes: readonly ShrinkPass[]): void {
    let latest = this.best;
    const findFailure: Trials["findFailure"] = (script, options) => {
      const failure = this.runShortened(script, { stopAt: this.getStopTime(latest), ...options });
      latest = failure ?? latest;
      return failure;
    };
    // The counters are inherited, so that they stay current.
    const trials: Trials = Object.assign(Object.create(this.trials), { findFailure });
    const { script } = passes.reduce(
      (failure, pass) => pass(failure, this.target, trials),
      this.best,
    );
    if (script === this.best.script || this.keepIfConfirmed(script) || this.confirmsEachTrial)
      return;
    // The result of the shortened trials was not confirmed, so the passes start over.
    this.confirmsEachTrial = true;
    this.apply(passes);
  }

  /** Returns true if a complete run confirms the script's failure. */
  keepIfConfirmed(script: Script): boolean {
    const failure = this.runComplete(script);
    this.best = failure ?? this.best;
    return failure !== undefined;
  }

  private runComplete(script: Script): FailingScript | undefined {
    const failure = this.trials.findFailure(script, { ignoresBudget: true });
    return failure === undefined || (this.cause && failsWithout(this.cause, script, this.trials))
      ? undefined
      : failure;
  }

  private runShortened(script: Script, options: TrialOptions): FailingScript | undefined {
    if (this.trials.spent || options.recorder !== undefined)
      return this.trials.findFailure(script, options);
    // Skip scripts that are known not to fail, because later rounds repeat many trials of earlier
    // ones.
    const pins = script.draws?.pinned.length ? script.draws.pinned : noPins;
    const rejected = this.rejected.get(pins) ?? new Set();
    const key =
      script.operations.length > maxCachedOperations
        ? undefined
        : JSON.stringify({ ...script, draws: script.draws?.seed });
    if (key !== undefined && rejected.has(key)) return undefined;
    const shortTrialFailure = this.trials.findFailure(script, options);
    const failure =
      shortTrialFailure !== undefined && this.confirmsEachTrial
        ? this.runComplete(script)
        : shortTrialFailure;
    if (failure === undefined && key !== undefined) this.rejected.set(pins, rejected.add(key));
    return failure;
  }
}

const noPins: readonly Draw[] = [];

/**
 * The maximum number of requests in a script whose result is cached. Larger scripts are rarely
 * tried twice.
 */
const maxCachedOperations = 100;

/**
 * Returns the time until which a trial must run to see the failure. A check of the final state has
 * no time of its own and needs the whole recovery period.
 */
function getFailureTime({ script, found }: FailingScript): number {
  const { kind, at } = found;
  const isAtEnd = kind === "final" || at === undefined;
  return isAtEnd ? script.length + script.settle : Math.max(script.length, at);
}

/** The first rule with which the original failure still appears is used. */
const stopRules: readonly ((failure: FailingScript) => number)[] = [
  (failure) => getFailureTime(failure) + ms(200),
  (failure) => getFailureTime(failure) + seconds(2),
  // The failure may need the final reads, but not their whole time limit.
  ({ script }) => script.length + script.settle + ms(200),
];

export function failsWithout(cause: Cause, script: Script, trials: Trials): boolean {
  const control = cause === "bug" ? script : { ...script, faults: [], steps: [] };
  const options = { withoutBug: cause === "bug", ignoresBudget: true };
  return trials.findFailure(control, options) !== undefined;
}
