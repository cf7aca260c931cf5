/** Step-script commands that control time: `tick` and `timer`. */

import { after, type LocalTime } from "../../../sim/kernel/time.ts";
import {
  findRunningActor,
  formatStageTime,
  parseDurationArgument,
} from "./command-arguments.test-helper.ts";
import { dispatchEvent, printLine, type Stage } from "./manual-kernel.test-helper.ts";

/** `tick 250ms` advances the clock without firing any timer. */
export function tick(stage: Stage, [length]: readonly string[]): void {
  stage.now = after(stage.now, parseDurationArgument(length));
  printLine(stage, `now ${formatStageTime(stage.now)}`);
}

/**
 * `timer a detect` or `timer a detect at 1500ms` fires a timer, by default at its earliest time. A
 * timer may fire late, as on a paused machine, but never early.
 */
export function timer(stage: Stage, [name, timerName = "", at, instant]: readonly string[]): void {
  const actor = findRunningActor(stage, name);
  const earliest = actor.timers.get(timerName);
  if (earliest === undefined) return printLine(stage, `${name}  has no timer ${timerName}`);
  if (at !== undefined && at !== "at")
    throw new RangeError(`unexpected word "${at}": expected "at" and a time, such as "at 1200ms"`);
  const soonest = Math.max(earliest, stage.now) as LocalTime;
  const when = at === "at" ? (parseDurationArgument(instant) as number as LocalTime) : soonest;
  if (when < soonest) {
    throw new RangeError(
      `timer ${timerName} of ${name} cannot fire at ${formatStageTime(when)}: ` +
        `expected ${formatStageTime(soonest)} or later`,
    );
  }
  stage.now = when;
  actor.timers.delete(timerName);
  printLine(stage, `${name}  timer ${timerName} fires at ${formatStageTime(when)}`);
  dispatchEvent(stage, actor, { kind: "timer", timer: timerName });
}
