/** The page that lists every published load and every setting, as the code has them. */

import { shownClientSettings } from "../scenarios/engine/runner/client-settings.ts";
import { prepare } from "../scenarios/engine/runner/prepare.ts";
import type { Scenario } from "../scenarios/engine/scenario.ts";
import { clientSettings } from "../sim/client/settings.ts";
import { presets } from "../sim/client/workload/presets.ts";
import { defaults, type SettingShown, shownSettings } from "../sim/parts/setting.ts";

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
    "`--set client.timeout=2s` changes one of these. Clients of every system retry as AWS's SDKs do, so that\nthey can be compared.",
    "",
    ...settingRows(shownSettings(clientSettings, defaults(clientSettings), "client.")),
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

/** A case may change a setting: the default is taken from one that does not. */
function settingsBySystem(
  scenarios: readonly Scenario[],
): ReadonlyMap<string, readonly SettingShown[]> {
  const found = new Map<string, Map<string, SettingShown>>();
  for (const scenario of scenarios) {
    for (const { assembled } of prepare(scenario, { changes: {}, seed: scenario.seeds.first })) {
      const { name } = assembled.system;
      const ofClients = shownClientSettings(assembled.system, assembled.clientSettings);
      const settings = [...assembled.system.settings, ...ofClients.filter(isOwn)];
      const known = found.get(name) ?? new Map<string, SettingShown>();
      for (const each of settings) {
        if (each.isDefault || !known.has(each.name)) known.set(each.name, each);
      }
      if (known.size > 0) found.set(name, known);
    }
  }
  return new Map([...found].map(([name, settings]) => [name, [...settings.values()]]));
}

/** Not among those that clients of every system have. */
const isOwn = ({ name }: SettingShown): boolean =>
  !Object.hasOwn(clientSettings, name.replace("client.", ""));

function presetRow({ name, meaning, source, workload }: (typeof presets)[number]) {
  const { arrivals } = workload();
  const rate = "perSecond" in arrivals ? String(arrivals.perSecond) : "–";
  return [`\`${name}\``, meaning, rate, source];
}

const settingRows = (settings: readonly SettingShown[]): readonly string[] =>
  rows(
    ["setting", "default", "what it changes", "source"],
    settings.map(({ name, value, meaning, source }) => [`\`${name}\``, value, meaning, source]),
  );

const rows = (head: readonly string[], body: readonly (readonly string[])[]): readonly string[] =>
  [head, head.map(() => "---"), ...body].map(
    (cells) => `| ${cells.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |`,
  );
