/** Decides which of the file's settings go to which system. */

import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import { resolveSetting, resolveSettingName } from "../../engine/overrides/setting-names.ts";
import { listAllSettings } from "../../engine/runner/prepare/client-settings.ts";
import { tableOptions } from "../../inputs/workload/table-options.ts";
import { suggestSetting } from "../../systems/registry/setting-hint.ts";
import type { Entry } from "../entry.ts";
import { type LayoutSetting, listFollowers } from "./layout.ts";
import type { FileSystem } from "./systems.ts";

/** A value for one setting of one system. Client settings have the prefix "client.". */
export interface Assignment {
  readonly entry: Entry;
  /** The name in the file, which may be the database's own. An old name is already translated. */
  readonly name: string;
  /** Quorate's name for the setting. */
  readonly setting: string;
  readonly value: string;
  readonly isImplied?: true | undefined;
}

interface SettingSections {
  readonly settings?: Entry | undefined;
  readonly client?: Entry | undefined;
}

export const clientPrefix = "client.";

/** Returns the assignments of each system. A system's own section replaces the shared one's values. */
export function assignSettings(
  systems: readonly FileSystem[],
  shared: SettingSections,
  layout: readonly LayoutSetting[],
): readonly (readonly Assignment[])[] {
  for (const { entry, isImplied } of layout) {
    const names = listFollowers(layout, entry);
    if (isImplied || systems.some(({ listed }) => names.includes(listed.name))) continue;
    entry.fail(
      `${entry.key} applies only to ${names.join(", ")}, which systems does not list`,
      "key",
    );
  }
  rejectUnknownNames(shared, systems);
  return systems.map((system) => {
    rejectUnknownNames(system, [system]);
    const assigned = new Map<string, Assignment>();
    const settingNames = listSettingNames(system);
    const fromTopology = layout.filter(
      ({ systems: names, name }) => names.includes(system.listed.name) && settingNames.has(name),
    );
    for (const each of fromTopology) assigned.set(each.name, { ...each, setting: each.name });
    for (const each of [...readSections(shared, system), ...readSections(system, system)]) {
      const earlier = fromTopology.find(
        ({ name, isImplied }) => name === each.setting && !isImplied,
      );
      if (earlier !== undefined)
        each.entry.fail(`${each.name} is already set by ${earlier.entry.key} in topology`, "key");
      if (each.setting in (system.listed.aliases?.[system.name] ?? {}))
        each.entry.fail(`${each.name} is already set by the name ${system.name}`, "key");
      assigned.set(each.setting, each);
    }
    return [...assigned.values()];
  });
}

function listEntries({ settings, client }: SettingSections) {
  const what = "a mapping from setting names to values";
  return [
    ...(settings?.entries(what) ?? []).map((entry) => ({ entry, name: entry.key })),
    ...(client?.entries(what) ?? []).map((entry) => ({ entry, name: clientPrefix + entry.key })),
  ];
}

/** Maps every name that the system accepts to Quorate's name for the setting. */
function listSettingNames({ system }: Pick<FileSystem, "system">): ReadonlyMap<string, string> {
  const names = listAllSettings(system).flatMap(({ name, native = [] }) => {
    const prefix = name.startsWith(clientPrefix) ? clientPrefix : "";
    const nativeNames = native.map((each) => (each.startsWith(prefix) ? each : prefix + each));
    return [name, ...nativeNames].map((each) => [each, name] as const);
  });
  return new Map([...names, ["bug", "bug"]]);
}

/** Hints for names that users often put under `settings` by mistake. */
const misplacedSettings: Readonly<Record<string, string>> = {
  j: "did you mean writeConcern: journaled?",
  ...Object.fromEntries(Object.keys(tableOptions).map((name) => [name, "it belongs under table"])),
};

function rejectUnknownNames(sections: SettingSections, systems: readonly FileSystem[]): void {
  if (listEntries(sections).length === 0) return;
  const known = [...new Set(systems.flatMap((system) => [...listSettingNames(system).keys()]))];
  const isKnown = (name: string) =>
    systems.some(({ system }) => known.includes(resolveSettingName(system, name)));
  for (const { entry, name } of listEntries(sections)) {
    if (isKnown(name)) continue;
    const owners = [...new Set(systems.map((system) => system.name))].join(", ");
    const isClient = name !== entry.key;
    const nameInOtherSection = isClient ? entry.key : clientPrefix + name;
    const settings = systems.flatMap(({ system }) => listAllSettings(system));
    const valid = known.filter((each) => each.startsWith(clientPrefix)).map(removeClientPrefix);
    const hint = isKnown(nameInOtherSection)
      ? `: it belongs under ${isClient ? "settings" : "client"}`
      : Object.hasOwn(misplacedSettings, name)
        ? `: ${misplacedSettings[name]}`
        : isClient
          ? didYouMean(entry.key, valid)
          : suggestSetting(
              name,
              systems.map(({ system }) => system),
              settings,
            );
    entry.fail(
      `unknown ${isClient ? "client " : ""}setting "${entry.key}" for ${owners}${hint}`,
      "key",
    );
  }
}

export const removeClientPrefix = (name: string): string => name.slice(clientPrefix.length);

/** Selects the shared client settings that a system has, although the file does not list it. */
export const readSharedClient = (client: Entry | undefined, system: FileSystem["system"]) =>
  Object.fromEntries(
    readSections({ client }, { system }).map(({ name, value }) => [
      removeClientPrefix(name),
      value,
    ]),
  );

function readSections(
  sections: SettingSections,
  system: Pick<FileSystem, "system">,
): readonly Assignment[] {
  if (listEntries(sections).length === 0) return [];
  const names = listSettingNames(system);
  const found: Assignment[] = [];
  for (const { entry, name: written } of listEntries(sections)) {
    const [name, value] = resolveSetting(system.system, written, entry.text("a single value"));
    const setting = names.get(name);
    if (setting === undefined) continue;
    // In a file, a database's own name takes a plain number in that database's unit.
    const { unit } = listAllSettings(system.system).find((each) => each.name === setting) ?? {};
    if (unit === "time" && entry.isNumberFromCode) entry.duration();
    const same = found.find((each) => each.setting === setting);
    if (same !== undefined)
      entry.fail(`${entry.key} and ${same.entry.key} are the same setting`, "key");
    found.push({ entry, name, setting, value });
  }
  return found;
}
