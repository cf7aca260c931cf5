/** Released functions of the shrinker, whose trials had `breach` in place of `findFailure`. */

import type { ShrinkPass } from "../../scenarios/engine/shrinking/reduction.ts";
import { shrinkOperations as operations } from "../../scenarios/engine/shrinking/shrink.ts";
import { shrinkFaults as faults } from "../../scenarios/engine/shrinking/shrink-faults.ts";
import { shrinkTime as time } from "../../scenarios/engine/shrinking/shrink-time.ts";
import { shrinkTopology } from "../../scenarios/engine/shrinking/shrink-topology.ts";
import {
  type Trials as CurrentTrials,
  createTrials,
  type FailingScript,
  type ShrinkTarget,
} from "../../scenarios/engine/shrinking/trial.ts";

export type Trials = Omit<CurrentTrials, "findFailure"> & { breach: CurrentTrials["findFailure"] };

export function trialsOf(...options: Parameters<typeof createTrials>): Trials {
  const trials = createTrials(...options);
  return Object.assign(trials, { breach: trials.findFailure });
}

const adapt =
  (pass: ShrinkPass) => (failure: FailingScript, target: ShrinkTarget, trials: Trials) =>
    pass(failure, target, { ...trials, findFailure: (...trial) => trials.breach(...trial) });

export const shrinkFaults = adapt(faults);
export const shrinkOperations = adapt(operations);
export const shrinkPlaces = adapt(shrinkTopology);
export const shrinkTime = adapt(time);
