import type { Case, Expectation } from "../scenario.ts";

/**
 * Prepares a case for faults, a workload or a length other than its own. Numeric expectations and
 * expected failures describe the original run, so they are dropped and reported, unless they are
 * required. All other checks stay on.
 */
export function modifyCase(scenarioCase: Case, change: "faults" | "workload"): Case {
  const dropped = scenarioCase.expect
    .filter((each) => !survivesModification(each))
    .map(({ property: { name }, expected }) => ({
      name,
      cause: "modified-scenario" as const,
      reason: `${expected === "broken" ? "an expected failure" : "a numeric expectation"} applies only to the unmodified scenario`,
    }));
  return {
    ...scenarioCase,
    expect: scenarioCase.expect.filter(survivesModification),
    modified: {
      ...scenarioCase.modified,
      ...(change === "faults" && { faults: true }),
      ...(scenarioCase.expect.some(({ expected }) => expected === "broken") && {
        expectedFailure: true,
      }),
      dropped: [...(scenarioCase.modified?.dropped ?? []), ...dropped],
    },
  };
}

/** True if the case has a required expectation, so that no flag may remove it. */
export const isRequiredCase = ({ expect }: Case): boolean =>
  expect.some(({ isRequired }) => isRequired);

/**
 * False for expected failures and numeric checks, which include checks of metrics ("figure") and of
 * coverage marks ("sometimes").
 */
function survivesModification({ property, expected, isRequired }: Expectation): boolean {
  if (isRequired) return true;
  if (expected === "broken" || property.kind === "figure" || property.kind === "sometimes")
    return false;
  return property.kind === "invariant" || property.isNumeric !== true;
}
