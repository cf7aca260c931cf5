/**
 * Up to 0.6.0, only some changes of a demonstration's file skipped its expectations. That decides
 * which of its cases ran, and which were merged.
 */

import { hasName } from "../../sim/parts/settings/setting.ts";
import { modifyCase } from "../engine/overrides/modified-case.ts";
import { isBrokenOnPurpose } from "../engine/overrides/under-random-faults.ts";
import type { Case, Scenario } from "../engine/scenario.ts";

export function withEarlierBounds(
  scenario: Scenario,
  changes: Readonly<Record<string, string>> = {},
): Scenario {
  const { file, isDemonstration, cases } = scenario;
  if (!file || !isDemonstration) return scenario;
  const isEdited = (keys: RegExp) => Object.keys(file.edits).some((it) => keys.test(it));
  const hasOtherFaults = isEdited(/\b(faults|randomFaults)\b/);
  const hasOtherLoad =
    file.editsCaseValues || isEdited(/\b(table|workload|tenants|phases|duration)\b/);
  if (!isEdited(/\bexpect\b/) && (hasOtherFaults || hasOtherLoad)) {
    const change = hasOtherFaults ? "faults" : "workload";
    const kept = cases.filter((each) => !isBrokenOnPurpose(each));
    return { ...scenario, cases: kept.map((each) => modifyCase(each, change)) };
  }
  const losesSetting = ({ system }: Case): boolean =>
    Object.entries(changes).some(([name, text]) =>
      system.settings.some((each) => hasName(each, name) && !each.isDefault && each.value !== text),
    );
  return {
    ...scenario,
    cases: cases.map((each) => (losesSetting(each) ? modifyCase(each, "workload") : each)),
  };
}
