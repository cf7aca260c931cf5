/** Defines, validates and transforms scenarios. */

import { messagesConserved } from "../../properties/checks/invariants/messages-conserved.ts";
import { getSystemChecks } from "../../properties/contracts/system-checks.ts";
import { seconds } from "../../sim/kernel/time.ts";
import { validateOptions } from "../../sim/parts/settings/options.ts";
import { didYouMean } from "../../sim/parts/text/nearest.ts";
import { applyChangedKeys, rememberOriginal } from "./changed-keys.ts";
import { makeCallable, type WithCallableAnswer } from "./runner/evaluate/answer.ts";
import { rejectDescriptionKeys, scenarioKeys } from "./scenario-keys.ts";
import type { Case, Scenario } from "./scenario-types.ts";
import { removeInternalIds } from "./source-text.ts";

export { breaks, type Expectation, holds, reached } from "./expectation.ts";
export {
  type Case,
  type CaseSetup,
  type MissingFeature,
  type Scenario,
  type Tenant,
  withCaseSetup,
} from "./scenario-types.ts";
export { placementModes, type Topology, type Transport, transports } from "./topology.ts";

/** Returns the scenario that runs for this seed. */
export const resolveScenario = (
  scenario: Scenario,
  { seed, changes }: { readonly seed: number; readonly changes: Readonly<Record<string, string>> },
): Scenario => readScenario(scenario.generate?.(seed, changes) ?? scenario);

/** Applies a transformation to a scenario and to every scenario that it generates. */
export function mapScenario(scenario: Scenario, transform: (each: Scenario) => Scenario): Scenario {
  const validated = readScenario(scenario);
  const { generate, ...sample } = validated;
  if (generate === undefined) return transform(validated);
  return {
    ...transform(sample),
    generate: (seed, changes) => transform(readScenario(generate(seed, changes))),
  };
}

/** Returns the scenario with only one case, which keeps its random faults. */
export const selectCase = (scenario: Scenario, chosen: Case): Scenario => ({
  ...scenario,
  faultPeers: scenario.faultPeers ?? scenario.cases,
  cases: [chosen],
});

export const defaultSettle = seconds(10);

const seeds = { first: 1, count: 100 };
const defaults = { question: "", source: "", claims: [], faults: [], seeds };

/** A scenario in which the fields that have a default may be left out. */
export type ScenarioInput = Omit<Scenario, keyof typeof defaults> & Partial<Scenario>;

/**
 * Defines a scenario. By default it has no faults and uses seeds 1 to 100.
 *
 * @throws RangeError for an unknown field
 */
export function scenario(value: ScenarioInput): Scenario & WithCallableAnswer {
  const read = readScenario({
    ...defaults,
    ...(value.topic && { isDemonstration: true }),
    ...value,
    ...(value.answer && { answer: makeCallable(value.answer) }),
    source: removeInternalIds(value.source ?? ""),
  });
  return rememberOriginal(read);
}

/** Validates the fields of a scenario, which may be a spread that never went through `scenario()`. */
export function readScenario(value: Scenario): Scenario {
  rejectDescriptionKeys(value);
  validateOptions("scenario", value, scenarioKeys);
  return value;
}

/**
 * Every entry point calls this with the user's scenario, before it makes changes of its own.
 *
 * @throws RangeError for an unknown field, or for a changed one that no case would use
 */
export function acceptScenario(value: Scenario): Scenario {
  if (value instanceof Promise)
    throw new RangeError("the scenario is a promise: expected the value that it resolves to");
  const accepted = applyChangedKeys(readScenario(value));
  if (Array.isArray(accepted.cases))
    for (const each of accepted.cases) rejectUnknownInvariants(each);
  return accepted;
}

/** A case that expects an unknown invariant to fail would otherwise expect nothing. */
function rejectUnknownInvariants(given: Case): void {
  for (const name of Object.keys(given?.breaksInvariants ?? {})) {
    const expected = given.expect.map(({ property }) => property);
    const { invariants } = getSystemChecks(given.system);
    const known = [...invariants, messagesConserved, ...expected].map((each) => each.name);
    if (!known.includes(name))
      throw new RangeError(
        `unknown invariant "${name}" in breaksInvariants${didYouMean(name, known)}`,
      );
  }
}
