/**
 * Up to 0.9.0, an omitted level or client setting was often stricter than the product's default. A
 * stored run keeps its meaning through changes that write out the values that ran.
 */

import { getSettingValues, getSystemDriver } from "../../properties/contracts/system-checks.ts";
import { isImplicit } from "../../properties/results/verdict.ts";
import { isOwn } from "../../scenarios/engine/overrides/own-expectations.ts";
import {
  explainUnusedPreference,
  listReadLevels,
} from "../../scenarios/engine/runner/prepare/read-levels.ts";
import type { Scenario } from "../../scenarios/engine/scenario.ts";
import { isRecorded } from "../../sim/client/workload/workload.ts";
import { getSystemFamily } from "../../sim/parts/settings/system-family.ts";
import {
  type Changes,
  describeCases,
  getSystemName,
  type Keys,
  type OldCase,
  type OldRun,
  toKeyChanges,
  toSettingChanges,
} from "./old-cases.ts";
import { findOldStart } from "./table-start.ts";

/** Returns the settings and paths to add to the run's changes. `scenario` already has those. */
export function listOldDefaults(scenario: Scenario, run: OldRun): Changes {
  if (scenario.generate !== undefined && scenario.file === undefined) return {};
  const cases = describeCases(scenario, run);
  const changes = {
    ...toSettingChanges(cases, (each) => listSettings(scenario, each, run)),
    ...toKeyChanges(cases, (each) => listWorkloadEdits(each, cases, run)),
  };
  // The other systems of the file read strongly, so this one needs a level of its own.
  for (const each of changes["workload.reads"] ? cases : []) {
    const { entry, level, path } = each;
    if (!path || !hasOpenReads(each, run) || !followsPreference(each)) continue;
    changes[`${path}.system`] = getSystemName(entry);
    changes[`${path}.consistency`] = JSON.stringify({ ...level, reads: "eventual" });
  }
  return changes;
}

function listSettings(scenario: Scenario, old: OldCase, run: OldRun): Changes {
  const { own, system, level, isSet } = old;
  const values = getSettingValues(system);
  // `old-levels.ts` handles a system that a program creates.
  const isNamed = old.entry !== undefined;
  const isOpen = (name: string, value: string) =>
    isNamed && level.writes === undefined && values[name] === value && !isSet(name);
  const client: Keys = { ...scenario.client, ...own.client };
  const isClientOpen = (name: string) =>
    getSystemDriver(system).retries?.sdks !== undefined &&
    [name, "sdk"].every((each) => !(each in client) && !isSet(`client.${each}`));
  const isCassandra = system.name === "cassandra";
  const hadSharedLock = run.system?.startsWith("relational") && scenario.file === undefined;
  // `my-table` deploys its table for the whole scenario, and a file for each case.
  const isDeployed =
    own.readsBackWrites || (!scenario.file && own.table && scenario.readsBackWrites);
  return {
    ...(isCassandra && isOpen("writeConsistency", "LOCAL_ONE") && { writeConsistency: "QUORUM" }),
    ...(isCassandra &&
      values.clockError === "1ms" &&
      !isSet("clockError") && { clockError: "10ms" }),
    ...(getSystemFamily(system.name) === "relational" &&
      isOpen("synchronousStandbys", "0") &&
      values.replicationMode === "fixed-quorum" &&
      hasStandby(scenario, old) && { synchronousStandbys: "1" }),
    ...(hadSharedLock && !isSet("lockService") && { lockService: "shared" }),
    ...(isClientOpen("timeout") && { "client.timeout": own.table?.strong ? "3s" : "1s" }),
    // Only the clients of a deployed table had a limit.
    ...(isClientOpen("maxConnections") && !isDeployed && { "client.maxConnections": "0" }),
    ...removeUnusedPreference(old, run),
  };
}

function hasStandby({ topology }: Scenario, { own, system }: OldCase): boolean {
  try {
    system.with({ synchronousStandbys: "1" }).deploy({ ...(own.topology ?? topology), clients: 1 });
    return true;
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}

/** A preference that no read followed had no effect, and is now an error. */
function removeUnusedPreference(old: OldCase, run: OldRun): Changes {
  const { system, workloads } = old;
  const reads = run.load?.reads ?? (readsStrongly(old, run) ? "strong" : undefined);
  const clientGroups = workloads.map((each) => ({ workload: reads ? { ...each, reads } : each }));
  if (run.workload || explainUnusedPreference({ system, clientGroups }) === undefined) return {};
  return system.name === "mongodb" ? { readPreference: "primary" } : { standbyReads: "off" };
}

const getWorkloadKeys = (keys: Keys | undefined): Keys => Object(keys?.workload);

/** Without a table, the default reads were strong. */
function hasOpenReads({ keys, level, workloads }: OldCase, { load }: OldRun): boolean {
  const { reads, strongReads } = getWorkloadKeys(keys);
  const isOmitted = (reads ?? strongReads ?? level.reads) === undefined;
  const canRead = load !== undefined || workloads.flatMap(listReadLevels).includes("eventual");
  return keys !== undefined && !("table" in keys) && isOmitted && canRead;
}

const readsStrongly = (old: OldCase, run: OldRun): boolean =>
  hasOpenReads(old, run) && !followsPreference(old);

const checksOfStrongReads =
  /\bstrong(-reads|[A-Z])|^(linearizable|queries-are-correct|scans-are-complete)$/;

/** A read preference made the default reads eventual, unless the test was only about strong reads. */
function followsPreference({ own: { expect }, system, isSet }: OldCase): boolean {
  const { readPreference } = getSystemDriver(system);
  if (readPreference?.value === undefined || readPreference.primaryLevels.includes("eventual"))
    return false;
  const names = expect.map(({ property }) => property.name);
  const own = names.filter(
    (name, at) => isOwn(expect[at]!) || (expect[at]!.isRequired && !isImplicit({ name })),
  );
  const isStrong = (name: string) => checksOfStrongReads.test(name);
  return !isSet("strongReadLevel") && !(own.every(isStrong) && names.some(isStrong));
}

function listWorkloadEdits(old: OldCase, all: readonly OldCase[], run: OldRun): Changes {
  const { keys, workloads } = old;
  if (keys === undefined) return {};
  const given = getWorkloadKeys(keys);
  const lacks = (...names: string[]) => names.every((name) => !(name in given));
  if ("table" in keys) {
    const isEmpty = workloads.some((it) => !isRecorded(it) && it.mix.putIfAbsent && !it.finds);
    const start = old.own.table && findOldStart(old.own.table, run.load);
    return {
      ...(isEmpty && lacks("items") && { "workload.items": "20000" }),
      ...(start && { "table.start": start }),
    };
  }
  // Such a case kept the smaller load.
  const isBesideTable = all.some((each) => "table" in each.keys!);
  const isTimed = ["duration", "faults", "tenants", "phases"].some((name) => name in keys);
  return {
    ...(lacks("items") && { "workload.items": "0" }),
    ...(readsStrongly(old, run) && { "workload.reads": "strong" }),
    ...(isBesideTable && {
      ...(lacks("rate", "workers") && { "workload.rate": "50/s" }),
      ...(lacks("writes", "requests") && { "workload.writes": "50%" }),
      ...(lacks("keys") && { "workload.keys": "100" }),
      ...(lacks("itemBytes", "valueBytes") && { "workload.valueBytes": "900" }),
      ...(!isTimed && lacks("length") && !/:/.test(`${given.rate}`) && { duration: "30s" }),
    }),
  };
}
