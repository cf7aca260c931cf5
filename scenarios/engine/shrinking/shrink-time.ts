import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { type Duration, ms, seconds } from "../../../sim/kernel/time.ts";
import { faultsUntil } from "../overrides/cut-short.ts";
import { type Draw, windowLength } from "./draw.ts";
import { Reduction } from "./reduction.ts";
import type { Script } from "./script.ts";
import type { Breach, Target, Trials } from "./trial.ts";

/**
 * Ends the workload earlier and removes idle time at the start. The recovery period never gets shorter,
 * because a correct system also fails to converge or recover when it has too little time.
 */
export function shrinkTime(breach: Breach, target: Target, trials: Trials): Breach {
  return startEarlier(endEarlier(breach, target, trials), trials);
}

export function endEarlier(breach: Breach, _target: Target, trials: Trials): Breach {
  const { script, found } = breach;
  const reduction = new Reduction(breach, trials);
  const last = listStarts(script).reduce((max, start) => Math.max(max, start), 0);
  [last / 2, (3 * last) / 4, last + ms(1), (found.at ?? script.length) + ms(1), last + seconds(1)]
    .map((end) => ms(Math.ceil(end / 1_000)))
    .filter((length) => length > 0 && length < script.length)
    .sort((one, other) => one - other)
    .some((length) =>
      reduction.attempt({
        operations: script.operations.filter(({ at }) => at < length),
        faults: faultsUntil(script.faults, length),
        ...changeLength(breach, length),
      }),
    );
  return reduction.best;
}

/**
 * Settings can schedule work at fixed times, such as a node that joins. A check that fails at the end of
 * the run may depend on that work being finished, so the end of its run stays where it is.
 */
function changeLength(
  { script, found }: Breach,
  length: number,
): Pick<Script, "length" | "settle"> {
  const end = script.length + script.settle;
  const keepsEnd = found.kind === "final" || (found.at ?? end) >= end;
  return {
    length: length as Duration,
    settle: keepsEnd ? ((end - length) as Duration) : script.settle,
  };
}

const listStarts = ({ operations, faults }: Script): number[] => [
  ...operations.map(({ at }) => at),
  ...faults.map(({ from }) => from),
];

function startEarlier(breach: Breach, trials: Trials): Breach {
  const { script } = breach;
  const reduction = new Reduction(breach, trials);
  const first = listStarts(script).reduce((min, start) => Math.min(min, start), script.length - 1);
  [0, ms(100), ms(500), seconds(1), seconds(2), seconds(5)]
    // Whole windows, so that pinned draws of background work can move too.
    .map((wait) => Math.floor((first - wait) / windowLength) * windowLength)
    .filter((by) => by > 0)
    .some((by) =>
      reduction.attempt({ ...shifted(script, by), ...changeLength(breach, script.length - by) }),
    );
  return reduction.best;
}

const shifted = ({ operations, faults, draws }: Script, by: number): Partial<Script> => ({
  operations: operations.map((operation) => ({ ...operation, at: operation.at - by })),
  faults: faults.map((spec) => shiftedFault(spec, by)),
  ...(draws && { draws: { ...draws, pinned: draws.pinned.flatMap((pin) => shiftedPin(pin, by)) } }),
});

function shiftedPin(pin: Draw, by: number): Draw[] {
  if (pin.window === undefined) return [pin];
  return pin.window < by ? [] : [{ ...pin, window: pin.window - by }];
}

function shiftedFault(spec: FaultSpec, by: number): FaultSpec {
  const from = (spec.from - by) as Duration;
  if (spec.kind === "clock-jump") return { ...spec, from };
  return { ...spec, from, until: (spec.until - by) as Duration };
}
