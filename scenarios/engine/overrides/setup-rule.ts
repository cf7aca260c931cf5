/**
 * Decides when authored text applies. An answer describes the setups that its file lists in
 * `controls`, and a demonstration's bounds describe only its default.
 */

import { predates } from "../../../sim/kernel/model-version.ts";
import { hasName } from "../../../sim/parts/settings/setting.ts";
import { listAllSettings } from "../runner/prepare/client-settings.ts";
import { mapScenario, type Scenario } from "../scenario.ts";
import { type ControlTarget, expandControls, findChoice, isSameValue } from "./controls.ts";
import { isRequiredCase, modifyCase } from "./modified-case.ts";
import { isBrokenOnPurpose } from "./under-random-faults.ts";
import type { ScenarioOrigin } from "./variants.ts";

type Changes = Readonly<Record<string, string>>;

/** Neither an injected bug nor an expectation changes the setup. */
const listSetupChanges = (file: ScenarioOrigin | undefined, changes: Changes) =>
  Object.entries({ ...file?.edits, ...expandControls(changes, file?.controls) }).filter(
    ([name]) => name !== "bug" && !/(^|\.)expect(\.|$)/.test(name),
  );

/** Options that replace the workload or the faults remove the answer and the bounds themselves. */
export function classifySetup(
  { file, cases }: Pick<Scenario, "file" | "cases">,
  changes: Changes,
): "default" | "listed" | "other" {
  const given = listSetupChanges(file, changes);
  const controls = file?.controls ?? [];
  if (given.length === 0 || controls.length === 0) return given.length === 0 ? "default" : "other";
  const settings = cases.flatMap(({ system }) => listAllSettings(system));
  const isTarget = (name: string, { name: own, setting, caseName }: ControlTarget): boolean =>
    name === own ||
    (setting !== undefined &&
      caseName === undefined &&
      settings.some((it) => hasName(it, setting) && hasName(it, name.replace(/^settings\./, ""))));
  const targets = controls.flatMap((each) => each.targets);
  if (!given.every(([name]) => targets.some((each) => isTarget(name, each)))) return "other";
  const choices = controls.map((control) => {
    const [first, ...rest] = control.targets.map((target) =>
      findChoice(control, given.findLast(([it]) => isTarget(it, target))?.[1] ?? control.default),
    );
    return rest.every((each) => each === first) ? first : undefined;
  });
  if (choices.includes(undefined)) return "other";
  const isDefault = choices.every((each, at) => isSameValue(each!.value, controls[at]!.default));
  return isDefault ? "default" : "listed";
}

/** In any setup but its default, a demonstration loses its bounds, expected failures and control runs. */
export function applySetupRule(scenario: Scenario, changes: Changes = {}): Scenario {
  if (!scenario.isDemonstration || predates(scenario.modelVersion, "0.7.0")) return scenario;
  if (classifySetup(scenario, changes) === "default") return scenario;
  const names = listSetupChanges(scenario.file, changes).map(([name]) => name);
  const change = names.some((it) => /\b(faults|randomFaults)\b/.test(it)) ? "faults" : "workload";
  return mapScenario(scenario, (each) => {
    const kept = each.cases.filter((it) => isRequiredCase(it) || !isBrokenOnPurpose(it));
    const cases = kept.length > 0 ? kept : each.cases;
    const skippedControlRuns = (each.skippedControlRuns ?? 0) + each.cases.length - cases.length;
    return { ...each, cases: cases.map((it) => modifyCase(it, change)), skippedControlRuns };
  });
}
