/**
 * Replaces the faults of any scenario, and drops its answer, which describes its own faults. See
 * `modifyCase` for the checks that stay on.
 */

import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { fitPlacementToFaults } from "../placement.ts";
import type { Case, Scenario } from "../scenario.ts";
import { withoutControlRuns } from "./main-cases.ts";
import { isRequiredCase, modifyCase } from "./modified-case.ts";
import { isBrokenOnPurpose } from "./under-random-faults.ts";

export function replaceFaults(
  scenario: Scenario,
  faults: readonly FaultSpec[],
  lateHeals?: Case["lateHeals"],
): Scenario {
  const { swarm: _, priorities: __, answer: ___, ...rest } = withoutControlRuns(scenario);
  const topology = fitPlacementToFaults(rest.topology, faults);
  const cases = rest.cases.map((each) => ({
    ...withoutOwnFaults(each),
    ...(lateHeals && { lateHeals }),
  }));
  return { ...rest, topology, faults, cases };
}

/**
 * Returns the baseline of a scenario. Bounds and expected failures describe the run with faults, so
 * they are dropped even from a scenario file, and other checks may have nothing to examine.
 */
export function removeFaults({
  swarm: _,
  priorities: __,
  answer: ___,
  ...rest
}: Scenario): Scenario {
  const cases = rest.cases
    .filter((each) => isRequiredCase(each) || !isBrokenOnPurpose(each))
    .map((each) => {
      const expect = each.expect.map((expectation) => {
        const { isRequired: _, ...optional } = expectation;
        return optional.property.name === "serves-requests" ? expectation : optional;
      });
      return withoutOwnFaults({ ...each, expect });
    });
  return { ...rest, faults: [], cases };
}

function withoutOwnFaults({ faults: _, lateHeals: _heals, ...scenarioCase }: Case): Case {
  const changed = modifyCase(scenarioCase, "faults");
  const { missedFaults: __, hasShortenedFault: ___, ...modified } = changed.modified!;
  return { ...changed, modified };
}
