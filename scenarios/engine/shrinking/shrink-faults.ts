import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import { removeChunks } from "./ddmin.ts";
import { Reduction } from "./reduction.ts";
import type { FailingScript, ShrinkTarget, Trials } from "./trial.ts";

export function removeFaults(
  failure: FailingScript,
  _target: ShrinkTarget,
  trials: Trials,
): FailingScript {
  const reduction = new Reduction(failure, trials);
  removeChunks(failure.script.faults, (faults) => reduction.attempt({ faults }));
  return reduction.best;
}

/** Removes faults, and then repeatedly halves the remaining ones from either end. */
export function shrinkFaults(
  failure: FailingScript,
  target: ShrinkTarget,
  trials: Trials,
): FailingScript {
  const reduction = new Reduction(removeFaults(failure, target, trials), trials);
  for (const index of reduction.script.faults.keys()) {
    for (let times = 0; times < maxHalvings; times += 1) {
      const { faults } = reduction.script;
      const isShorter = [keepFirstHalf, keepSecondHalf].some((halve) => {
        const shorter = halve(faults[index]!);
        return shorter !== undefined && reduction.attempt({ faults: faults.with(index, shorter) });
      });
      if (!isShorter) break;
    }
  }
  return reduction.best;
}

const maxHalvings = 6;

/**
 * Halves the fault, rounding to whole ms for readability. Returns undefined if it cannot be
 * shorter.
 */
function keepFirstHalf(spec: FaultSpec): FaultSpec | undefined {
  const half = halveDuration(spec);
  if (spec.kind === "clock-jump" || half === undefined) return undefined;
  return { ...spec, until: (spec.from + half) as Duration };
}

function keepSecondHalf(spec: FaultSpec): FaultSpec | undefined {
  const half = halveDuration(spec);
  if (spec.kind === "clock-jump" || half === undefined) return undefined;
  return { ...spec, from: (spec.until - half) as Duration };
}

function halveDuration(spec: FaultSpec): number | undefined {
  if (spec.kind === "clock-jump") return undefined;
  const length = spec.until - spec.from;
  const half = Math.ceil(length / 2_000) * 1_000;
  return half < length ? half : undefined;
}
