/** Prepares any scenario for another workload. See `modifyCase` for the checks that stay on. */

import type { Scenario } from "../scenario.ts";
import { mainCases } from "./main-cases.ts";
import { modifyCase } from "./modified-case.ts";

export function underAnotherLoad(scenario: Scenario): Scenario {
  // Its answer is about its own load, too.
  const { cases, answer: _, ...rest } = mainCases(scenario);
  return {
    ...rest,
    cases: cases.map((chosen) => ({
      ...modifyCase(chosen, "workload"),
      isUnderAnotherLoad: true,
    })),
  };
}
