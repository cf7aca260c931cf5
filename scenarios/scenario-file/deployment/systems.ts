/** Reads `systems` and creates each listed system with its default settings. */

import {
  getSystemDriver,
  type SystemUnderTest,
} from "../../../properties/contracts/system-checks.ts";
import type { DrawnWorkload } from "../../../sim/client/workload/workload.ts";
import { getSystemFamily } from "../../../sim/parts/settings/system-family.ts";
import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import type { MissingFeature } from "../../engine/scenario.ts";
import { isObject } from "../../inputs/parsing.ts";
import { adaptTable, listPortableIndexes } from "../../inputs/tables/other-databases.ts";
import type { TableDeployment } from "../../systems/dynamodb/table-deployment.ts";
import type { ListedSystem } from "../../systems/registry/database-entry.ts";
import {
  applyName,
  type DatabaseName,
  findListedSystem,
  findTopologyObstacle,
  systemNames,
  toStandardSpec,
} from "../../systems/registry/databases.ts";
import { supportWorkloadLevels } from "../../systems/registry/level-settings.ts";
import type { systemFactories } from "../../systems/registry/system-factories.ts";
import type { Entry } from "../entry.ts";
import type { FileSetup } from "../file-setup.ts";
import { limits } from "../limits.ts";
import { levelsSchema, systemSchema } from "../schema/schema.ts";

export interface FileSystem {
  readonly entry: Entry;
  /** The name in the file, which may be an alias such as "postgres". */
  readonly name: string;
  /** The name with the level and the label, such as "cassandra:ONE (no hints)". */
  readonly heading: string;
  /** Distinguishes the case from others of the same system. */
  readonly caseName: string | undefined;
  readonly listed: ListedSystem;
  readonly system: SystemUnderTest;
  /** The file's workload, adapted to the features that the system has. */
  readonly workload: DrawnWorkload;
  /** The same for each tenant. */
  readonly tenantWorkloads: readonly DrawnWorkload[];
  /** Set for DynamoDB, unless it is a single replication group. */
  readonly deployment?: TableDeployment;
  readonly lacks?: readonly MissingFeature[];
  /** Why the system cannot run the workload. */
  readonly obstacle?: string;
  readonly level: FileLevel | undefined;
  readonly settings?: Entry | undefined;
  readonly client?: Entry | undefined;
  readonly expect?: Entry | undefined;
}

interface FileLevel {
  readonly entry: Entry;
  /** The level as `--systems` spells it, such as "w:1+local". */
  readonly text: string;
  /** Set if the file gives reads and writes separately. */
  readonly parts?: { readonly reads?: Entry; readonly writes?: Entry };
}

/** The code of the file's systems. The commands load only those that the file lists. */
export interface SystemModules {
  /** @param name in lower case, and possibly an alias */
  createSystem(name: string, listed: ListedSystem): SystemUnderTest;
  /** Present if the file lists dynamodb, changes a table's capacity or drains a node. */
  readonly dynamodb: typeof import("./dynamodb.ts") | undefined;
}

export type SystemFactories = Partial<typeof systemFactories>;

/** Like `loadSystemModules`, for a caller that has already imported the systems. */
export const toSystemModules = (
  { table }: FileSetup,
  factories: SystemFactories,
  dynamodb: SystemModules["dynamodb"],
): SystemModules => ({
  createSystem(name, listed) {
    const create = factories[listed.name as DatabaseName]!;
    const hasIndexes = !listed.unsupported?.includes("indexes");
    const system = hasIndexes ? create({ indexes: listPortableIndexes(table) }) : create();
    return applyName(listed, name, system);
  },
  dynamodb,
});

const hasDrains = ({ actions }: FileSetup) => actions.some(({ kind }) => kind === "drain-node");

/** Skips invalid entries, which `readSystems` reports. */
export async function loadSystemModules(setup: FileSetup): Promise<SystemModules> {
  const { fields, table } = setup;
  const names = [fields.systems?.value].flat().flatMap((entry) => {
    const spec = isObject(entry) ? entry.system : entry;
    return typeof spec === "string" ? spec.split(":")[0]!.toLowerCase() : [];
  });
  const systems = new Map<string, SystemUnderTest | undefined>();
  for (const name of names.filter((each) => each !== "dynamodb"))
    systems.set(name, await findListedSystem(name)?.load(listPortableIndexes(table)));
  const needsDynamoDb =
    names.includes("dynamodb") || table.updates !== undefined || hasDrains(setup);
  return {
    createSystem: (name) => systems.get(name)!,
    dynamodb: needsDynamoDb ? await import("./dynamodb.ts") : undefined,
  };
}

export function readSystems(
  list: Entry,
  setup: FileSetup,
  modules: SystemModules,
): readonly FileSystem[] {
  const systems: FileSystem[] = [];
  const expectation = "a list such as [mongodb, cassandra:QUORUM]";
  const entries = list.oneOrMore(expectation, limits.systems);
  for (const entry of entries) {
    const system = readSystem(entry, setup, modules, labelBySettings(entry, entries));
    if (systems.some(({ heading }) => heading === system.heading))
      entry.fail(`${system.heading} is listed twice: give each entry its own label`);
    const obstacle = findTopologyObstacle(system.name, setup.layout.topology);
    systems.push(obstacle === undefined ? system : { obstacle, ...system });
  }
  if (setup.flags.isMoved && systems.every(({ obstacle }) => obstacle))
    return systems.map(({ obstacle: _, ...each }) => each);
  const needsLeader = setup.faults.some(({ spec }) => spec.kind === "step-down");
  if (!needsLeader || systems.every(({ listed }) => listed.isLeaderless)) return systems;
  return systems.map((each) =>
    each.listed.isLeaderless
      ? { obstacle: "it has no leader that could step down", ...each }
      : each,
  );
}

