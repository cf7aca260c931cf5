/** Generates the docs page that lists every published workload and every setting. */

import { describeClientSettings } from "../scenarios/engine/runner/client-settings.ts";
import { prepare } from "../scenarios/engine/runner/prepare.ts";
import type { Scenario } from "../scenarios/engine/scenario.ts";
import { clientSettings } from "../sim/client/settings.ts";
import { presets } from "../sim/client/workload/presets.ts";
import {
  type DisplayedSetting,
  defaults,
  listDisplayedSettings,
  type Settings,
} from "../sim/parts/setting.ts";

export function settingsPage(scenarios: readonly Scenario[]): string {
  const systems = [...settingsBySystem(scenarios)].sort(([one], [other]) => (one < other ? -1 : 1));
  return [
    "# Loads and settings",
    "",
    "This page is generated from the code by `npm run golden`.",
    "",
    "## Published loads",
    "",
    "`--workload preset:NAME` runs a scenario under one of these loads; `--scale 2` doubles its rate.",
    "",
    ...rows(["name", "what it is like", "requests a second", "source"], presets.map(presetRow)),
    "",
    "## Clients",
    "",
    "`--set client.timeout=2s` changes one of these. The defaults here are those of the AWS SDKs. A system\nwith its own driver lists its defaults in its section.",
    "",
    ...settingRows(listDisplayedSettings(clientSettings, defaults(clientSettings), "client.")),
    ...systems.flatMap(([name, settings]) => [
      "",
      `## System ${name}`,
      "",
      `\`--set ${settings[0]!.name}=${settings[0]!.value}\` changes one of these in a scenario that runs ${name}.`,
      "",
      ...settingRows(settings),
    ]),
    "",
  ].join("\n");
}

/** A case may override a setting, so the default is taken from a case that does not. */
function settingsBySystem(
  scenarios: readonly Scenario[],
): ReadonlyMap<string, readonly DisplayedSetting[]> {
  const found = new Map<string, Map<string, DisplayedSetting>>();
  for (const scenario of scenarios) {
    for (const { assembled } of prepare(scenario, { changes: {}, seed: scenario.seeds.first })) {
      const { name } = assembled.system;
      const ofClients = describeClientSettings(assembled.system, assembled.clientSettings);
      const settings = [...assembled.system.settings, ...ofClients.filter(isSystemSpecific)];
      const known = found.get(name) ?? new Map<string, DisplayedSetting>();
      for (const each of settings) {
        if (each.isDefault || !known.has(each.name)) known.set(each.name, each);
      }
      if (known.size > 0) found.set(name, known);
    }
  }
  return new Map([...found].map(([name, settings]) => [name, [...settings.values()]]));
}

/** True unless the section on clients already shows this setting with the same source. */
const isSystemSpecific = ({ name, source }: DisplayedSetting): boolean =>
  (clientSettings as Settings)[name.replace("client.", "")]?.source !== source;

function presetRow({ name, meaning, source, workload }: (typeof presets)[number]) {
  const { arrivals } = workload();
  const rate = "perSecond" in arrivals ? String(arrivals.perSecond) : "–";
  return [`\`${name}\``, meaning, rate, source];
}

const settingRows = (settings: readonly DisplayedSetting[]): readonly string[] =>
  rows(
    ["setting", "default", "what it changes", "source"],
    settings.map(({ name, value, meaning, source }) => [`\`${name}\``, value, meaning, source]),
  );

const rows = (head: readonly string[], body: readonly (readonly string[])[]): readonly string[] =>
  [head, head.map(() => "---"), ...body].map(
    (cells) => `| ${cells.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |`,
  );
