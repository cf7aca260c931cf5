/**
 * Decides when authored text applies. An answer describes the setups that its file lists in
 * `controls`, and a demonstration's bounds describe only its default.
 */

import { hasName } from "../../../sim/parts/settings/setting.ts";
import { listAllSettings } from "../runner/prepare/client-settings.ts";
import { mapScenario, type Scenario } from "../scenario.ts";
import { type ControlTarget, expandControls, findChoice, isSameValue } from "./controls.ts";
import { modifyCase } from "./modified-case.ts";
import { omitControlRuns } from "./under-random-faults.ts";
import { listEdits, type ScenarioOrigin } from "./variants.ts";

type Changes = Readonly<Record<string, string>>;

/** Neither an injected bug nor an expectation changes the setup. */
const listSetupChanges = (file: ScenarioOrigin | undefined, changes: Changes) =>
  Object.entries({ ...listEdits(file), ...expandControls(changes, file?.controls) }).filter(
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

/**
 * Marks the cases of a demonstration whose setup has changed. In a built-in scenario, any change
 * counts. In a user's file, a setting counts only if a control lists its value.
 */
export function applySetupRule(scenario: Scenario, changes: Changes = {}): Scenario {
  const { isDemonstration, topic, file } = scenario;
  if (!isDemonstration) return scenario;
  const setup = classifySetup(scenario, changes);
  if (setup === "default") return scenario;
  if (setup === "other" && topic === undefined) return markReplacedValues(scenario);
  const hasOtherFaults = listSetupChanges(file, changes).some(([name]) => faultKeys.test(name));
  return mapScenario(scenario, (each) => changeCases(each, hasOtherFaults ? "faults" : "setup"));
}

const faultKeys = /\b(faults|randomFaults)\b/;

/** Marks the cases of a demonstration's file whose faults or workload were replaced. */
function markReplacedValues(scenario: Scenario): Scenario {
  const { file } = scenario;
  if (!file) return scenario;
  const isEdited = (keys: RegExp) => Object.keys(listEdits(file)).some((it) => keys.test(it));
  const hasOtherLoad =
    file.editsCaseValues || isEdited(/\b(table|workload|tenants|phases|duration)\b/);
  // A user who also edits the expectations has adapted them to the new values.
  if (!isEdited(/\bexpect\b/) && (isEdited(faultKeys) || hasOtherLoad))
    return changeCases(scenario, isEdited(faultKeys) ? "faults" : "setup");
  return scenario;
}

function changeCases(scenario: Scenario, change: "setup" | "faults"): Scenario {
  const kept = omitControlRuns(scenario.cases, change);
  const cases = kept.length > 0 ? kept : scenario.cases;
  return { ...scenario, cases: cases.map((each) => modifyCase(each, change)) };
}
