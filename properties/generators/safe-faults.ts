import { createFault, type FaultSpec, getFaultEnd } from "../../sim/faults/schedule.ts";
import { defaultTiming, type Timing } from "../contracts/timing.ts";
import {
  getDestroyedMachine,
  isClockFault,
  keepsLastCopies,
  keepsLeaseBound,
} from "./fault-atlas.ts";
import * as parameters from "./fault-parameters.ts";
import type { FaultTargets } from "./fault-targets.ts";

interface SafetyRules {
  /** Machines whose clocks may exceed the system's tolerance. */
  readonly wild?: readonly string[];
  /** Whether the last copies of a write may be destroyed. */
  readonly destructive?: boolean;
  readonly timing?: Timing;
  readonly planned?: readonly FaultSpec[];
  /** The minimum gap between two faults of the same kind on the same target. */
  readonly quiet?: number;
}

/** Keeps as many candidates as the rules of `fault-atlas.ts` allow together, in their order. */
export function selectSafeFaults(
  candidates: readonly FaultSpec[],
  targets: FaultTargets,
  {
    wild: skewableMachines = [],
    destructive = false,
    timing = defaultTiming,
    planned = [],
    quiet = parameters.quiet,
  }: SafetyRules,
): FaultSpec[] {
  const clockFaultGap =
    (parameters.toleratedClocks.apart * timing.failover) / defaultTiming.failover;
  // If the planned faults already endanger the last copy of some data, only faults that destroy no
  // data are added.
  const isPlanSafe = keepsLastCopies(planned, targets, timing.rebuild);
  // Faults that destroy data are rare and exclude many nearby faults, so they are selected first.
  const destroyers = candidates.filter((spec) => getDestroyedMachine(spec) !== undefined);
  const otherFaults = candidates.filter((spec) => getDestroyedMachine(spec) === undefined);
  const chosen: FaultSpec[] = [];
  for (const spec of [...destroyers, ...otherFaults]) {
    const combined = [...planned, ...chosen, spec];
    if (!keepsMinGap(chosen, spec, quiet)) continue;
    if (isClockFault(spec) && !keepsLeaseBound(combined, skewableMachines, clockFaultGap)) continue;
    const isSafe = isPlanSafe
      ? keepsLastCopies(combined, targets, timing.rebuild)
      : getDestroyedMachine(spec) === undefined;
    if (destructive || isSafe) chosen.push(spec);
  }
  return candidates.filter((spec) => chosen.includes(spec));
}

/** Whether the fault keeps the minimum gap from selected faults of the same kind and target. */
function keepsMinGap(chosen: readonly FaultSpec[], spec: FaultSpec, quiet: number): boolean {
  const { about: targetName } = createFault(spec);
  return chosen
    .filter(({ kind, from }) => kind === spec.kind && from <= getFaultEnd(spec) + quiet)
    .filter((other) => getFaultEnd(other) + quiet >= spec.from)
    .every((other) => createFault(other).about !== targetName);
}
