import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import { removeChunks } from "./ddmin.ts";
import { Reduction } from "./reduction.ts";
import type { Breach, Target, Trials } from "./trial.ts";

export function removeFaults(breach: Breach, _target: Target, trials: Trials): Breach {
  const reduction = new Reduction(breach, trials);
  removeChunks(breach.script.faults, (faults) => reduction.attempt({ faults }));
  return reduction.best;
}

/** Removes faults, and then repeatedly halves the remaining ones from either end. */
export function shrinkFaults(breach: Breach, target: Target, trials: Trials): Breach {
  const reduction = new Reduction(removeFaults(breach, target, trials), trials);
  for (const index of reduction.script.faults.keys()) {
    for (let times = 0; times < maxHalvings; times += 1) {
      const { faults } = reduction.script;
      const isShorter = [endedSooner, begunLater].some((halve) => {
        const shorter = halve(faults[index]!);
        return shorter !== undefined && reduction.attempt({ faults: faults.with(index, shorter) });
      });
      if (!isShorter) break;
    }
  }
  return reduction.best;
}

const maxHalvings = 6;

/** In whole ms, for people to read; undefined for what cannot be shorter. */
function endedSooner(spec: FaultSpec): FaultSpec | undefined {
  const half = halfOf(spec);
  if (spec.kind === "clock-jump" || half === undefined) return undefined;
  return { ...spec, until: (spec.from + half) as Duration };
}

function begunLater(spec: FaultSpec): FaultSpec | undefined {
  const half = halfOf(spec);
  if (spec.kind === "clock-jump" || half === undefined) return undefined;
  return { ...spec, from: (spec.until - half) as Duration };
}

function halfOf(spec: FaultSpec): number | undefined {
  if (spec.kind === "clock-jump") return undefined;
  const length = spec.until - spec.from;
  const half = Math.ceil(length / 2_000) * 1_000;
  return half < length ? half : undefined;
}
