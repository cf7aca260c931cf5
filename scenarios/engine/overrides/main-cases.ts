import { type AnswerPart, hasParts } from "../runner/evaluate/answer.ts";
import type { Case, Expectation, Scenario } from "../scenario.ts";
import { isRequiredCase } from "./expectation-rule.ts";
import { keepCases } from "./own-expectations.ts";
import { isSound } from "./under-random-faults.ts";

/**
 * Removes a scenario's control runs, which are cases that have an injected bug or that expect only
 * failures. The remaining cases keep all of their checks.
 */
export function withoutControlRuns(scenario: Scenario): Scenario {
  const cases = keepCases(
    scenario.cases,
    (each) => isRequiredCase(each) || (isSound(each) && hasPassingCheck(each)),
  );
  if (cases.length === scenario.cases.length) return scenario;
  const { answer, ...rest } = scenario;
  // Only a text that names its cases is known not to be about a removed one.
  const keepNamed = (parts: readonly AnswerPart[] = []) =>
    parts.filter(({ cases }) => cases.length > 0);
  return {
    ...rest,
    ...(hasParts(answer) && {
      answer: {
        outcome: keepNamed(answer.outcome),
        result: keepNamed(answer.result),
        cause: keepNamed(answer.cause),
        ...(answer.notes && { notes: keepNamed(answer.notes) }),
      },
    }),
    cases,
  };
}

const isExpectedToHold = ({ expected }: Expectation): boolean => expected === "holds";

/**
 * True if the case expects no failure or expects some check to pass. A coverage mark check (kind
 * "sometimes") does not count, because it only guards against a run in which nothing happened.
 */
const hasPassingCheck = ({ expect }: Case): boolean =>
  expect.every(isExpectedToHold) ||
  expect.some((each) => isExpectedToHold(each) && each.property.kind !== "sometimes");
