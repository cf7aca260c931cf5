/**
 * Up to 0.9.0, an omitted level or client setting was often stricter than the product's default. A
 * stored run keeps its meaning through changes that write out the values that ran.
 */

import { getSettingValues, getSystemDriver } from "../../properties/contracts/system-checks.ts";
import { isOwn } from "../../scenarios/engine/overrides/own-expectations.ts";
import { resolveSettingName } from "../../scenarios/engine/overrides/setting-names.ts";
import {
  explainUnusedPreference,
  listReadLevels,
} from "../../scenarios/engine/runner/prepare/read-levels.ts";
import type { Case, Scenario } from "../../scenarios/engine/scenario.ts";
import type { WorkloadFlagValues } from "../../scenarios/inputs/workload/workload-flag-parser.ts";
import { parseScenarioDocument } from "../../scenarios/scenario-file/document.ts";
import { applyEdits } from "../../scenarios/scenario-file/edits.ts";
import {
  type ConsistencyLevel,
  parseConsistencyLevel,
} from "../../scenarios/systems/registry/consistency-level.ts";
import { applyChanges } from "../../scenarios/systems/registry/level-settings.ts";
import { isRecorded, type Workload } from "../../sim/client/workload/workload.ts";
import type { System } from "../../sim/kernel/system.ts";
import { hasName } from "../../sim/parts/settings/setting.ts";
import { getSystemFamily } from "../../sim/parts/settings/system-family.ts";
import { findOldStart } from "./table-start.ts";

type Changes = Readonly<Record<string, string>>;
type Keys = Readonly<Record<string, unknown>>;

export interface OldRun {
  /** The value of `--system`. */
  readonly system?: string | undefined;
  readonly changes: Changes;
  /** The workload flags. */
  readonly load?: WorkloadFlagValues | undefined;
  /** Set if `--workload` replaced the requests. */
  readonly workload?: object | undefined;
}

interface OldCase {
  readonly own: Case;
  /** The entry of `systems`, or the value of `--system`. */
  readonly entry: unknown;
  /** The case's system with the run's changes. */
  readonly system: System;
  readonly level: ConsistencyLevel;
  readonly workloads: readonly Workload[];
  /** The keys of the file for this case. Absent in code, and if the values are written out. */
  readonly keys: Keys | undefined;
  /** The position of the case or system in its file. */
  readonly path: string | undefined;
  isSet(setting: string): boolean;
}

/** Returns the settings and paths to add to the run's changes. `scenario` already has those. */
export function listOldDefaults(scenario: Scenario, run: OldRun): Changes {
  if (scenario.generate !== undefined && scenario.file === undefined) return {};
  const cases = describeCases(scenario, run);
  const changes: Record<string, string> = {};
  const settings = cases.map((each) => listSettings(scenario, each, run));
  for (const name of new Set(settings.flatMap(Object.keys))) {
    const isClient = name.startsWith("client.");
    const reached = cases.filter(({ system }) => isClient || hasSetting(system, name));
    const values = reached.map((each) => settings[cases.indexOf(each)]![name]);
    writeValues(changes, name, values, (at) => {
      const { path } = reached[at]!;
      return path && `${path}.${isClient ? "" : "settings."}${name}`;
    });
  }
  const edits = cases.map((each) => listWorkloadEdits(each, cases, run));
  for (const name of new Set(edits.flatMap(Object.keys))) {
    const values = edits.map((each) => each[name]);
    writeValues(changes, name, values, (at) => {
      const { path } = cases[at]!;
      return path?.startsWith("cases") ? `${path}.${name}` : name;
    });
  }
  // The other systems of the file read strongly, so this one needs a level of its own.
  for (const each of changes["workload.reads"] ? cases : []) {
    const { entry, level, path } = each;
    if (!path || !hasOpenReads(each, run) || !followsPreference(each)) continue;
    changes[`${path}.system`] = getSystemName(entry);
    changes[`${path}.consistency`] = JSON.stringify({ ...level, reads: "eventual" });
  }
  return changes;
}

/** Writes one change if all cases have the same value, and otherwise one for each case. */
function writeValues(
  changes: Record<string, string>,
  name: string,
  values: readonly (string | undefined)[],
  findPath: (index: number) => string | undefined,
): void {
  for (const [index, value] of values.entries()) {
    const target = values.every((each) => each === value) ? name : findPath(index);
    if (value !== undefined && target !== undefined) changes[target] = value;
  }
}

const hasSetting = ({ settings }: System, name: string) =>
  settings.some((each) => hasName(each, name));

function describeCases(scenario: Scenario, run: OldRun): readonly OldCase[] {
  const { file, cases, omitted = [] } = scenario;
  const { content, caseKeys, edits = {} } = file ?? {};
  const fileKeys =
    content && (applyEdits(parseScenarioDocument(content.text, content.name), edits).data as Keys);
  const positions = [fileKeys?.systems]
    .flat()
    .flatMap((entry, at) =>
      omitted.some(({ name }) => getSystemName(name) === getSystemName(entry)) ? [] : at,
    );
  return cases.map((own, index) => {
    const keys = caseKeys ? (caseKeys[own.name ?? ""] ?? Object.values(caseKeys)[0]) : fileKeys;
    const position = caseKeys ? 0 : positions[index]!;
    const entry = run.system ?? [keys?.systems].flat()[position];
    const names = [run.changes, keys?.settings, Object(entry).settings]
      .flatMap((each) => Object.keys(each ?? {}))
      .map((name) => resolveSettingName(own.system, name));
    const changed = Object.entries(run.changes).filter(([name]) => hasSetting(own.system, name));
    const { workload = scenario.workload, tenants = scenario.tenants ?? [] } = own;
    const path = caseKeys ? `cases.${index}` : `systems.${position}`;
    return {
      own,
      entry,
      system: applyChanges(own.system, Object.fromEntries(changed)),
      level: readLevel(entry, own.system),
      workloads: [workload ?? [], tenants.map((each) => each.workload)].flat(),
      keys,
      path: keys && run.system === undefined ? path : undefined,
      isSet: (name) =>
        names.includes(name) ||
        own.system.settings.some(
          (it) => hasName(it, name) && names.some((set) => hasName(it, set)),
        ),
    };
  });
}

const splitEntry = (entry: unknown) => `${Object(entry).system ?? entry}`.split(/:(.*)/s);

const getSystemName = (entry: unknown) => splitEntry(entry)[0]!.split(" ")[0]!.toLowerCase();

function readLevel(entry: unknown, system: System): ConsistencyLevel {
  const { consistency = splitEntry(entry)[1] ?? "" } = Object(entry);
  if (typeof consistency !== "string") return consistency;
  const level = parseConsistencyLevel(consistency, getSystemDriver(system));
  return typeof level === "string" ? {} : level;
}

function listSettings(scenario: Scenario, old: OldCase, run: OldRun): Changes {
  const { own, system, level, isSet } = old;
  const values = getSettingValues(system);
  // A system that a program creates has the same levels as before.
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
    (name, at) => isOwn(expect[at]!) || (expect[at]!.isRequired && name !== "serves-requests"),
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
