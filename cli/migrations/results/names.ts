/** Gives metrics, checks, cases and settings their standard names. Up to 0.9.0, results had older ones. */

import { toStandardMetric } from "../../../properties/results/metric-aliases.ts";
import type { RunEvidence, SettingUsed } from "../../../properties/results/run-result.ts";
import type { SeedEvidence } from "../../../properties/results/study-result.ts";
import type { UncheckedExpectation } from "../../../properties/results/verdict.ts";
import { findAliasScope, resolveAlias } from "../../../sim/parts/settings/resolve-aliases.ts";
import { migrateCheckName } from "../stored-names.ts";

type ByName<Value> = Readonly<Record<string, Value>>;

/** Converts the fields that have a converter, and adds none that `value` lacks. */
export function convertFields<Value extends object>(
  value: Value,
  converters: { readonly [Key in keyof Value]?: (field: NonNullable<Value[Key]>) => Value[Key] },
): Value {
  const converted = { ...value };
  for (const key of Object.keys(converters) as (keyof Value)[]) {
    const field = value[key];
    if (field !== undefined && field !== null) converted[key] = converters[key]!(field);
  }
  return converted;
}

export const convertEach =
  <Item>(convert: (item: Item) => Item) =>
  (items: readonly Item[]): Item[] =>
    items.map((item) => convert(item));

/** A key stays if its new name is taken, as it can be by a metric of the user's own system. */
export const renameKeys = <Value>(values: ByName<Value>, rename: (name: string) => string) =>
  Object.fromEntries(
    Object.entries(values).map(([name, value]) => [
      Object.hasOwn(values, rename(name)) ? name : rename(name),
      value,
    ]),
  );

export const renameMetrics = <Value>(values: ByName<Value>) => renameKeys(values, toStandardMetric);

export const renameCheck =
  (scenario: string) =>
  <Check extends { readonly name: string }>(check: Check): Check => ({
    ...check,
    name: migrateCheckName(scenario, check.name),
  });

/** Up to 0.10.0, a limit that a run met under an overload was also listed as unchecked. */
export const hasSteadyState = ({ evidence }: { readonly evidence?: RunEvidence | undefined }) =>
  evidence?.unchecked?.some((each) => "steadyState" in each) === true;

export const renameUnchecked = (scenario: string) =>
  convertEach(
    ({ steadyState, ...each }: UncheckedExpectation & { readonly steadyState?: object }) => ({
      ...renameCheck(scenario)(each),
      ...(steadyState && { label: `${each.label} in the steady state` }),
    }),
  );

export const renameEvidence =
  (scenario: string) =>
  <Evidence extends RunEvidence>(evidence: Evidence): Evidence =>
    convertFields<Partial<SeedEvidence>>(evidence, {
      skipped: convertEach(renameCheck(scenario)),
      unchecked: renameUnchecked(scenario),
      checks: convertEach((name) => migrateCheckName(scenario, name)),
      caveats: convertEach(renameCheck(scenario)),
    }) as Evidence;

/** @param system the name of a system, or of a column such as "postgres:on" */
export function renameSetting(system: string, name: string, value = "") {
  const scope = findAliasScope(system.split(":")[0]!);
  const standard = resolveAlias(scope, name, value);
  return { name: standard[0], value: standard[1] };
}

interface StoredSetting extends SettingUsed {
  readonly standardName?: string;
  readonly standardValue?: string;
  /** The setting only selected an earlier model, so pages omitted its default. */
  readonly isForCompatibility?: true;
}

export const renameSettings = (system: string, settings: readonly StoredSetting[]): SettingUsed[] =>
  settings.flatMap(({ standardName, standardValue, isForCompatibility, ...setting }) => {
    if (isForCompatibility && setting.isDefault) return [];
    const { name, value } = renameSetting(system, setting.name, setting.value);
    return { ...setting, name: standardName ?? name, value: standardValue ?? value };
  });
