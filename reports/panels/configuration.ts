import type { CaseInputs } from "../../properties/results/run-inputs.ts";
import type {
  CaseRecording,
  CaseResult,
  FaultBand,
  SettingUsed,
} from "../../properties/results/run-result.ts";
import { countOf, countText, instantText, lengthText } from "../../sim/parts/text/number-text.ts";
import { renderCollapsedPanel } from "../layout/collapsed-panel.ts";
import { type Markup, markup } from "../text/escape.ts";

/** Renders a case's workload, faults and settings. `renderDefaults` shows the default settings. */
export function renderConfiguration({ result, inputs }: CaseRecording, caseNumber: number): Markup {
  const { settings, faults } = result;
  const changed = settings.filter(
    ({ name, isDefault }) => inputs?.userSettings.includes(name) ?? !isDefault,
  );
  const derived = settings.filter((each) => !each.isDefault && !changed.includes(each));
  const others = settings.filter((each) => each.isDefault && !changed.includes(each)).length;
  return renderCollapsedPanel(
    `case-${caseNumber}-configuration`,
    "Configuration",
    "Which workload, faults and settings did this case use?",
    [
      inputs && renderWorkloads(inputs),
      markup`<h3 class="sub">Faults</h3>${renderFaultList(faults)}`,
      settings.length > 0 &&
        markup`<h3 class="sub">Settings</h3><p class="small soft">${changed.length > 0 && `${countOf(changed.length, "setting")} changed. `}${others > 0 && markup`<a href="#defaults">${countOf(others, "setting")} at ${others === 1 ? "its default" : "their defaults"}</a>.`}</p>`,
      changed.length > 0 && renderSettingTable(changed),
      derived.length > 0 &&
        markup`<details><summary>${countOf(derived.length, "setting")} that the scenario, its table or its topology implies</summary>${renderSettingTable(derived)}</details>`,
    ],
  );
}

function renderWorkloads({ workloads }: CaseInputs): Markup {
  const labels = [...new Set(workloads.flatMap(Object.keys))];
  const rows = workloads.map(
    (each) => markup`<tr>${labels.map((label) => markup`<td>${each[label]}</td>`)}</tr>`,
  );
  return markup`<h3 class="sub">Workload</h3><div class="wide" tabindex="0"><table><thead><tr>${labels.map((label) => markup`<th scope="col">${label}</th>`)}</tr></thead><tbody>${rows}</tbody></table></div>`;
}

export function renderDefaults(cases: readonly CaseResult[]): Markup | undefined {
  const bySystem = new Map<string, Map<string, SettingUsed>>();
  for (const { system, settings } of cases) {
    const systemSettings = bySystem.get(system) ?? new Map<string, SettingUsed>();
    bySystem.set(system, systemSettings);
    for (const setting of settings)
      if (setting.isDefault) systemSettings.set(setting.name, setting);
  }
  const systems = [...bySystem].filter(([, settings]) => settings.size > 0);
  if (systems.length === 0) return undefined;
  return renderCollapsedPanel(
    "defaults",
    "Default settings",
    "Which values apply unless a case overrides them?",
    systems.map(([system, settings]) => renderCollapsedSettings(system, [...settings.values()])),
  );
}

function renderCollapsedSettings(system: string, settings: readonly SettingUsed[]): Markup {
  const used = settings.filter(({ unused }) => unused === undefined);
  const [firstUnused] = settings.filter(({ unused }) => unused !== undefined);
  const unusedNote =
    firstUnused === undefined
      ? ""
      : `; ${countText(settings.length - used.length)} more unused: ${firstUnused.unused}`;
  return markup`<details><summary>${system}: ${countOf(used.length, "setting")}${unusedNote}</summary>${renderSettingTable(used)}</details>
`;
}

const renderSettingTable = (settings: readonly SettingUsed[]): Markup =>
  markup`<div class="wide" tabindex="0"><table class="settings"><thead><tr><th scope="col">Setting</th><th scope="col" class="number">Value</th><th scope="col">Unit</th><th scope="col">Meaning</th><th scope="col">Source</th></tr></thead><tbody>
${settings.map(renderSettingRow)}</tbody></table></div>
`;

const renderSettingRow = ({ name, value, unit, isDefault, meaning, source }: SettingUsed): Markup =>
  markup`<tr${isDefault && markup` class="default"`}><td><code>${name}</code></td><td class="number">${isDefault ? value : markup`<b>${value}</b>`}</td><td>${unit}</td><td>${meaning}</td><td>${source}</td></tr>
`;

function renderFaultList(faults: readonly FaultBand[]): Markup {
  if (faults.length === 0) return markup`<p class="small">None.</p>`;
  const items = [...faults]
    .sort((one, other) => one.from - other.from || (one.name < other.name ? -1 : 1))
    .slice(0, maxFaults)
    .map(
      (fault) =>
        markup`<li>${fault.summary}; from ${instantText(fault.from)} to ${instantText(fault.until)} (${lengthText(fault.until - fault.from)}). <code>${fault.name}</code></li>`,
    );
  const hidden = faults.length - items.length;
  return markup`<ul class="small">${items}${hidden > 0 && markup`<li>${countOf(hidden, "later fault")} not listed.</li>`}</ul>
`;
}

const maxFaults = 60;
