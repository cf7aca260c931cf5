import type { CaseResult } from "../../../../properties/results/run-result.ts";
import { joinWithAnd } from "../../../../sim/faults/fault-formatting.ts";
import type { Scenario } from "../../scenario.ts";
import { createGuardResult } from "./case-verdict.ts";
import { replaceChecks } from "./fault-effects.ts";

/** A system that did not run has no result, so the other cases carry its unknown expectations. */
export function guardOmittedSystems(
  { omitted = [] }: Scenario,
  cases: readonly CaseResult[],
): void {
  const untested = omitted.filter(({ hasExpectations }) => hasExpectations);
  if (untested.length === 0) return;
  const reasons = untested.map(({ name, reason }) => `${name} was not run, because ${reason}`);
  const guard = createGuardResult(
    `the expectations for ${joinWithAnd(untested.map(({ name }) => name))}`,
    "Every system that the file has expectations for runs.",
    `${reasons.join("; ")}; list only systems that can run the file`,
  );
  for (const result of cases) replaceChecks(result, [...result.properties, guard]);
}
