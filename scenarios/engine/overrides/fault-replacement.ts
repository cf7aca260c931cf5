/** Replaces the faults of any scenario. See `modifyCase` for the checks that stay on. */

import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import type { Case, Scenario } from "../scenario.ts";
import { withoutControlRuns } from "./main-cases.ts";
import { modifyCase } from "./modified-case.ts";

export function replaceFaults(scenario: Scenario, faults: readonly FaultSpec[]): Scenario {
  const { swarm: _, priorities: __, ...rest } = withoutControlRuns(scenario);
  return { ...rest, faults, cases: rest.cases.map(withoutOwnFaults) };
}

function withoutOwnFaults({ faults: _, ...scenarioCase }: Case): Case {
  const changed = modifyCase(scenarioCase, "faults");
  const { missedFaults: __, hasShortenedFault: ___, ...modified } = changed.modified!;
  return { ...changed, modified };
}
