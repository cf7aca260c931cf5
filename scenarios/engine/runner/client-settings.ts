/** Which settings the clients of a case have, and with what values. */

import { driverOf } from "../../../properties/system-checks.ts";
import { settingsOfClients, withChanges } from "../../../sim/client/sdk.ts";
import type { ClientSettings } from "../../../sim/client/settings.ts";
import type { System } from "../../../sim/kernel/system.ts";
import {
  defaults,
  type SettingShown,
  type Settings,
  shownSettings,
} from "../../../sim/parts/setting.ts";
import type { Scenario } from "../scenario.ts";

/** The settings of a system's clients: its own, with the scenario's changes and the command line's. */
export function clientSettingsOf(
  system: System,
  { client }: Pick<Scenario, "client">,
  texts: Readonly<Record<string, string>>,
): ClientSettings {
  const settings: Record<string, unknown> = {};
  const { retries } = driverOf(system);
  const table = settingsOfClients(retries);
  for (const [name, text] of Object.entries(texts)) {
    const known = Object.hasOwn(table, name) ? table[name] : undefined;
    if (known === undefined) throw new RangeError(unknownSetting(name, table));
    const parsed = known.parse(text);
    if ("expected" in parsed) {
      throw new RangeError(
        `setting client.${name} cannot be "${text}": expected ${parsed.expected}`,
      );
    }
    settings[name] = parsed.value;
  }
  const usual = { ...defaults(table), ...retries?.settings } as ClientSettings;
  const own = withChanges(usual, client, retries);
  return withChanges(own, settings as Partial<ClientSettings>, retries);
}

const unknownSetting = (name: string, table: Settings): string =>
  `unknown setting "client.${name}": expected one of ${Object.keys(table)
    .map((known) => `client.${known}`)
    .join(", ")}`;

/** Every setting of a system's clients, as the run has it. */
export const shownClientSettings = (
  system: System,
  settings: ClientSettings,
): readonly SettingShown[] =>
  shownSettings(
    settingsOfClients(driverOf(system).retries),
    settings as Readonly<Record<string, unknown>>,
    "client.",
  );
