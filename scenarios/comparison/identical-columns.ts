/** Notes the columns that ran exactly like an earlier one, although their inputs differ. */

import { describeIdenticalRun } from "../../properties/outcome/identical-runs.ts";
import type { ComparedSystem } from "../../properties/results/comparison-result.ts";
import { findIdenticalRuns } from "../engine/runner/evaluate/identical-cases.ts";
import type { Case, Scenario } from "../engine/scenario.ts";

/** @param sources the case of each column that ran with its own workload */
export function markIdenticalColumns(
  scenario: Scenario,
  columns: readonly ComparedSystem[],
  sources: readonly (Case | undefined)[],
): ComparedSystem[] {
  const identical = findIdenticalRuns(
    scenario,
    columns.map(({ name, fingerprint, figures, setup }, index) => ({
      label: name,
      system: name.split(/[: ]/)[0]!,
      fingerprint,
      results: figures,
      settings: setup?.settings ?? {},
      source: sources[index],
    })),
  );
  return columns.map((column, index) => {
    const identicalTo = identical[index];
    if (identicalTo === undefined) return column;
    const notes = [...column.setup!.notes, describeIdenticalRun(identicalTo)];
    return {
      ...column,
      setup: { ...column.setup!, notes },
      sample: { ...column.sample!, identicalTo },
    };
  });
}
