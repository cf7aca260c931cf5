/** Reads `systems` and loads each listed system with its default settings. */

import type { SystemUnderTest } from "../../../properties/system-checks.ts";
import type { DrawnWorkload } from "../../../sim/client/workload/workload.ts";
import { defaultTable, getComparisonProfile } from "../../comparison/system-profiles.ts";
import { findListedSystem, type ListedSystem, systemNames } from "../../systems/databases.ts";
import { isObject } from "../parsing.ts";
import { type Entry, suggest } from "./entry.ts";
import { limits } from "./limits.ts";
import { levelsSchema, systemSchema } from "./schema.ts";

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
  /** The table that requests must name. Omitted if the system needs none. */
  readonly table?: string;
  readonly level: FileLevel | undefined;
  readonly settings?: Entry | undefined;
  readonly client?: Entry | undefined;
  readonly expect?: Entry | undefined;
}

export interface FileLevel {
  readonly entry: Entry;
  /** The level as `--systems` spells it, such as "w:1+local". */
  readonly text: string;
  /** Set if the file gives reads and writes separately. */
  readonly parts?: { readonly reads?: Entry; readonly writes?: Entry };
}

export async function readSystems(
  list: Entry,
  workload: DrawnWorkload,
): Promise<readonly FileSystem[]> {
  const systems: FileSystem[] = [];
  const what = "a list such as [mongodb, cassandra:QUORUM]";
  for (const entry of list.oneOrMore(what, limits.systems)) {
    const system = await readSystem(entry, workload);
    if (systems.some(({ heading }) => heading === system.heading))
      entry.fail(`${system.heading} is listed twice: give each entry its own label`);
    systems.push(system);
  }
  return systems;
}

async function readSystem(entry: Entry, { mix, sort }: DrawnWorkload): Promise<FileSystem> {
  if (isObject(entry.value)) rejectNameAsKey(entry);
  const fields = isObject(entry.value) ? entry.fields(systemSchema) : { system: entry };
  const { settings, client, expect, consistency } = fields;
  const spec = fields.system ?? entry.fail('the entry has no "system", such as system: mongodb');
  const [written = "", suffix] = spec.string("the name of a system").split(/:(.*)/s);
  const name = written.toLowerCase();
  const listed =
    findListedSystem(name) ??
    spec.fail(`unknown system "${written}"${suggest(written, systemNames)}`);
  if (suffix !== undefined)
    consistency?.fail(`${spec.value} already has a level: expected it in only one place`, "key");
  const level = suffix === undefined ? readLevel(consistency) : { entry: spec, text: suffix };
  const label = fields.label?.line();
  const levelText = level && describeLevel(level);
  const title = levelText === undefined ? name : `${name}:${levelText}`;
  const details = [name === listed.name ? levelText : title, label].filter(Boolean);
  const { loadWithTable } = getComparisonProfile(listed);
  const needsTable = (mix.transactGet || mix.transactWrite || sort) && loadWithTable !== undefined;
  return {
    entry,
    name,
    heading: label === undefined ? title : `${title} (${label})`,
    caseName: details.length === 0 ? undefined : details.join(", "),
    listed,
    system: await (needsTable
      ? loadWithTable(defaultTable, [], sort !== undefined)
      : listed.load([])),
    ...(needsTable && { table: defaultTable }),
    level,
    settings,
    client,
    expect,
  };
}

/** In YAML, `cassandra: QUORUM` with a space is a mapping instead of a name with a level. */
function rejectNameAsKey(entry: Entry): void {
  for (const field of entry.entries("a mapping")) {
    const { key, value } = field;
    if (!systemNames.includes(key.toLowerCase())) continue;
    const fix = typeof value === "string" ? `${key}:${value} without a space` : `system: ${key}`;
    field.fail(`"${key}" is a system, not a key: write ${fix}`, "key");
  }
}

function readLevel(entry: Entry | undefined): FileLevel | undefined {
  if (entry === undefined) return undefined;
  const what = "a level such as QUORUM, or {reads: ONE, writes: ALL}";
  if (!isObject(entry.value)) return { entry, text: entry.string(what) };
  const parts = entry.fields(levelsSchema);
  const names = [parts.writes, parts.reads].flatMap((part) => part?.string("a level") ?? []);
  return names.length === 0 ? entry.expected(what) : { entry, text: names.join("+"), parts };
}

/** One level alone would read as if it applied to both reads and writes. */
function describeLevel({ text, parts }: FileLevel): string {
  if (parts === undefined || (parts.reads && parts.writes)) return text;
  return `${text} ${parts.reads ? "reads" : "writes"}`;
}
