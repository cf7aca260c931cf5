/**
 * Safety rules for generated faults, so that a failed check indicates a protocol bug rather than an
 * unsurvivable schedule. Faults must preserve the last copy of acknowledged data and the clock
 * bounds that leases rely on. Modeled on the fault atlas of TigerBeetle's simulator, which keeps
 * one good copy of everything.
 */

import { type FaultSpec, getFaultEnd, stopsMachine } from "../../sim/faults/schedule.ts";
import { listFaultTargets } from "../../sim/faults/unknown-targets.ts";
import { randomFaultRules } from "./draw-fault.ts";
import * as parameters from "./fault-parameters.ts";
import type { FaultTargets, Machine } from "./fault-targets.ts";

/**
 * Returns the storage machine whose data a fault destroys, or may destroy in combination with a
 * crash.
 */
export function getDestroyedMachine(spec: FaultSpec): string | undefined {
  // `confirmedToo` means that the disk also loses writes that it reported as flushed.
  const losesFlushedWrites = spec.kind === "lost-unsynced-writes" && spec.confirmedToo;
  return spec.kind === "wipe" || losesFlushedWrites ? spec.machine : undefined;
}

/**
 * Whether at most one storage machine loses its data, and no other storage machine is disrupted
 * from shortly before the loss until the first has recovered. `rebuild` is the time that a replica
 * needs to recover its data. Further faults on the same machine extend its recovery.
 */
export function keepsLastCopies(
  schedule: readonly FaultSpec[],
  targets: FaultTargets,
  rebuild: number = parameters.recovery,
): boolean {
  const destroyers = schedule.filter((spec) => getDestroyedMachine(spec) !== undefined);
  if (new Set(destroyers.map(getDestroyedMachine)).size > 1) return false;
  // The data of the only storage machine has no other copy.
  if (destroyers.length > 0 && targets.storage.length === 1) return false;
  return destroyers.every((destroyer) =>
    sparesOtherMachines(destroyer, schedule, targets, rebuild),
  );
}

function sparesOtherMachines(
  destroyer: FaultSpec,
  schedule: readonly FaultSpec[],
  targets: FaultTargets,
  rebuild: number,
): boolean {
  const victim = getDestroyedMachine(destroyer)!;
  const begin = destroyer.from - rebuild;
  const end = computeRecoveryEnd(victim, destroyer, schedule, targets, rebuild);
  return schedule
    .filter((spec) => spec.from <= end && getFaultEnd(spec) >= begin)
    .every((spec) => listDisruptedMachines(spec, targets).every((machine) => machine === victim));
}

/** Returns the first time at which the victim has had no fault for the whole rebuild time. */
function computeRecoveryEnd(
  victim: string,
  destroyer: FaultSpec,
  schedule: readonly FaultSpec[],
  targets: FaultTargets,
  rebuild: number,
): number {
  let recovered = getFaultEnd(destroyer) + rebuild;
  const victimFaults = schedule
    .filter(
      (spec) =>
        getFaultEnd(spec) >= destroyer.from &&
        listDisruptedMachines(spec, targets).includes(victim),
    )
    .sort((one, other) => one.from - other.from || getFaultEnd(one) - getFaultEnd(other));
  for (const victimFault of victimFaults) {
    if (victimFault.from > recovered) break;
    recovered = Math.max(recovered, getFaultEnd(victimFault) + rebuild);
  }
  return recovered;
}

/** Lists the storage machines that a fault takes down or whose messages it may drop. */
function listDisruptedMachines(
  spec: FaultSpec,
  { storage, zoneOf }: FaultTargets,
): readonly string[] {
  const { disrupts } = randomFaultRules[spec.kind];
  if (disrupts === "all") return storage;
  if (disrupts === "none" && getDestroyedMachine(spec) === undefined) return [];
  const targets = listFaultTargets(spec);
  return storage.filter((machine) =>
    targets.some((name) => name === machine || name === zoneOf.get(machine)),
  );
}

/**
 * Whether every clock step is at least `minGap` away from all other clock faults, so that no two
 * clocks diverge by more than the tolerated bound within one lease. The machines in
 * `skewableMachines`, a minority whose clocks may exceed the tolerance, are exempt.
 */
export function keepsLeaseBound(
  schedule: readonly FaultSpec[],
  skewableMachines: readonly string[],
  minGap: number = parameters.toleratedClocks.apart,
): boolean {
  const bounded = schedule.filter(
    (spec) => isClockFault(spec) && !skewableMachines.includes(spec.machine),
  );
  return bounded
    .filter(({ kind }) => kind !== "clock-drift")
    .every((step) =>
      bounded.every(
        (other) =>
          other === step ||
          other.from > getFaultEnd(step) + minGap ||
          getFaultEnd(other) + minGap < step.from,
      ),
    );
}

export const isClockFault = (spec: FaultSpec) =>
  spec.kind === "clock-offset" || spec.kind === "clock-drift" || spec.kind === "clock-jump";

/**
 * Removes torn-write and lost-write faults on machines that do not go down during the fault,
 * because such faults have no effect.
 */
export function filterEffectiveFaults(
  schedule: readonly FaultSpec[],
  machines: readonly Machine[],
): readonly FaultSpec[] {
  const takesDown = (spec: FaultSpec, machine: string): boolean =>
    spec.kind === "zone-outage"
      ? machines.some(({ name, zone }) => name === machine && zone === spec.zone)
      : stopsMachine(spec) && spec.machine === machine;
  return schedule.filter(
    (spec) =>
      (spec.kind !== "torn-write" && spec.kind !== "lost-unsynced-writes") ||
      schedule.some(
        (other) =>
          spec.from <= other.from && other.from < spec.until && takesDown(other, spec.machine),
      ),
  );
}
