import type { CaseResult } from "../../../../properties/results/run-result.ts";
import { joinWithAnd } from "../../../../sim/faults/fault-formatting.ts";
import type { Scenario } from "../../scenario.ts";
import { createGuardResult } from "./case-verdict.ts";
import { replaceChecks } from "./fault-effects.ts";

/** A system that did not run has no result, so the first case carries its unknown expectations. */
export function guardOmittedSystems({ omitted = [] }: Scenario, first: CaseResult): void {
  const untested = omitted.filter(({ hasExpectations }) => hasExpectations);
  if (untested.length === 0) return;
  const reasons = [...new Set(untested.map(({ reason }) => reason))];
  const guard = createGuardResult(
    `the expectations for ${joinWithAnd(untested.map(({ name }) => name))}`,
    "Every system that the file has expectations for runs.",
    `not run, because ${joinWithAnd(reasons)}; list only systems that can run the file`,
  );
  replaceChecks(first, [...first.properties, guard]);
}
