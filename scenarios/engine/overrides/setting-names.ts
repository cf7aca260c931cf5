/**
 * Translates the old names of settings in a user's input. The translation depends on the system,
 * because `writes`, for example, has a different standard name in each database.
 */

import type { Variation } from "../../../properties/results/study-result.ts";
import type { System } from "../../../sim/kernel/system.ts";
import { findAliasScope, resolveAlias } from "../../../sim/parts/settings/resolve-aliases.ts";
import { hasName } from "../../../sim/parts/settings/setting.ts";
import type { Control } from "./controls.ts";
import type { ScenarioOrigin } from "./variants.ts";

type Changes = Readonly<Record<string, string>>;

type NamedSystem = Pick<System, "name" | "settings">;

/** The part of a scenario that decides what a name means. */
interface SettingOwner {
  readonly cases: readonly { readonly system: NamedSystem }[];
  readonly file?: Pick<ScenarioOrigin, "controls"> | undefined;
}

const hasSetting = ({ settings }: NamedSystem, name: string): boolean =>
  settings.some((each) => hasName(each, name));

/** Returns the standard name and value of one setting. An unknown name is unchanged. */
export function resolveSetting(system: NamedSystem, name: string, value: string): [string, string] {
  const resolved = resolveAlias(findAliasScope(system.name), name, value);
  return resolved[0] !== name && hasSetting(system, name) ? [name, value] : resolved;
}

export const resolveSettingName = (system: NamedSystem, name: string): string =>
  resolveSetting(system, name, "")[0];

/** Lists what a change means in each system that has the setting, or else the change itself. */
function listMeanings(owners: readonly SettingOwner[], name: string, value: string) {
  const cases = owners.flatMap((each) => each.cases);
  const control = owners.flatMap(({ file }) => file?.controls ?? []).find((it) => it.name === name);
  if (control !== undefined) {
    const isWord = control.choices.some(({ word }) => word === value);
    return new Map([[name, isWord ? value : resolveControlValue(cases, control, value)]]);
  }
  const meanings = cases
    .map(({ system }) => ({ system, change: resolveSetting(system, name, value) }))
    .filter(
      ({ system, change }) => change[0] !== name || change[1] !== value || hasSetting(system, name),
    )
    .map(({ change }) => change);
  return new Map(meanings.length > 0 ? meanings : [[name, value]]);
}

/** Returns the standard value of the setting that a control changes. */
export const resolveControlValue = (
  cases: SettingOwner["cases"],
  { targets }: Pick<Control, "targets">,
  value: string,
): string => [...listMeanings([{ cases }], targets[0]?.setting ?? "", value).values()][0]!;

/** Returns the standard name of a setting in the first of the cases that has it. */
export const findSettingName = (cases: SettingOwner["cases"], name: string): string =>
  [...listMeanings([{ cases }], name, "").keys()][0]!;

/**
 * Controls, paths and the settings of a user's own protocol keep their names.
 *
 * @throws RangeError if a setting is given under both of its names
 */
export function resolveSettingNames(changes: Changes, ...owners: readonly SettingOwner[]): Changes {
  const resolved = new Map<string, string>();
  for (const [written, text] of Object.entries(changes)) {
    for (const [name, value] of listMeanings(owners, written, text)) {
      if (name !== written && Object.hasOwn(changes, name))
        throw new RangeError(`setting ${name} is given twice: remove its old name ${written}`);
      resolved.set(name, value);
    }
  }
  return Object.fromEntries(resolved);
}

/** @throws RangeError if a setting is given twice, or if an old name stands for several settings */
export function resolveVariation(vary: Variation, ...owners: readonly SettingOwner[]): Variation {
  const entries = Object.entries(vary).map(([written, texts]) => {
    const names = [...listMeanings(owners, written, "").keys()];
    const name = names[0]!;
    if (names.length > 1)
      throw new RangeError(`cannot vary ${written}: expected one of ${names.join(", ")}`);
    if (name !== written && Object.hasOwn(vary, name))
      throw new RangeError(`setting ${name} is given twice: remove its old name ${written}`);
    return [name, texts.map((text) => listMeanings(owners, written, text).get(name)!)];
  });
  return Object.fromEntries(entries);
}
