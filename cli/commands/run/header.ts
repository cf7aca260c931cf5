import { countOf } from "../../../properties/number-text.ts";
import { resolveScenario } from "../../../scenarios/engine/scenario.ts";
import type { SettingShown } from "../../../sim/parts/setting.ts";
import { type CaseSettings, settingsInForce } from "../../options/settings.ts";
import { askedTable } from "../../options/workload/asked-table.ts";
import { loadWords } from "../../options/workload/load-flags.ts";
import { fields, type Paint } from "../../terminal/terminal.ts";
import { workloadLines } from "../../terminal/workload-lines.ts";
import { formatVersion, readVersion } from "../../version.ts";
import type { RunRequest } from "./run-request.ts";

type Line = readonly [name: string, value: string];

/** What is about to be run, before it runs: a run that never ends can be repeated too. */
export function header(request: RunRequest, paint: Paint, width: number): string {
  const { scenario, asked, seedFrom, seeds, flags } = request;
  const seed = seedFrom === "given" ? `${asked.seed}` : `${asked.seed} (${seedFrom})`;
  const differsBySeed = scenario.generate !== undefined && seeds !== undefined;
  const inForce = settingsInForce(resolveScenario(scenario, asked), asked.changes);
  const settings = inForce.map((each) => ({
    ...each,
    settings: each.settings.filter(({ name, isDefault, unused }) => {
      if (differsBySeed) return name in asked.changes;
      return flags.verbose ? unused === undefined || !isDefault : !isDefault;
    }),
  }));
  const lines: readonly Line[] = [
    ["scenario", scenario.name],
    ["question", scenario.question],
    seeds === undefined ? ["seed", seed] : ["seeds", `${seeds.first} to ${seeds.last}`],
    ...(asked.mode === "check" ? [["mode", "check"] as const] : []),
    ...settingLines(settings),
    ...(flags.verbose || request.input !== undefined ? unusedLines(inForce) : []),
    ...askedTable(asked).map((line, index) => [index === 0 ? "table" : "", line] as const),
    ...(asked.load === undefined ? [] : [["load", loadWords(asked.load).join(" ")] as const]),
    ...workloadLines(request.input),
  ];
  return `${paint.bold(formatVersion(readVersion()))}\n${fields(lines, width)}\n`;
}

/** What all cases have, one a line; then what a case has of its own, a line for each. */
function settingLines(cases: readonly CaseSettings[]): readonly Line[] {
  const texts = cases.map(({ settings }) => settings.map(assignment));
  const common = (texts[0] ?? []).filter((text) => texts.every((each) => each.includes(text)));
  const own = texts.flatMap((each, index) => {
    const rest = each.filter((text) => !common.includes(text));
    return rest.length === 0 ? [] : [`${cases[index]!.name}: ${rest.join(" ")}`];
  });
  return [...common, ...own].map((text, index) => [index === 0 ? "settings" : "", text]);
}

const assignment = ({ name, value, unused }: SettingShown): string =>
  `${name}=${value}${unused === undefined ? "" : ` (not in force: ${unused})`}`;

/** What the system has no use for, by its reasons: a limit that nobody enforces must not look like one. */
function unusedLines(cases: readonly CaseSettings[]): readonly Line[] {
  const names = new Map<string, Set<string>>();
  for (const { name, unused } of cases.flatMap(({ settings }) => settings)) {
    if (unused === undefined) continue;
    names.set(unused, (names.get(unused) ?? new Set()).add(name));
  }
  return [...names].map(([reason, { size }]) => ["off", `${countOf(size, "setting")}: ${reason}`]);
}
