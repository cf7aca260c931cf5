import { whyNotCompared } from "../../scenarios/comparison/comparable.ts";
import { prepare } from "../../scenarios/engine/runner/prepare.ts";
import type { Case, Scenario } from "../../scenarios/engine/scenario.ts";
import type { Io } from "../io.ts";
import { allScenarios } from "./catalog.ts";
import type { ListedScenario } from "./listed-scenario.ts";

/** Loads every scenario, and with them every system. */
export const describeScenarios = async (
  io: Pick<Io, "scenarios">,
): Promise<readonly ListedScenario[]> => (await allScenarios(io)).map(described);

function described(scenario: Scenario): ListedScenario {
  const { name, topic = null, question, claims, figures = {}, seeds, source } = scenario;
  const cases = prepare(scenario, { changes: {}, seed: seeds.first });
  return {
    name,
    topic,
    question,
    claims,
    figures,
    cases: cases.map((each) => each.name),
    counterRuns: cases.flatMap((each) => controlRunsOf(each.name, each.chosen)),
    source,
    comparable: whyNotCompared(scenario) === undefined,
  };
}

function controlRunsOf(
  name: string,
  { expect, breaksInvariants = {} }: Case,
): ListedScenario["counterRuns"] {
  const expected = expect
    .filter((each) => each.expected === "broken")
    .map(({ property, because = null }) => ({ case: name, property: property.name, because }));
  const invariants = Object.entries(breaksInvariants).map(([property, because]) => ({
    case: name,
    property,
    because,
  }));
  return [...expected, ...invariants];
}
