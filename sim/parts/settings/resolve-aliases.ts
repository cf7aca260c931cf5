/** Translates the old names in `setting-aliases.ts`. Only code that reads input needs this. */

import { settingAliases } from "./setting-aliases.ts";
import { getSystemFamily } from "./system-family.ts";

/** The owner of a table of settings. */
export type AliasScope = keyof typeof settingAliases;

/** The scope of a built-in system with renamed settings. A user's own protocol has none. */
export function findAliasScope(system: string): AliasScope | undefined {
  const name = getSystemFamily(system);
  return name !== "client" && Object.hasOwn(settingAliases, name)
    ? (name as AliasScope)
    : undefined;
}

interface SettingAlias {
  readonly old: string;
  readonly standard: string;
  /** The renamed values. */
  readonly values: readonly Pick<SettingAlias, "old" | "standard">[];
}

const parsed = new Map<AliasScope, readonly SettingAlias[]>();

export function listAliases(scope: AliasScope): readonly SettingAlias[] {
  const cached = parsed.get(scope);
  if (cached !== undefined) return cached;
  const aliases: (SettingAlias & { values: SettingAlias["values"] })[] = [];
  for (const [, owner, old = "", standard = ""] of settingAliases[scope].matchAll(
    /(?:(\w+)=)?(\S+):(\S+)/g,
  )) {
    const setting = aliases.find((each) => each.standard === owner);
    if (setting === undefined) aliases.push({ old, standard, values: [] });
    else setting.values = [...setting.values, { old, standard }];
  }
  parsed.set(scope, aliases);
  return aliases;
}

/** Finds the alias of a setting by either of its names. */
const findAlias = (scope: AliasScope | undefined, name: string): SettingAlias | undefined =>
  scope && listAliases(scope).find(({ old, standard }) => name === old || name === standard);

/** Returns the standard name and value of a setting. A client setting has the prefix "client.". */
export function resolveAlias(
  scope: AliasScope | undefined,
  key: string,
  value: string,
): [name: string, value: string] {
  const prefix = key.startsWith("client.") ? "client." : "";
  const alias = findAlias(prefix ? "client" : scope, key.slice(prefix.length));
  if (alias === undefined) return [key, value];
  return [
    prefix + alias.standard,
    alias.values.find(({ old }) => old === value)?.standard ?? value,
  ];
}
