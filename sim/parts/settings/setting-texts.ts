/**
 * Formats a system's settings for reports and parses them from `--set name=value`. Injected bugs
 * are enabled the same way, with `bug=name` or `bug=one,other`.
 */

import { didYouMean } from "../text/nearest.ts";
import { parseNonNegative } from "../text/number-syntax.ts";
import {
  type DisplayedSetting,
  listDisplayedSettings,
  listNativeNames,
  type Settings,
  SettingValueError,
} from "./setting.ts";

/**
 * The injectable bugs by name, each with a description (`mistake`) and the check that must detect
 * it.
 */
export type InjectedBugTable = Readonly<
  Record<string, { readonly mistake: string; readonly caughtBy: string }>
>;

export interface SettingTexts<Config> {
  /** Returns every setting with its effective value, plus an entry for each enabled bug. */
  shown(config: Config): DisplayedSetting[];
  /**
   * Parses the strings into configuration changes. Throws a RangeError with a user-facing message.
   */
  changed(config: Config, texts: Readonly<Record<string, string>>): Partial<Config>;
}

export const settingTexts = <Config extends { readonly bugs: readonly string[] }>(
  table: Settings,
  bugTable: InjectedBugTable,
): SettingTexts<Config> => ({
  shown(config) {
    const values = config as unknown as Readonly<Record<string, unknown>>;
    const bugs = config.bugs.map((bug) => describeBug(bug, bugTable));
    return [...listDisplayedSettings(table, values), ...bugs];
  },

  changed(config, texts) {
    const changes: Record<string, unknown> = {};
    for (const [name, text] of Object.entries(texts)) {
      if (name === "bug") {
        const added = text.split(",").map((bug) => requireKnownBug(bug, bugTable));
        changes.bugs = [...config.bugs, ...added];
        continue;
      }
      const key = findSettingKey(table, name);
      if (Object.hasOwn(changes, key)) {
        throw new RangeError(`setting ${key} is given twice, under different names`);
      }
      changes[key] = parseSetting(table[key]!, name, text);
    }
    return changes as Partial<Config>;
  },
});

const describeBug = (bug: string, bugTable: InjectedBugTable): DisplayedSetting => ({
  name: "bug",
  value: bug,
  unit: "injected bug",
  isDefault: false,
  meaning: bugTable[bug]?.mistake ?? "",
  source: `should be detected by ${bugTable[bug]?.caughtBy}`,
});

/** Returns the table's key for a setting's name or for one of its native names. */
function findSettingKey(table: Settings, name: string): string {
  if (Object.hasOwn(table, name)) return name;
  const keys = Object.keys(table);
  const key = keys.find((each) => listNativeNames(table[each]!).includes(name));
  if (key !== undefined) return key;
  const nativeNames = Object.values(table).flatMap(listNativeNames);
  const hint = didYouMean(name, [...keys, ...nativeNames, "bug"]);
  throw new RangeError(`unknown setting "${name}"${hint}`);
}

function parseSetting(setting: Settings[string], name: string, text: string): unknown {
  const isNativeName = listNativeNames(setting).includes(name);
  const unit = isNativeName && parseNonNegative(text) !== undefined ? (setting.bareUnit ?? "") : "";
  const result = setting.parse(text + unit);
  if ("value" in result) return result.value;
  throw new SettingValueError(
    `invalid value "${text}" for setting ${name}: expected ${result.expected}`,
  );
}

function requireKnownBug(bug: string, bugTable: InjectedBugTable): string {
  if (Object.hasOwn(bugTable, bug)) return bug;
  const names = Object.keys(bugTable);
  const hint = names.length === 0 ? ": this system has none" : didYouMean(bug, names);
  throw new RangeError(`unknown bug "${bug}"${hint}`);
}
