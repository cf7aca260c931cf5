import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { type Duration, ms, seconds } from "../../../sim/kernel/time.ts";
import { truncateFaults } from "../overrides/shorten-scenario.ts";
import { type Draw, windowLength } from "./draw.ts";
import { Reduction, type ShrinkPass } from "./reduction.ts";
import type { Script } from "./script.ts";
import type { FailingScript, Trials } from "./trial.ts";

/**
 * Ends the workload earlier and removes idle time at the start. The recovery period never gets shorter,
 * because a correct system also fails to converge or recover when it has too little time.
 */
export const shrinkTime: ShrinkPass = (failure, target, trials) =>
  startEarlier(endEarlier(failure, target, trials), trials);

/** Keeps the shortest of a few candidate lengths, in whole ms, with which the check still fails. */
export const endEarlier: ShrinkPass = (failure, _target, trials) => {
  const { script, found } = failure;
  const reduction = new Reduction(failure, trials);
  const lastStart = listStarts(script).reduce((max, start) => Math.max(max, start), 0);
  const lengths = [
    lastStart / 2,
    (3 * lastStart) / 4,
    lastStart + ms(1),
    (found.at ?? script.length) + ms(1),
    lastStart + seconds(1),
  ]
    .map((end) => ms(Math.ceil(end / 1_000)))
    .filter((length) => length > 0 && length < script.length)
    .sort((one, other) => one - other);
  for (const length of lengths) {
    const operations = script.operations.filter(({ at }) => at < length);
    const faults = truncateFaults(script.faults, length, length);
    const steps = script.steps && { steps: script.steps.filter(({ at }) => at < length) };
    if (reduction.keepIfFailing({ operations, faults, ...steps, ...changeLength(failure, length) }))
      break;
  }
  return reduction.best;
};

/**
 * Returns the script's new workload length and settle time. If the check fails at the end of the
 * run, the settle time grows so that the run ends at the same time. Such a check may depend on work
 * that settings schedule at fixed times, such as a node that joins.
 */
function changeLength(
  { script, found }: FailingScript,
  length: number,
): Pick<Script, "length" | "settle"> {
  const end = script.length + script.settle;
  const keepsEnd = found.kind === "final" || (found.at ?? end) >= end;
  return {
    length: length as Duration,
    settle: keepsEnd ? ((end - length) as Duration) : script.settle,
  };
}

const listStarts = ({ operations, faults, steps = [] }: Script): number[] => [
  ...[...operations, ...steps].map(({ at }) => at),
  ...faults.map(({ from }) => from),
];

function startEarlier(failure: FailingScript, trials: Trials): FailingScript {
  const { script } = failure;
  // A step belongs to the deployment, so a script cannot move it.
  if (script.steps?.length) return failure;
  const reduction = new Reduction(failure, trials);
  const firstStart = listStarts(script).reduce(
    (min, start) => Math.min(min, start),
    script.length - 1,
  );
  const idleTimes = [0, ms(100), ms(500), seconds(1), seconds(2), seconds(5)];
  for (const idleTime of idleTimes) {
    // Shift by whole time windows. The stored random values (pinned draws) of background work are
    // identified by their window, so they can then be shifted too.
    const offset = Math.floor((firstStart - idleTime) / windowLength) * windowLength;
    if (offset <= 0) continue;
    const lengths = changeLength(failure, script.length - offset);
    if (reduction.keepIfFailing({ ...shiftScript(script, offset), ...lengths })) break;
  }
  return reduction.best;
}

const shiftScript = ({ operations, faults, draws }: Script, offset: number): Partial<Script> => ({
  operations: operations.map((operation) => ({ ...operation, at: operation.at - offset })),
  faults: faults.map((spec) => shiftFault(spec, offset)),
  ...(draws && {
    draws: { ...draws, pinned: draws.pinned.flatMap((pin) => shiftPin(pin, offset)) },
  }),
});

function shiftPin(pin: Draw, offset: number): Draw[] {
  if (pin.window === undefined) return [pin];
  return pin.window < offset ? [] : [{ ...pin, window: pin.window - offset }];
}

function shiftFault(spec: FaultSpec, offset: number): FaultSpec {
  const from = (spec.from - offset) as Duration;
  if (!("until" in spec)) return { ...spec, from };
  return { ...spec, from, until: (spec.until - offset) as Duration };
}
