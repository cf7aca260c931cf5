/** Applies a consistency level to the settings of a system. */

import { getSettingValues, getSystemDriver } from "../../../properties/contracts/system-checks.ts";
import { isRecorded, type Workload } from "../../../sim/client/workload/workload.ts";
import type { System } from "../../../sim/kernel/system.ts";
import type { ConsistencyLevel } from "./consistency-level.ts";
import { getComparisonProfile } from "./databases.ts";

export const applyChanges = (system: System, changes: Readonly<Record<string, string>>): System =>
  Object.keys(changes).length === 0 ? system : system.with(changes);

/**
 * Makes the level the system's default. Final reads also use the default read level, so it is
 * changed only if the workload needs it.
 */
export function withLevelSettings(
  system: System,
  { reads, writes }: ConsistencyLevel,
  setsReadLevel: boolean,
): System {
  const { writeLevelSetting, supportWriteLevel, readLevelSetting } = getComparisonProfile(system);
  const isNamedLevel = reads !== undefined && reads !== "strong";
  const settings = getSettingValues(system);
  const readLevel = (reads === "eventual" ? settings.eventualReadLevel : reads) ?? "";
  return applyChanges(system, {
    ...(writes && writeLevelSetting && { [writeLevelSetting]: writes }),
    ...(writes && supportWriteLevel?.(writes, settings)),
    ...(setsReadLevel && isNamedLevel && readLevelSetting && { [readLevelSetting]: readLevel }),
  });
}

/** Adds what the write levels of these workloads require, such as a synchronous standby. */
export function supportWorkloadLevels(system: System, workloads: readonly Workload[]): System {
  const { supportWriteLevel } = getComparisonProfile(system);
  const changes = workloads.map(
    (each) =>
      !isRecorded(each) &&
      each.writeConsistency !== undefined &&
      each.writeConsistency in (getSystemDriver(system).writes ?? {}) &&
      supportWriteLevel?.(each.writeConsistency, getSettingValues(system)),
  );
  return applyChanges(system, Object.assign({}, ...changes));
}

/** True if a request includes a read that the client sends as "strong", such as a transfer. */
export function hasReadSteps(workload: Workload): boolean {
  if (isRecorded(workload)) {
    return (workload.arrivals.log.calls ?? []).some((call) =>
      ["move", "adds", "change"].some((field) => field in call),
    );
  }
  const { increment, conditionalIncrement, addToSet, move } = workload.mix;
  return Boolean(increment || conditionalIncrement || addToSet || move);
}
