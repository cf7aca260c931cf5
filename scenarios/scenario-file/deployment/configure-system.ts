/** Applies settings and a consistency level to a system, and finds the key behind any error. */

import {
  getSettingValues,
  type SystemUnderTest,
} from "../../../properties/contracts/system-checks.ts";
import type { ClientSettings } from "../../../sim/client/settings.ts";
import type { Plan, Zone } from "../../../sim/kernel/system.ts";
import { SettingValueError } from "../../../sim/parts/settings/setting.ts";
import { resolveClientOverrides } from "../../engine/runner/prepare/client-settings.ts";
import type { ConsistencyLevel } from "../../systems/registry/consistency-level.ts";
import type { Entry } from "../entry.ts";
import { type Assignment, clientPrefix, removeClientPrefix } from "./assignments.ts";
import { type FittedDefault, fitDefault } from "./fitted-default.ts";
import { applyLevel } from "./level.ts";
import type { FileSystem } from "./systems.ts";

export interface ConfiguredSystem {
  readonly file: FileSystem;
  readonly system: SystemUnderTest;
  readonly client: Partial<ClientSettings> | undefined;
  readonly level: ConsistencyLevel | undefined;
  readonly assignments: readonly Assignment[];
  /** Set if a default gave way to the file's nodes. */
  readonly fitted?: FittedDefault;
  /** The number of storage machines that the system places in each zone. */
  readonly nodes: ReadonlyMap<string, number>;
}

interface SystemContext {
  readonly zones: readonly Zone[];
  readonly membership: Plan["membership"];
  /** The file lists its zones, Regions or data centers. */
  readonly hasOwnNodes: boolean;
  readonly topology: Entry | undefined;
}

export function configureSystem(
  file: FileSystem,
  given: readonly Assignment[],
  context: SystemContext,
): ConfiguredSystem {
  const withDefaults = (texts: Readonly<Record<string, string>>): readonly Assignment[] => [
    ...Object.entries(texts)
      .filter(([name]) => !given.some(({ setting }) => setting === name))
      .map(
        ([name, value]): Assignment => ({
          entry: file.entry,
          name,
          setting: name,
          value,
          isImplied: true,
        }),
      ),
    ...given,
  ];
  const configure = (texts = {}) => applyAssignments(file, withDefaults(texts), context);
  const fitted =
    context.hasOwnNodes && fitDefault(file.system, context, (texts) => configure(texts).system);
  return fitted ? { ...configure({ [fitted.name]: fitted.value }), fitted } : configure();
}

function applyAssignments(
  file: FileSystem,
  assignments: readonly Assignment[],
  { zones: sharedZones, topology }: SystemContext,
): ConfiguredSystem {
  const { deployment } = file;
  const zones = deployment?.topology.zones ?? sharedZones;
  const forClient = assignments.filter(({ name }) => name.startsWith(clientPrefix));
  const forServers = assignments.filter((each) => !forClient.includes(each));
  const configure = (chosen: readonly Assignment[]) =>
    file.system.with(toTexts(chosen)) as SystemUnderTest;
  const configured = attempt(file, forServers, file.entry, configure);
  const { system, level } = applyLevel(file, configured);
  const [before, after] = [getSettingValues(configured), getSettingValues(system)];
  for (const { entry, name, setting } of forServers) {
    if (before[setting] === after[setting]) continue;
    entry.fail(`${name} contradicts the level of ${file.heading}, which needs ${after[setting]}`);
  }
  const { machines } = attempt(file, forServers, topology ?? file.entry, (chosen) =>
    (chosen === forServers ? system : configure(chosen)).deploy({ zones, clients: 1 }),
  );
  const storage = machines.filter(({ name }) => name.startsWith("storage-"));
  const usedZones = new Set(storage.map(({ zone }) => zone)).size;
  if (system.name === "dynamodb" && deployment === undefined && usedZones !== 3) {
    topology?.fail(
      `${file.name} has one replica in each of three zones, but the topology has nodes in ${usedZones}: expected three`,
    );
  }
  const client = attempt(file, forClient, file.entry, (chosen) =>
    resolveClientOverrides(system, toTexts(chosen, removeClientPrefix)),
  );
  return {
    file,
    system,
    client: forClient.length === 0 ? undefined : client,
    level,
    assignments,
    nodes: new Map(
      zones.map(({ name }) => [name, storage.filter(({ zone }) => zone === name).length]),
    ),
  };
}

const toTexts = (assignments: readonly Assignment[], rename = (name: string) => name) =>
  Object.fromEntries(assignments.map(({ name, value }) => [rename(name), value]));

/**
 * Runs `work` with all assignments. Settings are valid only in combination, so if it fails, the
 * error points at the last assignment without which that error does not occur.
 */
function attempt<Result>(
  { heading }: FileSystem,
  assignments: readonly Assignment[],
  fallback: Entry,
  work: (chosen: readonly Assignment[]) => Result,
): Result {
  try {
    return work(assignments);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    const failsAlike = (chosen: readonly Assignment[]): boolean => {
      try {
        work(chosen);
        return false;
      } catch (other) {
        return (other as Error).message === error.message;
      }
    };
    const cause = assignments.findLast(
      (one) => !one.isImplied && !failsAlike(assignments.filter((other) => other !== one)),
    );
    if (error instanceof SettingValueError) cause?.entry.reject(`${heading}: ${error.message}`);
    return (cause?.entry ?? fallback).fail(`${heading}: ${error.message}`);
  }
}
