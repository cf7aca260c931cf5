import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import { type ListSearch, removeChunks, runSearch, searchByChunks } from "./ddmin.ts";
import { Reduction, type ShrinkPass } from "./reduction.ts";

/** Removes faults, and then steps. */
export const removeFaults: ShrinkPass = (failure, _target, trials) => {
  const reduction = new Reduction(failure, trials);
  removeChunks(failure.script.faults, (faults) => reduction.keepIfFailing({ faults }));
  removeChunks(failure.script.steps ?? [], (steps) => reduction.keepIfFailing({ steps }));
  return reduction.best;
};

export const shrinkFaults: ShrinkPass = (failure, _target, trials) => {
  const reduction = new Reduction(failure, trials);
  const search = searchSmallerFaults(failure.script.faults, halveTimedFault);
  runSearch(search, (faults) => reduction.keepIfFailing({ faults }));
  return reduction.best;
};

/**
 * Removes faults, and then repeatedly halves the remaining ones.
 *
 * @param halve lists the smaller versions of a fault, in the order in which they are tried
 */
export function* searchSmallerFaults<Fault>(
  original: readonly Fault[],
  halve: (fault: Fault) => readonly Fault[],
): ListSearch<Fault> {
  let faults = yield* searchByChunks(original);
  for (const index of faults.keys()) {
    for (let times = 0; times < maxHalvings; times += 1) {
      const before = faults;
      for (const smaller of halve(before[index]!)) {
        if (!(yield before.with(index, smaller))) continue;
        faults = before.with(index, smaller);
        break;
      }
      if (faults === before) break;
    }
  }
  return faults;
}

/** Lists the first and the second half of a fault, rounded up to whole ms for readability. */
export function halveTimedFault(spec: FaultSpec): readonly FaultSpec[] {
  if (!("until" in spec)) return [];
  const length = spec.until - spec.from;
  const half = Math.ceil(length / 2_000) * 1_000;
  const firstHalf = { ...spec, until: (spec.from + half) as Duration };
  const secondHalf = { ...spec, from: (spec.until - half) as Duration };
  return half < length ? [firstHalf, secondHalf] : [];
}

const maxHalvings = 6;
