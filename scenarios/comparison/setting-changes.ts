/** Distributes `--set` values among the contenders of a comparison, which are its databases. */

import { getSystemFamily } from "../../sim/parts/settings/system-family.ts";
import { didYouMean } from "../../sim/parts/text/nearest.ts";
import { resolveSettingNames } from "../engine/overrides/setting-names.ts";
import { listAllSettings } from "../engine/runner/prepare/client-settings.ts";
import type { Scenario } from "../engine/scenario.ts";
import { getComparisonProfile, systemNames } from "../systems/registry/databases.ts";
import { suggestSetting } from "../systems/registry/setting-hint.ts";
import type { Contender } from "./contenders.ts";

/** Like `resolveSettingNames`, for names that may start with a system. */
export function resolveComparedNames(
  contenders: readonly Contender[],
  changes: Readonly<Record<string, string>>,
  file: Scenario["file"],
): Readonly<Record<string, string>> {
  const prefixes = [...systemNames, ...contenders.map(getBaseName)];
  const findPrefix = (text: string) => prefixes.find((each) => text.startsWith(`${each}.`));
  const entries = [...new Set(Object.keys(changes).map(findPrefix))].flatMap((prefix) => {
    const own = Object.entries(changes)
      .filter(([text]) => findPrefix(text) === prefix)
      .map(([text, value]) => [removePrefix(text, prefix), value]);
    const cases = contenders.filter((each) => prefix === undefined || isNamed(each, prefix));
    const owner = { cases, ...(file && prefix === undefined && { file }) };
    return Object.entries(resolveSettingNames(Object.fromEntries(own), owner)).map(
      ([name, value]) => [prefix === undefined ? name : `${prefix}.${name}`, value],
    );
  });
  return Object.fromEntries(entries);
}

/**
 * Adds each change to the contenders that it names. "cassandra.numTokens" goes to one database, and
 * "numTokens" to every contender that has that setting. A prefixed name overrides an unprefixed one.
 *
 * @throws RangeError if no contender has a setting, or if a change contradicts a contender's name
 */
export function distributeChanges(
  contenders: readonly Contender[],
  changes: Readonly<Record<string, string>>,
): readonly Contender[] {
  const prefixes = [...systemNames, ...contenders.map(getBaseName)];
  const added = new Map(contenders.map((each) => [each, new Map<string, [string, string]>()]));
  const parsed = Object.entries(changes).map(([text, value]) => {
    const prefix = prefixes.find((each) => text.startsWith(`${each}.`));
    return { text, value, prefix, name: removePrefix(text, prefix) };
  });
  parsed.sort(
    (one, other) => Number(one.prefix !== undefined) - Number(other.prefix !== undefined),
  );
  for (const { text, value, prefix, name } of parsed) {
    const candidates = contenders.filter((each) => prefix === undefined || isNamed(each, prefix));
    if (candidates.length === 0)
      throw new RangeError(`--set ${text} refers to ${prefix}, which is not being compared`);
    const owners = candidates.filter((each) => mapSettingNames(each).has(name));
    if (owners.length === 0) throw createUnknownSettingError(text, prefix, candidates, prefixes);
    for (const owner of owners) {
      const setting = mapSettingNames(owner).get(name)!;
      rejectContradiction(owner, setting, text);
      const [earlier = name] = added.get(owner)!.get(setting) ?? [];
      if (earlier !== name && Object.hasOwn(changes, prefix ? `${prefix}.${earlier}` : earlier))
        throw new RangeError(`setting ${setting} is given twice, as ${earlier} and ${name}`);
      added.get(owner)!.set(setting, [name, value]);
    }
  }
  return contenders.map((each) => ({
    ...each,
    settings: { ...each.settings, ...Object.fromEntries(added.get(each)!.values()) },
  }));
}

const removePrefix = (text: string, prefix: string | undefined): string =>
  prefix === undefined ? text : text.slice(prefix.length + 1);

const getBaseName = ({ name }: Contender): string => name.replace(/:.*/s, "");

/** Whether the prefix names this contender. "relational" names both PostgreSQL and MySQL. */
function isNamed(contender: Contender, prefix: string): boolean {
  const { name } = contender.system;
  if (prefix === "postgresql") return name === "postgres";
  return [name, getSystemFamily(name), getBaseName(contender)].includes(prefix);
}

/** Maps each accepted name, including the database's own names, to the setting's name. */
function mapSettingNames({ system }: Contender): ReadonlyMap<string, string> {
  return new Map([
    ["bug", "bug"],
    ...listAllSettings(system).flatMap(({ name, native = [] }) =>
      [name, ...native].map((each) => [each, name] as const),
    ),
  ]);
}

function createUnknownSettingError(
  text: string,
  prefix: string | undefined,
  contenders: readonly Contender[],
  prefixes: readonly string[],
): RangeError {
  const names = [...new Set(contenders.flatMap((each) => [...mapSettingNames(each).keys()]))];
  const [, head = "", rest = ""] = /^([^.]*)\.(.*)$/s.exec(text) ?? [];
  if (prefix === undefined && names.includes(rest))
    return new RangeError(`unknown system "${head}" in --set ${text}${didYouMean(head, prefixes)}`);
  const name = removePrefix(text, prefix);
  const subject = prefix === undefined ? "no compared system has the" : `${prefix} has no`;
  const systems = contenders.map(({ system }) => system);
  const hint = suggestSetting(
    name,
    systems,
    systems.flatMap((each) => listAllSettings(each)),
  );
  return new RangeError(`${subject} setting "${name}"${hint}`);
}

/** A column must run the level and the product that its heading names. */
function rejectContradiction(contender: Contender, setting: string, text: string): void {
  const { name, system, level = {}, settings = {} } = contender;
  const { writeLevelSetting, readLevelSetting, productSetting } = getComparisonProfile(system);
  const fixedByHeading = [
    ...Object.keys(settings).map((each) => mapSettingNames(contender).get(each)),
    ...(level.writes === undefined ? [] : [writeLevelSetting]),
    ...(level.reads === undefined ? [] : [readLevelSetting, "eventualReadLevel"]),
    ...(getBaseName(contender) === getSystemFamily(system.name) ? [] : [productSetting]),
  ];
  if (!fixedByHeading.includes(setting)) return;
  throw new RangeError(
    `--set ${text} conflicts with the column ${name}: choose the system and its level with --systems NAME:LEVEL`,
  );
}
