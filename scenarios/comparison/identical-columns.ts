/** Notes the columns that ran exactly like an earlier one, although their inputs differ. */

import { describeIdenticalRun } from "../../properties/outcome/identical-runs.ts";
import type { ComparedSystem } from "../../properties/results/comparison-result.ts";
import { type FinishedCase, findIdenticalRuns } from "../engine/runner/evaluate/identical-cases.ts";
import type { Scenario } from "../engine/scenario.ts";

/** @param inputs each column's system, and its case if it ran with its own workload */
export function markIdenticalColumns(
  scenario: Scenario,
  columns: readonly ComparedSystem[],
  inputs: readonly Pick<FinishedCase, "system" | "source">[],
): ComparedSystem[] {
  const identical = findIdenticalRuns(
    scenario,
    columns.map(({ name, fingerprint, figures, setup }, index) => ({
      label: name,
      fingerprint,
      results: figures,
      settings: setup?.settings ?? {},
      ...inputs[index]!,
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
