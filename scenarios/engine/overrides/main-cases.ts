import type { Case, Expectation, Scenario } from "../scenario.ts";
import { isSound } from "./under-random-faults.ts";

/**
 * Removes a scenario's control runs, which are cases that have an injected bug or that expect only
 * failures. The remaining cases must pass on every seed.
 */
export const withoutControlRuns = (scenario: Scenario): Scenario => ({
  ...scenario,
  cases: scenario.cases
    .filter((scenarioCase) => isSound(scenarioCase) && hasPassingCheck(scenarioCase))
    .map((scenarioCase) => ({
      ...scenarioCase,
      expect: scenarioCase.expect.filter(isExpectedToHold),
    })),
});

const isExpectedToHold = ({ expected }: Expectation): boolean => expected === "holds";

/**
 * True if the case has no expectations or expects some check to pass. A coverage mark check (kind
 * "sometimes") does not count, because it only guards against a run in which nothing happened.
 */
const hasPassingCheck = ({ expect, column }: Case): boolean =>
  // A system that a scenario file lists is no control run, even if only a violation is expected.
  column !== undefined ||
  expect.length === 0 ||
  expect.some((each) => isExpectedToHold(each) && each.property.kind !== "sometimes");
