import type { Study } from "../../../properties/study/study-types.ts";
import type { Scenario } from "../scenario.ts";

/** Qualifies the outcome of a study without a capacity plan, because burst capacity can hide an overload. */
export function noteUncheckedCapacity(study: Study, scenarios: readonly Scenario[]): Study {
  const hasUserTable = scenarios.some(
    ({ about, cases }) =>
      about || cases.some(({ table }) => table?.workloadOptions && !table.isImplicit),
  );
  if (!hasUserTable) return study;
  const label = `${study.outcome.label}. Whether the table can sustain the load was not checked: use quorate run`;
  const tone = study.outcome.tone === "good" ? "unknown" : study.outcome.tone;
  return { ...study, outcome: { ...study.outcome, tone, label } };
}
