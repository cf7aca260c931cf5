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

export type SplitText<
  Text,
  By extends string,
  Parts = never,
> = Text extends `${infer Head}${By}${infer Rest}`
  ? SplitText<Rest, By, Parts | Head>
  : Parts | Text;

export type AliasPairs<Scope extends AliasScope> = SplitText<
  SplitText<(typeof settingAliases)[Scope], "\n">,
  " "
>;

export type OldSettingValue<
  Pair,
  Name extends string,
> = Pair extends `${Name}=${infer Old}:${string}` ? Old : never;

/** The settings in `Config` under both of their names. Options are a `Partial` of this. */
export type WithAliases<Scope extends AliasScope, Config> = Config & {
  readonly [Pair in AliasPairs<Scope> as Pair extends `${infer Old}:${keyof Config & string}`
    ? Exclude<Old, `${string}=${string}`>
    : never]: Pair extends `${string}:${infer Name extends keyof Config & string}`
    ? Exclude<Config[Name], undefined> | OldSettingValue<AliasPairs<Scope>, Name>
    : never;
};

export interface SettingAlias {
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

/** Returns the rules for `validateOptions` that accept the old names. */
export const acceptAliases = <Scope extends AliasScope>(scope: Scope) =>
  Object.fromEntries(listAliases(scope).map(({ old }) => [old, false])) as {
    readonly [Pair in AliasPairs<Scope> as Pair extends `${infer Old}:${string}`
      ? Old
      : never]: false;
  };

/**
 * Replaces old names and values with the standard ones. Keys with the prefix "client." are client
 * settings, and other keys are unchanged.
 *
 * @throws RangeError if a setting is given under both of its names
 */
export function resolveAliases<Resolved extends object = Record<string, string>>(
  scope: AliasScope | undefined,
  options: object = {},
): Resolved {
  const resolved = new Map<string, unknown>();
  for (const [key, value] of Object.entries(options)) {
    const prefix = key.startsWith("client.") ? "client." : "";
    const alias = findAlias(prefix ? "client" : scope, key.slice(prefix.length));
    const name = alias === undefined ? key : prefix + alias.standard;
    if (resolved.get(name) === undefined) resolved.set(name, toStandardValue(alias, value));
    else if (value !== undefined)
      throw new RangeError(`setting ${name} is given twice: remove its old name ${alias!.old}`);
  }
  return Object.fromEntries(resolved) as Resolved;
}

const toStandardValue = <Value>(alias: SettingAlias | undefined, value: Value) =>
  alias?.values.find(({ old }) => old === value)?.standard ?? value;
