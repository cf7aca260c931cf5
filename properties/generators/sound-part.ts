import { endOf, type FaultSpec, faultOf } from "../../sim/faults/schedule.ts";
import { defaultTiming, type Timing } from "../timing.ts";
import { destroyedBy, isClockFault, keepsLastCopies, keepsLeaseBound } from "./fault-atlas.ts";
import * as parameters from "./fault-parameters.ts";
import type { Targets } from "./fault-targets.ts";

interface SafetyRules {
  /** Machines whose clocks may exceed the system's tolerance. */
  readonly wild?: readonly string[];
  /** Whether the last copies of a write may be destroyed. */
  readonly destructive?: boolean;
  readonly timing?: Timing;
  /** Faults that the run has in any case. */
  readonly planned?: readonly FaultSpec[];
  /** The minimum gap between two faults of the same kind on the same target. */
  readonly quiet?: number;
}

/** Keeps as many candidates as the rules of `fault-atlas.ts` allow together, in their order. */
export function soundPart(
  candidates: readonly FaultSpec[],
  targets: Targets,
  {
    wild = [],
    destructive = false,
    timing = defaultTiming,
    planned = [],
    quiet = parameters.quiet,
  }: SafetyRules,
): FaultSpec[] {
  const apart = (parameters.tameClocks.apart * timing.failover) / defaultTiming.failover;
  // If the planned faults already break the rule, the only way not to make it worse is to destroy nothing more.
  const isPlanSafe = keepsLastCopies(planned, targets, timing.rebuild);
  // What destroys is rare, and forbids much around it: it chooses first.
  const eager = candidates.filter((spec) => destroyedBy(spec) !== undefined);
  const rest = candidates.filter((spec) => destroyedBy(spec) === undefined);
  const chosen: FaultSpec[] = [];
  for (const spec of [...eager, ...rest]) {
    const longer = [...planned, ...chosen, spec];
    if (!keepsQuiet(chosen, spec, quiet)) continue;
    if (isClockFault(spec) && !keepsLeaseBound(longer, wild, apart)) continue;
    const isSafe = isPlanSafe
      ? keepsLastCopies(longer, targets, timing.rebuild)
      : destroyedBy(spec) === undefined;
    if (destructive || isSafe) chosen.push(spec);
  }
  return candidates.filter((spec) => chosen.includes(spec));
}

/** Two faults of one kind on one target do not touch. */
function keepsQuiet(chosen: readonly FaultSpec[], spec: FaultSpec, quiet: number): boolean {
  const { about } = faultOf(spec);
  return chosen
    .filter(({ kind, from }) => kind === spec.kind && from <= endOf(spec) + quiet)
    .filter((other) => endOf(other) + quiet >= spec.from)
    .every((other) => faultOf(other).about !== about);
}
