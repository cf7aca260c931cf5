/**
 * Up to 0.10.0, the read of a read-modify-write was strong unless the system had a read level, and
 * code had stricter defaults than the names of the databases.
 */

import { getSettingValues } from "../../properties/contracts/system-checks.ts";
import { mapWorkloads } from "../../scenarios/engine/overrides/map-workloads.ts";
import { type Case, mapScenario, type Scenario } from "../../scenarios/engine/scenario.ts";
import { applyChanges } from "../../scenarios/systems/registry/level-settings.ts";
import {
  isRecorded,
  sendsGets,
  type Workload,
  withDefaultReads,
} from "../../sim/client/workload/workload.ts";
import type { System } from "../../sim/kernel/system.ts";
import { hasName } from "../../sim/parts/settings/setting.ts";
import { getSystemFamily } from "../../sim/parts/settings/system-family.ts";
import {
  type Changes,
  describeCases,
  type Keys,
  type OldCase,
  type OldRun,
  toKeyChanges,
  toSettingChanges,
} from "./old-cases.ts";

/** Returns the settings and paths to add to the changes of a file. `scenario` already has those. */
export function listOldLevels(scenario: Scenario, run: OldRun): Changes {
  if (scenario.file === undefined) return {};
  const cases = describeCases(scenario, run);
  return {
    ...toSettingChanges(cases, listReadSetting),
    ...toKeyChanges(cases, (each) => listStrongWorkloads(scenario, each)),
  };
}

/** The system's level reached a read-modify-write, and so the final reads, through a setting. */
function listReadSetting({ system, workloads, level: { reads = "strong" } }: OldCase): Changes {
  const { strongReadLevel, eventualReadLevel } = getSettingValues(system);
  const hasSteps = workloads.some((each) => {
    if (isRecorded(each)) return false;
    const { increment, conditionalIncrement, addToSet, move } = each.mix;
    return increment || conditionalIncrement || addToSet || move;
  });
  const level = reads === "eventual" ? eventualReadLevel : reads;
  return hasSteps && reads !== "strong" && strongReadLevel && level
    ? { strongReadLevel: level }
    : {};
}

/** A workload that also has other reads had two levels, and keeps the level of those reads. */
function listStrongWorkloads(scenario: Scenario, { own, keys, level, workloads }: OldCase) {
  if (keys === undefined || level.reads !== undefined) return {};
  const list = keys.phases ? "phases" : "tenants";
  const sections = keys[list]
    ? (own.tenants ?? scenario.tenants ?? []).map(({ name, workload }) => ({
        path: `${list}.${name}`,
        given: { ...Object(keys.workload), ...Object(keys[list])[name] } as Keys,
        workload,
      }))
    : [{ path: "workload", given: Object(keys.workload) as Keys, workload: workloads[0]! }];
  return Object.fromEntries(
    sections
      .filter(
        ({ given, workload }) => !(given.reads ?? given.strongReads) && readsOnlyToWrite(workload),
      )
      .map(({ path }) => [`${path}.reads`, "strong"]),
  );
}

function readsOnlyToWrite(workload: Workload): boolean {
  if (isRecorded(workload)) return false;
  const { mix, readBack } = workload;
  return sendsGets(workload) && !(mix.get || mix.query || mix.scan || readBack);
}

const oldSettings: Readonly<Record<string, Changes>> = {
  cassandra: { writeConsistency: "QUORUM" },
  relational: { synchronousStandbys: "1", lockService: "shared" },
};

/**
 * Writes out the values that a scenario in code omitted. No flag can change a single case of it.
 *
 * @param isMoved `--system` has replaced its systems
 */
export function withOldDefaultsOfCode(scenario: Scenario, isMoved: boolean): Scenario {
  const readStrongly = (each: Workload) => withDefaultReads(each, { defaultReads: "strong" });
  const convertCase = (each: Case): Case => ({
    ...mapWorkloads(each, readStrongly),
    ...(!isMoved && each.column === undefined && { system: withOldSettings(each.system) }),
  });
  if (scenario.file?.content !== undefined) return scenario;
  return mapScenario(scenario, (each) => ({
    ...mapWorkloads(each, readStrongly),
    cases: each.cases.map(convertCase),
  }));
}

function withOldSettings(system: System): System {
  const { name, settings, givenSettings } = system;
  const isOmitted = (omitted: string) =>
    settings.some(
      (each) =>
        each.name === omitted &&
        each.isDefault &&
        givenSettings?.every((given) => !hasName(each, given)),
    );
  const old = Object.entries(oldSettings[getSystemFamily(name)] ?? {});
  return applyChanges(system, Object.fromEntries(old.filter(([setting]) => isOmitted(setting))));
}
