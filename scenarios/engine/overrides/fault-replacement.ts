/**
 * Replaces the faults of any scenario, and drops its answer, which describes its own faults. See
 * `decideExpectation` for the checks that stay on.
 */

import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { fitPlacementToFaults } from "../placement.ts";
import type { Case, Scenario } from "../scenario.ts";
import { withoutControlRuns } from "./main-cases.ts";
import { modifyCase } from "./modified-case.ts";
import { omitControlRuns } from "./under-random-faults.ts";

export function replaceFaults(
  scenario: Scenario,
  faults: readonly FaultSpec[],
  lateHeals?: Case["lateHeals"],
): Scenario {
  const { randomFaults: _, priorities: __, answer: ___, ...rest } = withoutControlRuns(scenario);
  const topology = fitPlacementToFaults(rest.topology, faults);
  const cases = rest.cases.map((each) => ({
    ...withoutOwnFaults(each, "faults"),
    ...(lateHeals && { lateHeals }),
  }));
  return { ...rest, topology, faults, cases };
}

/**
 * Returns the baseline of a scenario. Bounds and expected failures describe the run with faults, so
 * they are dropped even from a scenario file, and other checks may have nothing to examine.
 */
export function removeFaults({
  randomFaults: _,
  priorities: __,
  answer: ___,
  ...rest
}: Scenario): Scenario {
  const cases = omitControlRuns(rest.cases).map((each) => withoutOwnFaults(each, "baseline"));
  return { ...rest, faults: [], cases };
}

function withoutOwnFaults(
  { faults: _, lateHeals: _heals, ...scenarioCase }: Case,
  change: "faults" | "baseline",
): Case {
  const changed = modifyCase(scenarioCase, change);
  const { missedFaults: __, hasShortenedFault: ___, ...modified } = changed.modified!;
  return { ...changed, modified };
}
