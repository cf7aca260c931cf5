/** Applies a consistency level to the settings of a system. */

import { getSettingValues, getSystemDriver } from "../../../properties/contracts/system-checks.ts";
import { isRecorded, type Workload } from "../../../sim/client/workload/workload.ts";
import type { System } from "../../../sim/kernel/system.ts";
import { getComparisonProfile } from "./databases.ts";

export const applyChanges = (system: System, changes: Readonly<Record<string, string>>): System =>
  Object.keys(changes).length === 0 ? system : system.with(changes);

/** Makes the write level the system's default, which transactions and transfers use. */
export function withWriteLevel(system: System, writes: string | undefined): System {
  if (writes === undefined) return system;
  const { writeLevelSetting, supportWriteLevel } = getComparisonProfile(system);
  return applyChanges(system, {
    ...(writeLevelSetting && { [writeLevelSetting]: writes }),
    ...supportWriteLevel?.(writes, getSettingValues(system)),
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
