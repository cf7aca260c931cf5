import { formatSeedRange } from "../../../properties/study/study-wording.ts";
import { type Field, labelFirst } from "../../../reports/summary/layout.ts";
import { findSettingName } from "../../../scenarios/engine/overrides/setting-names.ts";
import { getFileVariation } from "../../../scenarios/engine/overrides/variants.ts";
import { listOverriddenSettings } from "../../../scenarios/engine/runner/evaluate/run-answer.ts";
import { resolveScenario } from "../../../scenarios/engine/scenario.ts";
import { type DisplayedSetting, hasName } from "../../../sim/parts/settings/setting.ts";
import { countOf } from "../../../sim/parts/text/number-text.ts";
import { type CaseSettings, listEffectiveSettings } from "../../options/settings.ts";
import { workloadLines } from "../../options/workload/workload-lines.ts";
import { formatVersion, readVersion } from "../../process/version.ts";
import { formatWorkloadArgs } from "../../run-store/replay-command.ts";
import { renderLayout } from "../../terminal/layout.ts";
import { type Paint, renderFields } from "../../terminal/terminal.ts";
import { describeExtension, describeRunChanges } from "./run-changes.ts";
import type { RunRequest } from "./run-request.ts";
import { findLoadEnd } from "./run-request.ts";
import { listTableLines } from "./table-lines.ts";

/** Renders the title and the question, which are printed before the run starts. */
export function renderQuestion(request: RunRequest, paint: Paint, width: number): string {
  const { scenario, parameters, seedFrom, seeds } = request;
  const seed = `seed ${parameters.seed}${seedFrom === "given" ? "" : ` (${seedFrom})`}`;
  const title = `${scenario.name}, ${seeds ? formatSeedRange(seeds) : seed}`;
  return renderLayout({ title, question: scenario.question }, paint, width);
}

/** Lists the user's changes, table and workload, with what was assumed about them. */
export function listInputs(request: RunRequest): readonly Field[] {
  const { scenario, parameters } = request;
  const resolved = resolveScenario(scenario, parameters);
  // Assembling the cases of a large table is slow, and only changed settings are shown.
  const hasChanges = Object.keys(parameters.changes).length > 0;
  const settingsByCase = hasChanges ? listEffectiveSettings(resolved, parameters.changes) : [];
  const allSettings = settingsByCase.flatMap(({ settings }) => settings);
  const settings = Object.entries(parameters.changes).map(([name, value]) => {
    const named = allSettings.filter((each) => each.name === name);
    const setting = named.find(({ unused }) => !unused) ?? named[0];
    const casesWithSetting = settingsByCase.filter((each) =>
      each.settings.some((candidate) => hasName(candidate, name)),
    );
    const scope =
      casesWithSetting.length > 0 && casesWithSetting.length < settingsByCase.length
        ? ` (in ${casesWithSetting.length} of ${countOf(settingsByCase.length, "case")})`
        : "";
    return (setting === undefined ? `${name}=${value}` : formatSetting(setting)) + scope;
  });
  const overridden = listOverriddenSettings(resolved, Object.keys(parameters.changes)).filter(
    (name) => name !== "bug",
  );
  const note =
    overridden.length > 0 && resolved.cases.length > 1 ? `, instead of the cases' own values` : "";
  const { table: _, load: __, workload: ___, ...flags } = parameters;
  return [
    ...(settings.length > 0 ? [["settings", settings.join(", ") + note] as const] : []),
    ...(parameters.mode === "check" ? [["mode", "check"] as const] : []),
    ...listInputLines(request),
    ...describeRunChanges(flags, true, findLoadEnd(request)).map(
      ({ name, text }): Field => [name, text],
    ),
  ];
}

const listInputLines = (request: RunRequest, { parameters, input } = request): readonly Field[] => [
  ...describeExtension(request.scenario).map(({ name, text }): Field => [name, text]),
  ...listTableLines(request),
  ...(parameters.load === undefined
    ? []
    : [["workload", formatWorkloadArgs(parameters.load).join(" ")] as const]),
  ...workloadLines(input),
];

/**
 * Renders all parameters of a run. They are printed before it starts, so that even a run that hangs
 * can be reproduced.
 */
export function renderRunHeader(request: RunRequest, paint: Paint, width: number): string {
  const { scenario, parameters, seedFrom, seeds, flags } = request;
  const seed = seedFrom === "given" ? `${parameters.seed}` : `${parameters.seed} (${seedFrom})`;
  const differsBySeed = scenario.generate !== undefined && seeds !== undefined;
  const settingsByCase = listEffectiveSettings(
    resolveScenario(scenario, parameters),
    parameters.changes,
  );
  const varied = [
    ...Object.keys(getFileVariation(scenario.file, parameters.changes)),
    ...(flags.vary ?? []).map((text) => findSettingName(scenario.cases, text.split("=")[0]!)),
  ];
  const settings = settingsByCase.map((each) => ({
    ...each,
    settings: each.settings.filter((setting) => {
      const { isDefault, unused } = setting;
      if (varied.some((name) => hasName(setting, name))) return false;
      if (differsBySeed)
        return Object.keys(parameters.changes).some((name) => hasName(setting, name));
      return flags.verbose ? unused === undefined || !isDefault : !isDefault;
    }),
  }));
  const lines: readonly Field[] = [
    ["scenario", scenario.name],
    ...(scenario.question ? [["question", scenario.question] as const] : []),
    seeds === undefined ? ["seed", seed] : ["seeds", `${seeds.first} to ${seeds.last}`],
    ...(parameters.mode === "check" ? [["mode", "check"] as const] : []),
    ...listSettingLines(settings),
    ...(flags.verbose || request.input !== undefined ? unusedLines(settingsByCase) : []),
    ...listInputLines(request),
  ];
  return `${paint.bold(formatVersion(readVersion()))}\n${renderFields(lines, width)}\n`;
}

/** Lists each setting that all cases share, and then one line of settings per case. */
function listSettingLines(cases: readonly CaseSettings[]): readonly Field[] {
  const texts = cases.map(({ settings }) => settings.map(formatSetting));
  const common = (texts[0] ?? []).filter((text) => texts.every((each) => each.includes(text)));
  const caseSpecific = texts.flatMap((each, index) => {
    const rest = each.filter((text) => !common.includes(text));
    return rest.length === 0 ? [] : [`${cases[index]!.name}: ${rest.join(" ")}`];
  });
  return labelFirst("settings", [...common, ...caseSpecific]);
}

const formatSetting = ({ name, value, unused }: DisplayedSetting): string =>
  `${name}=${value}${unused === undefined ? "" : ` (has no effect: ${unused})`}`;

/**
 * Lists the settings that the system ignores, grouped by reason, so that an unenforced limit is not
 * mistaken for an enforced one.
 */
function unusedLines(cases: readonly CaseSettings[]): readonly Field[] {
  const namesByReason = new Map<string, Set<string>>();
  for (const { name, unused } of cases.flatMap(({ settings }) => settings)) {
    if (unused === undefined) continue;
    namesByReason.set(unused, (namesByReason.get(unused) ?? new Set()).add(name));
  }
  return [...namesByReason].map(([reason, { size }]) => [
    "off",
    `${countOf(size, "setting")}: ${reason}`,
  ]);
}
