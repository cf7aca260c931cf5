/** Replaces the faults of any scenario. See `modifyCase` for the checks that stay on. */

import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import type { Case, Scenario } from "../scenario.ts";
import { mainCases } from "./main-cases.ts";
import { modifyCase } from "./modified-case.ts";

export function underOtherFaults(scenario: Scenario, faults: readonly FaultSpec[]): Scenario {
  const { swarm: _, priorities: __, ...rest } = mainCases(scenario);
  return { ...rest, faults, cases: rest.cases.map(withoutOwnFaults) };
}

const withoutOwnFaults = ({ faults: _, ...chosen }: Case): Case => modifyCase(chosen, "faults");
