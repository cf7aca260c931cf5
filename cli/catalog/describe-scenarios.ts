import { getCaseLabel } from "../../properties/results/lead.ts";
import { explainNotComparable } from "../../scenarios/comparison/comparable.ts";
import { listRunControls } from "../../scenarios/engine/overrides/controls.ts";
import { labelCase } from "../../scenarios/engine/runner/prepare/case-labels.ts";
import { listAllSettings } from "../../scenarios/engine/runner/prepare/client-settings.ts";
import { formatCaseName } from "../../scenarios/engine/runner/prepare/prepare.ts";
import { type Case, resolveScenario, type Scenario } from "../../scenarios/engine/scenario.ts";
import type { Io } from "../terminal/io.ts";
import { loadAllScenarios, readCatalogText } from "./catalog-files.ts";
import type { ListedScenario } from "./listed-scenario.ts";

/**
 * Builds the list entry of every scenario. This is slow, because it loads every scenario and every
 * system.
 */
export const describeScenarios = async (
  io: Pick<Io, "scenarios">,
): Promise<readonly ListedScenario[]> =>
  Promise.all(
    (await loadAllScenarios(io)).map(async (scenario) => ({
      ...describeScenario(scenario),
      isFile: (await readCatalogText(io, scenario.name)) !== undefined,
    })),
  );

function describeScenario(scenario: Scenario): Omit<ListedScenario, "isFile"> {
  const { name, topic = null, question, claims, figures = {}, seeds, source } = scenario;
  const cases = resolveScenario(scenario, { changes: {}, seed: seeds.first }).cases.map(
    (chosen) => ({ chosen, name: formatCaseName(chosen) }),
  );
  const configured = cases.map(({ chosen }) => ({
    name: chosen.name,
    settings: listAllSettings(chosen.system),
  }));
  const controls = listRunControls(scenario.file?.controls, configured);
  const named = cases.map(({ name, chosen }, index) => {
    const label = labelCase(scenario, chosen.label, configured, index);
    return { name, system: chosen.system.name, ...(label && { label }) };
  });
  const run = { cases: named, lead: { labels: scenario.lead?.labels ?? {} } };
  return {
    name,
    topic,
    question,
    claims,
    figures,
    cases: cases.map((each) => each.name),
    caseLabels: named.map((each) => getCaseLabel(run, each)),
    ...(controls.length > 0 && { controls }),
    counterRuns: cases.flatMap((each) => listControlRuns(each.name, each.chosen)),
    source,
    comparable: explainNotComparable(scenario) === undefined,
  };
}

function listControlRuns(
  name: string,
  { expect, breaksInvariants = {} }: Case,
): ListedScenario["counterRuns"] {
  const expected = expect
    .filter((each) => each.expected === "broken")
    .map(({ property, because: reason = null }) => ({
      case: name,
      property: property.name,
      because: reason,
    }));
  const invariants = Object.entries(breaksInvariants).map(([property, reason]) => ({
    case: name,
    property,
    because: reason,
  }));
  return [...expected, ...invariants];
}
