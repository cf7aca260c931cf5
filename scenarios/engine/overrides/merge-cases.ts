/** Runs the cases of a file once if an override has removed the differences between them. */

import { canonicalText } from "../../../sim/kernel/trace/canonical-text.ts";
import { groupBy } from "../../../sim/parts/collections/group-by.ts";
import { hasName } from "../../../sim/parts/settings/setting.ts";
import { addCaseLevel } from "../level-label.ts";
import { answersQuestion } from "../runner/evaluate/answer.ts";
import { formatCaseName } from "../runner/prepare/prepare.ts";
import type { Case, Scenario } from "../scenario.ts";
import { addUnchecked } from "./own-expectations.ts";
import { applySetupRule, classifySetup } from "./setup-rule.ts";
import { listEdits, omitEdits } from "./variants.ts";

/**
 * Also applies the rule for bounds, which may remove cases. The first case of each group keeps its name, which results refer to, and gets a label and the
 * expectations of the others. Only a file is merged, because its cases are plain data.
 *
 * @param changes the settings that every case will get
 */
export function mergeIdenticalCases(
  source: Scenario,
  changes: Readonly<Record<string, string>> = {},
): Scenario {
  const scenario = applySetupRule(source, changes);
  const { cases, file, lead, keepsIdenticalCases } = scenario;
  if (!file?.hasCases || keepsIdenticalCases || cases.some(refersToOtherCase)) return scenario;
  const changed = Object.keys({ ...listEdits(file), ...omitEdits(changes, scenario) });
  const isOverridden = changed.length > 0 || cases.some(({ modified }) => modified);
  if (!isOverridden || changed.some(editsOneCase)) return scenario;
  // A listed value keeps every case, so that the charts and the answer stay in place.
  if (
    changed.length > 0 &&
    answersQuestion(scenario.answer) &&
    classifySetup(scenario, changes) === "listed"
  )
    return scenario;
  const groups = [
    ...groupBy(cases, (each) => describeSetup(scenario, each, changed)).values(),
  ].flatMap((group) => (hasConflict(group) ? group.map((each) => [each]) : [group]));
  if (groups.length === cases.length) return scenario;
  const getLabel = ({ name = "", system }: Case) =>
    lead?.labels?.[name || system.name] ?? (name || system.name);
  const labels = labelGroups(groups.map((group) => group.map(getLabel)));
  const { answer: _, ...rest } = scenario;
  return {
    ...rest,
    faultPeers: scenario.faultPeers ?? cases,
    cases: groups.map((group, index) => ({
      ...addUnchecked(
        group[0]!,
        group.slice(1).flatMap(({ unchecked = [] }) => unchecked),
      ),
      expect: mergeExpectations(group),
      ...mergeModifications(group),
      merged: {
        label: labels?.[index] ?? addCaseLevel(group[0]!.system.name, group[0]!, scenario),
        names: group.flatMap((each) => each.merged?.names ?? formatCaseName(each)),
      },
    })),
  };
}

/**
 * Labels each group of identical cases, given their names. A name has parts, as in "W=1, failover".
 * A part that varies within a group described the overridden value, so no label keeps it.
 *
 * @returns undefined for a single group, which has nothing to be distinguished from
 */
export function labelGroups(groups: readonly (readonly string[])[]): readonly string[] | undefined {
  if (groups.length === 1) return undefined;
  const split = groups.map((names) => names.map((name) => name.split(", ")));
  const overridden = split.flatMap((names) =>
    names.flat().filter((part) => !names.every((name) => name.includes(part))),
  );
  const labels = split.map(([first]) =>
    first!.filter((part) => !overridden.includes(part)).join(", "),
  );
  return labels.map((label, index) =>
    label !== "" && labels.indexOf(label) === labels.lastIndexOf(label)
      ? label
      : `setup of ${groups[index]![0]}`,
  );
}

/** Serializes what a case simulates, apart from the settings that all cases will share. */
function describeSetup(scenario: Scenario, scenarioCase: Case, changed: readonly string[]): string {
  const { name: _, expect: __, modified: ___, label: ____, ...setup } = scenarioCase;
  const { system, column, client, unchecked: _unchecked, ...own } = setup;
  const { faults, workload, tenants, duration, settle } = scenario;
  return canonicalText({
    ...{ faults, workload, tenants, duration, settle },
    ...own,
    // Unless the file sets the placement and timer phases, which `deploymentKeys` shows, they follow from its faults.
    topology: {
      ...(own.topology ?? scenario.topology),
      placement: null,
      probePlacement: null,
      timerPhases: null,
    },
    level: column?.level,
    system: system.name,
    settings: system.settings
      .filter((setting) => !changed.some((name) => hasName(setting, name)))
      .map(({ name, value }) => [name, value]),
    client: Object.fromEntries(
      Object.entries({ ...scenario.client, ...client }).filter(
        ([key]) => !changed.includes(`client.${key}`),
      ),
    ),
  });
}

/** The user expects to see such a case. `--system` edits the system of every case. */
const editsOneCase = (path: string): boolean => /^cases\.(?!\d+\.system$)/.test(path);

const refersToOtherCase = ({ expect }: Case): boolean =>
  expect.some(({ property }) => property.kind === "figure" && property.usesEarlierCases);

/** Cases that expect opposite results of one check have different verdicts. */
function hasConflict(group: readonly Case[]): boolean {
  const all = group.flatMap(({ expect }) => expect);
  return all.some((one) =>
    all.some(
      ({ property, expected }) => property.name === one.property.name && expected !== one.expected,
    ),
  );
}

function mergeModifications(group: readonly Case[]): Pick<Case, "modified"> {
  const all = group.flatMap(({ modified }) => modified ?? []);
  const dropped = new Map(all.flatMap((each) => each.dropped).map((each) => [each.name, each]));
  return all.length === 0 ? {} : { modified: { ...all[0], dropped: [...dropped.values()] } };
}

const mergeExpectations = (group: readonly Case[]): Case["expect"] =>
  Array.from(
    groupBy(
      group.flatMap(({ expect }) => expect),
      ({ property }) => property.name,
    ).values(),
    (same) => same.find(({ isRequired }) => isRequired) ?? same[0]!,
  );
