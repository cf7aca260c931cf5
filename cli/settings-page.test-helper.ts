/** Generates the docs page that lists every published workload and every setting. */

import { describeClientSettings } from "../scenarios/engine/runner/prepare/client-settings.ts";
import { prepare } from "../scenarios/engine/runner/prepare/prepare.ts";
import type { Scenario } from "../scenarios/engine/scenario.ts";
import { systemFactories } from "../scenarios/systems/registry/system-factories.ts";
import { fillPageTemplate } from "../scripts/page-template.test-helper.ts";
import { clientSettings } from "../sim/client/settings.ts";
import { presets } from "../sim/client/workload/presets.ts";
import {
  type DisplayedSetting,
  defaults,
  listDisplayedSettings,
  type Settings,
} from "../sim/parts/settings/setting.ts";
import { getSystemFamily } from "../sim/parts/settings/system-family.ts";

export function settingsPage(scenarios: readonly Scenario[]): string {
  const systems = [...settingsBySystem(scenarios)].sort(([one], [other]) => (one < other ? -1 : 1));
  return fillPageTemplate("settings", {
    clients: settingRows(
      listDisplayedSettings(clientSettings, defaults(clientSettings), "client."),
    ).join("\n"),
    systems: systems
      .flatMap(([name, settings]) => [
        "",
        `## System ${name}`,
        "",
        ...settingRows(settings.filter((each) => !findClientSetting(each))),
        ...formatClientDefaults(settings.filter(findClientSetting)),
      ])
      .join("\n"),
    workloads: groupBySource(presets)
      .flatMap(([source, group]) => [
        "",
        `From ${source}:`,
        "",
        ...rows(["Name", "Description", "Requests per second"], group.map(presetRow)),
      ])
      .join("\n"),
  });
}

/** A case may override a setting, so the default is taken from a case that does not. */
function settingsBySystem(
  scenarios: readonly Scenario[],
): ReadonlyMap<string, readonly DisplayedSetting[]> {
  const found = new Map<string, Map<string, DisplayedSetting>>();
  for (const scenario of scenarios) {
    for (const { assembled } of prepare(scenario, { changes: {}, seed: scenario.seeds.first })) {
      const name = getSystemFamily(assembled.system.name);
      const ofClients = describeClientSettings(assembled.system, assembled.clientSettings);
      const settings = [...assembled.system.settings, ...ofClients.filter(isSystemSpecific)];
      const known = found.get(name) ?? new Map<string, DisplayedSetting>();
      for (const each of settings) {
        if (each.isDefault || !known.has(each.name)) known.set(each.name, each);
      }
      if (known.size > 0) found.set(name, known);
    }
  }
  // Every scenario of a database may override the same setting.
  for (const [name, create] of Object.entries(systemFactories))
    for (const each of create().settings) found.get(name)!.set(each.name, each);
  return new Map([...found].map(([name, settings]) => [name, [...settings.values()]]));
}

/** True unless the section on clients already shows this setting with the same source. */
const isSystemSpecific = (setting: DisplayedSetting): boolean =>
  findClientSetting(setting)?.source !== setting.source;

const findClientSetting = ({ name }: DisplayedSetting) =>
  name.startsWith("client.")
    ? (clientSettings as Settings)[name.replace("client.", "")]
    : undefined;

const groupBySource = <T extends { readonly source: string }>(items: readonly T[]) =>
  [...new Set(items.map(({ source }) => source))].map(
    (source) => [source, items.filter((item) => item.source === source)] as const,
  );

/** The section on clients describes these settings, so one row has all defaults from one source. */
function formatClientDefaults(settings: readonly DisplayedSetting[]): readonly string[] {
  if (settings.length === 0) return [];
  const body = groupBySource(settings).map(([source, group]) => [
    group.map(({ name, value }) => `\`${name}=${value}\``).join(", "),
    source,
  ]);
  return ["", ...rows(["[Client](#clients) defaults", "Source"], body)];
}

function presetRow({ name, meaning, workload }: (typeof presets)[number]) {
  const { arrivals } = workload();
  const rate = "perSecond" in arrivals ? String(arrivals.perSecond) : "–";
  return [`\`${name}\``, meaning, rate];
}

const settingRows = (settings: readonly DisplayedSetting[]): readonly string[] =>
  rows(
    ["Setting", "Default", "Description", "Source"],
    settings.map(({ name, native = [], value, meaning, source }) => [
      [...new Set([name, ...native])].map((each) => `\`${each}\``).join(", "),
      ...[value, meaning, source],
    ]),
  );

const rows = (head: readonly string[], body: readonly (readonly string[])[]): readonly string[] =>
  [head, head.map(() => "---"), ...body].map(
    (cells) => `| ${cells.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |`,
  );