/** Entries for the same system and level are told apart by the settings in which they differ. */
function labelBySettings(entry: Entry, entries: readonly Entry[]): string | undefined {
  const read = ({ value }: Entry) => {
    const { system, consistency, label, settings, client } = isObject(value)
      ? value
      : { system: value };
    const values = { ...(isObject(settings) && settings), ...(isObject(client) && client) };
    return { id: JSON.stringify([system, consistency, label]), values };
  };
  const { id, values } = read(entry);
  const alike = entries.map(read).filter((each) => each.id === id);
  const differences = Object.entries(values)
    .filter(([name, value]) => alike.some((each) => each.values[name] !== value))
    .map(([name, value]) => `${name}=${value}`);
  return alike.length > 1 && differences.length > 0 ? differences.join(", ") : undefined;
}

function readSystem(
  entry: Entry,
  setup: FileSetup,
  { createSystem, dynamodb }: SystemModules,
  defaultLabel: string | undefined,
): FileSystem {
  if (isObject(entry.value)) rejectNameAsKey(entry);
  else if (String(entry.value).split(":")[0]! in systemSchema.properties)
    entry.rejectMissingSpace();
  const fields = isObject(entry.value) ? entry.fields(systemSchema) : { system: entry };
  const { settings, client, expect, consistency } = fields;
  const spec = fields.system ?? entry.fail('the entry has no "system", such as system: mongodb');
  const [rawName = "", suffix] = spec.string("the name of a system").split(/:(.*)/s);
  const name = rawName.toLowerCase();
  const listed =
    findListedSystem(name) ??
    spec.reject(`unknown system "${rawName}"${didYouMean(rawName, systemNames)}`);
  if (suffix !== undefined)
    consistency?.fail(`${spec.value} already has a level: expected it in only one place`, "key");
  const level = suffix === undefined ? readLevel(consistency) : { entry: spec, text: suffix };
  const label = fields.label?.line() ?? defaultLabel;
  const levelText = level && describeLevel(level);
  const { engine } = { ...Object(setup.fields.settings?.value), ...Object(settings?.value) };
  const product = toStandardSpec(name, engine === "mysql" ? engine : undefined);
  const title = levelText === undefined ? product : `${product}:${levelText}`;
  const isSystemName = getSystemFamily(product) === listed.name;
  const details = [isSystemName ? levelText : title, label].filter(Boolean);
  const { table, loads } = setup;
  const deployed =
    name === "dynamodb" ? dynamodb!.deployFileTable(setup, spec, settings) : undefined;
  const system =
    deployed?.system ??
    (listed.name === "dynamodb" && hasDrains(setup)
      ? dynamodb!.createPartition(setup)
      : (supportWorkloadLevels(
          createSystem(name, listed),
          loads.map(({ workload }) => workload),
        ) as SystemUnderTest));
  const adapted = loads.map(({ workload }) => adaptTable(listed, system, table, workload));
  const built = deployed ?? adapted.find(({ obstacle }) => obstacle) ?? adapted[0]!;
  const obstacle = findObstacle(setup, listed, system);
  return {
    entry,
    name,
    heading: label === undefined ? title : `${title} (${label})`,
    caseName: details.length === 0 ? undefined : details.join(", "),
    listed,
    ...(obstacle && { obstacle }),
    ...built,
    tenantWorkloads: (deployed ? loads : adapted).map(({ workload }) => workload),
    level,
    settings,
    client,
    expect,
  };
}

/** Finds a kind of request or an action that only other systems have. */
function findObstacle(setup: FileSetup, listed: ListedSystem, system: SystemUnderTest) {
  const { isolation = {}, writes = {} } = getSystemDriver(system);
  for (const { mix, transactions, writeConsistency } of setup.loads.map((it) => it.workload)) {
    if (mix.transaction && Object.keys(isolation).length === 0)
      return "its model has no interactive transactions";
    for (const [noun, level, known] of [
      ["isolation level", transactions?.isolation, Object.keys(isolation)],
      ["write level", writeConsistency, Object.keys(writes)],
    ] as const) {
      if (level !== undefined && !known.includes(level))
        return `it has no ${noun} "${level}"${known.length > 0 ? didYouMean(level, known) : ""}`;
    }
  }
  return (
    hasDrains(setup) && listed.name !== "dynamodb" && "its model cannot drain a node; use step-down"
  );
}

/** In YAML, `cassandra: QUORUM` with a space is a mapping instead of a name with a level. */
function rejectNameAsKey(entry: Entry): void {
  for (const field of entry.entries("a mapping")) {
    const { key, value } = field;
    if (!systemNames.includes(key.toLowerCase())) continue;
    const fix = typeof value === "string" ? `${key}:${value} without a space` : `system: ${key}`;
    field.reject(`"${key}" is a system, not a key: write ${fix}`, "key");
  }
}

function readLevel(entry: Entry | undefined): FileLevel | undefined {
  if (entry === undefined) return undefined;
  const expectation = "a level such as QUORUM, or {reads: ONE, writes: ALL}";
  if (!isObject(entry.value)) return { entry, text: entry.string(expectation) };
  const parts = entry.fields(levelsSchema);
  const names = [parts.writes, parts.reads].flatMap((part) => part?.string("a level") ?? []);
  return names.length === 0 ? entry.expected(expectation) : { entry, text: names.join("+"), parts };
}

/** Appends "reads" or "writes" if the level applies to only one of them. */
function describeLevel({ text, parts }: FileLevel): string {
  if (parts === undefined || (parts.reads && parts.writes)) return text;
  return `${text} ${parts.reads ? "reads" : "writes"}`;
}
