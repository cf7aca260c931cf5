import type { CaseResult } from "../../../../properties/results/run-result.ts";
import type { Scenario } from "../../scenario.ts";
import { createGuardResult } from "./case-verdict.ts";
import { replaceChecks } from "./fault-effects.ts";

/** A system that did not run has no result, so the first case carries its unknown expectations. */
export function guardOmittedSystems({ omitted = [] }: Scenario, first: CaseResult): void {
  const guards = omitted
    .filter(({ hasExpectations }) => hasExpectations)
    .map(({ name, reason }) =>
      createGuardResult(
        `the expectations for ${name}`,
        "Every system that the file has expectations for runs.",
        `it was not run, because ${reason}`,
      ),
    );
  if (guards.length > 0) replaceChecks(first, [...first.properties, ...guards]);
}
