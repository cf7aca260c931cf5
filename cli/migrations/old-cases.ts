/** Describes the cases of a stored run, and turns values for each of them into changes. */

import { getSystemDriver } from "../../properties/contracts/system-checks.ts";
import { resolveSettingName } from "../../scenarios/engine/overrides/setting-names.ts";
import type { Case, Scenario } from "../../scenarios/engine/scenario.ts";
import type { WorkloadFlagValues } from "../../scenarios/inputs/workload/workload-flag-parser.ts";
import { parseScenarioDocument } from "../../scenarios/scenario-file/document.ts";
import { applyEdits } from "../../scenarios/scenario-file/edits.ts";
import {
  type ConsistencyLevel,
  parseConsistencyLevel,
} from "../../scenarios/systems/registry/consistency-level.ts";
import { applyChanges } from "../../scenarios/systems/registry/level-settings.ts";
import { type Resolved, withDefaultReads } from "../../sim/client/workload/workload.ts";
import type { System } from "../../sim/kernel/system.ts";
import { hasName } from "../../sim/parts/settings/setting.ts";

export type Changes = Readonly<Record<string, string>>;
export type Keys = Readonly<Record<string, unknown>>;

export interface OldRun {
  /** The value of `--system`. */
  readonly system?: string | undefined;
  readonly changes: Changes;
  /** The workload flags. */
  readonly load?: WorkloadFlagValues | undefined;
  /** Set if `--workload` replaced the requests. */
  readonly workload?: object | undefined;
}

export interface OldCase {
  readonly own: Case;
  /** The entry of `systems`, or the value of `--system`. */
  readonly entry: unknown;
  /** The case's system with the run's changes. */
  readonly system: System;
  readonly level: ConsistencyLevel;
  readonly workloads: readonly Resolved[];
  /** The keys of the file for this case. Absent in code, and if the values are written out. */
  readonly keys: Keys | undefined;
  /** The position of the case or system in its file. */
  readonly path: string | undefined;
  isSet(setting: string): boolean;
}

/** Returns the changes that give each case its settings. */
export function toSettingChanges(cases: readonly OldCase[], list: (old: OldCase) => Changes) {
  const changes: Record<string, string> = {};
  const settings = cases.map(list);
  for (const name of new Set(settings.flatMap(Object.keys))) {
    const isClient = name.startsWith("client.");
    const reached = cases.filter(({ system }) => isClient || hasSetting(system, name));
    const values = reached.map((each) => settings[cases.indexOf(each)]![name]);
    writeValues(changes, name, values, (at) => {
      const { path } = reached[at]!;
      return path && `${path}.${isClient ? "" : "settings."}${name}`;
    });
  }
  return changes;
}

/** Returns the changes that give each case its keys of the file. */
export function toKeyChanges(cases: readonly OldCase[], list: (old: OldCase) => Changes) {
  const changes: Record<string, string> = {};
  const edits = cases.map(list);
  for (const name of new Set(edits.flatMap(Object.keys))) {
    const values = edits.map((each) => each[name]);
    writeValues(changes, name, values, (at) => {
      const { path } = cases[at]!;
      return path?.startsWith("cases") ? `${path}.${name}` : name;
    });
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

export function describeCases(scenario: Scenario, run: OldRun): readonly OldCase[] {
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
      workloads: [workload ?? [], tenants.map((each) => each.workload)]
        .flat()
        .map((each) => withDefaultReads(each, { defaultReads: "strong" })),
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

export const getSystemName = (entry: unknown) => splitEntry(entry)[0]!.split(" ")[0]!.toLowerCase();

function readLevel(entry: unknown, system: System): ConsistencyLevel {
  const { consistency = splitEntry(entry)[1] ?? "" } = Object(entry);
  if (typeof consistency !== "string") return consistency;
  const level = parseConsistencyLevel(consistency, getSystemDriver(system));
  return typeof level === "string" ? {} : level;
}
