import type { Case, Expectation } from "../scenario.ts";

/**
 * Prepares a case for faults, a workload or a length other than its own. Numeric expectations and
 * expected failures describe the original run, so they are dropped and reported. All other checks stay on.
 */
export function modifyCase(chosen: Case, change: "faults" | "workload"): Case {
  const dropped = chosen.expect
    .filter((each) => !survivesModification(each))
    .map(({ property: { name }, expected }) => ({
      name,
      reason: `${expected === "broken" ? "an expected failure" : "a numeric expectation"} applies only to the unmodified scenario`,
    }));
  return {
    ...chosen,
    expect: chosen.expect.filter(survivesModification),
    modified: {
      ...chosen.modified,
      ...(change === "faults" && { faults: true }),
      ...(chosen.expect.some(({ expected }) => expected === "broken") && { expectedFailure: true }),
      dropped: [...(chosen.modified?.dropped ?? []), ...dropped],
    },
  };
}

function survivesModification({ property, expected }: Expectation): boolean {
  if (expected === "broken" || property.kind === "figure" || property.kind === "sometimes")
    return false;
  return property.kind === "invariant" || property.isNumeric !== true;
}
