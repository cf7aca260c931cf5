/**
 * Up to 0.7.0, a change skipped the user's expectations like built-in ones, and a demonstration's
 * file required none. That decides which cases ran, and which were merged.
 */

import type { Case, Expectation, Scenario } from "../engine/scenario.ts";

export function withEarlierExpectations(scenario: Scenario): Scenario {
  const { cases, compared } = scenario;
  const earlier = cases.map(toEarlierCase);
  return {
    ...scenario,
    cases: earlier,
    ...(compared && { compared: earlier[cases.indexOf(compared)] ?? toEarlierCase(compared) }),
  };
}

const toEarlierCase = (each: Case): Case => ({ ...each, expect: each.expect.map(toBuiltIn) });

const toBuiltIn = ({ isRequired, ...expectation }: Expectation): Expectation => ({
  ...expectation,
  origin: "built-in",
  ...(isRequired && expectation.origin !== "demonstration" && { isRequired }),
});
