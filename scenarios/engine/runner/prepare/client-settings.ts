/** Resolves the client settings of a case. */

import { getSystemDriver } from "../../../../properties/contracts/system-checks.ts";
import {
  applyClientChanges,
  getClientSettingDefinitions,
  type SdkOptions,
} from "../../../../sim/client/sdk.ts";
import type { ClientSettings } from "../../../../sim/client/settings.ts";
import type { System } from "../../../../sim/kernel/system.ts";
import {
  type DisplayedSetting,
  defaults,
  listDisplayedSettings,
  type Settings,
  SettingValueError,
} from "../../../../sim/parts/settings/setting.ts";
import type { Scenario } from "../../scenario.ts";

type ClientSource = Pick<Scenario, "client">;

/**
 * Starts from the system's client defaults, then applies the scenario's overrides and the command
 * line's.
 */
export function resolveClientSettings(
  system: System,
  scenario: ClientSource,
  texts: Readonly<Record<string, string>>,
): ClientSettings {
  const settings: Record<string, unknown> = {};
  const { retries } = getSystemDriver(system);
  const table = getClientSettingDefinitions(retries);
  for (const [name, text] of Object.entries(texts)) {
    const definition = Object.hasOwn(table, name) ? table[name] : undefined;
    if (definition === undefined) throw new RangeError(formatUnknownSetting(name, table));
    const parsed = definition.parse(text);
    if ("expected" in parsed) {
      throw new SettingValueError(
        `invalid value "${text}" for setting client.${name}: expected ${parsed.expected}`,
      );
    }
    settings[name] = parsed.value;
  }
  const systemDefaults = { ...defaults(table), ...retries?.settings } as ClientSettings;
  const sdk = getSdkOptions(scenario, texts);
  const scenarioSettings = applyClientChanges(systemDefaults, scenario.client, retries, sdk);
  return applyClientChanges(scenarioSettings, settings as Partial<ClientSettings>, retries, sdk);
}

export const getSdkOptions = (
  { client }: ClientSource,
  texts: Readonly<Record<string, string>>,
): SdkOptions => ({
  usesSdkTimeout: (client?.timeout ?? texts.timeout) === undefined,
  isChosen: (client?.sdk ?? texts.sdk) !== undefined,
});

/**
 * Resolves a file's client settings. If the system has SDK presets, the result has only the given
 * settings, because a default would otherwise count as explicit and override the SDK's value.
 */
export function resolveClientOverrides(
  system: System,
  texts: Readonly<Record<string, string>>,
): Partial<ClientSettings> {
  const settings = resolveClientSettings(system, {}, texts);
  if (getSystemDriver(system).retries?.sdks === undefined) return settings;
  return Object.fromEntries(Object.entries(settings).filter(([name]) => name in texts));
}

const formatUnknownSetting = (name: string, table: Settings): string =>
  `unknown setting "client.${name}": expected one of ${Object.keys(table)
    .map((settingName) => `client.${settingName}`)
    .join(", ")}`;

export const describeClientSettings = (
  system: System,
  settings: ClientSettings,
): readonly DisplayedSetting[] =>
  listDisplayedSettings(
    getClientSettingDefinitions(getSystemDriver(system).retries),
    settings as Readonly<Record<string, unknown>>,
    "client.",
  );

/** Lists the system's and its clients' settings. */
export const listAllSettings = (
  system: System,
  client = resolveClientSettings(system, {}, {}),
): readonly DisplayedSetting[] => [...system.settings, ...describeClientSettings(system, client)];
