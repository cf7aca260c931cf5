/** Prepares any scenario for another workload. See `decideExpectation` for the checks that stay on. */

import type { Scenario } from "../scenario.ts";
import { withoutControlRuns } from "./main-cases.ts";
import { modifyCase } from "./modified-case.ts";

export function prepareForOtherWorkload(scenario: Scenario): Scenario {
  // Drop the scenario's `answer`, its summary sentence, because it describes the original workload.
  const { cases, answer: _, ...rest } = withoutControlRuns(scenario);
  return {
    ...rest,
    cases: cases.map((scenarioCase) => ({
      ...modifyCase(scenarioCase, "workload"),
      isUnderAnotherLoad: true,
    })),
  };
}
