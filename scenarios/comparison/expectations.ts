/** Reports whether a column met the expectations of its scenario file. */

import type {
  ComparedExpectation,
  ComparedSystem,
} from "../../properties/results/comparison-result.ts";
import { getCheckLabel } from "../../properties/results/lead.ts";
import type { CaseResult } from "../../properties/results/run-result.ts";
import { expectationVerdict } from "../engine/runner/evaluate/case-verdict.ts";
import { checkFaultEffects, isFaultGuard } from "../engine/runner/evaluate/fault-effects.ts";
import type { Case } from "../engine/scenario.ts";

/** @param result absent if the column could not run */
export function withExpectations(
  summary: ComparedSystem,
  expect: Case["expect"],
  result?: CaseResult,
): ComparedSystem {
  const { notComparable } = summary;
  const rows = notComparable === undefined ? result?.properties : undefined;
  const expectations = expect.flatMap(({ property, expected }): ComparedExpectation[] => {
    const { name } = property;
    const row = rows?.find((each) => each.name === name);
    // Every file has this guard, although its author did not write it.
    if (name === "serves-requests" && (row === undefined || row.verdict === "holds")) return [];
    // The verdict names a skipped expectation.
    const unchecked = result?.evidence?.unchecked?.find((it) => it.name === name && !it.isOmitted);
    if (unchecked && !unchecked.steadyState) return [];
    const label = `${getCheckLabel(row ?? property)}${expected === "broken" ? " is violated" : ""}`;
    const verdict = row === undefined ? "unknown" : expectationVerdict(row);
    const reason = row?.reason ?? notComparable ?? "it was not checked";
    return [{ name, label, verdict, reason, ...(expected === "broken" && { expected }) }];
  });
  return expectations.length === 0 ? summary : { ...summary, expectations };
}

/** As in `run`, an expectation is not met without the faults that it is about. */
export function guardFaults(
  systems: readonly ComparedSystem[],
  requiresEffects = true,
): readonly ComparedSystem[] {
  const all = systems.flatMap(({ faultEffects = [] }) => faultEffects);
  return systems.map((system) => {
    const { expectations, evidence, faultEffects } = system;
    const guard =
      evidence?.skipped.find(isFaultGuard) ??
      (requiresEffects && expectations && checkFaultEffects(faultEffects, all));
    if (!guard || !evidence) return system;
    const { name, reason } = guard;
    const skipped = [...evidence.skipped, { name, cause: "nothing-to-check" as const, reason }];
    return {
      ...system,
      expectations: [
        ...(expectations ?? []),
        { name, label: "the faults take effect", verdict: "unknown", reason },
      ],
      evidence: evidence.skipped.some(isFaultGuard) ? evidence : { ...evidence, skipped },
    };
  });
}
