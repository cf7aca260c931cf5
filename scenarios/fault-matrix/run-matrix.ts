import { measureCellImpact } from "../../properties/fault-matrix/cell-impact.ts";
import { summarizeMatrix } from "../../properties/fault-matrix/matrix.ts";
import type {
  CellRun,
  FaultMatrix,
  PlannedCell,
} from "../../properties/fault-matrix/matrix-types.ts";
import { findEarlyStop } from "../../properties/outcome/case-outcome.ts";
import { getCheckLabel } from "../../properties/results/lead.ts";
import { validateOptions } from "../../sim/parts/settings/options.ts";
import { type RunOptions, runScenario } from "../engine/run.ts";
import { skipFaultGuards } from "../engine/runner/evaluate/fault-effects.ts";
import type { CaseDetails } from "../engine/runner/run-case.ts";
import type { Scenario } from "../engine/scenario.ts";
import { seedVerdict } from "../engine/search-verdict.ts";
import { fileEditors } from "../engine/study/edit-scenario.ts";
import { getFileVariation } from "../engine/study/variants.ts";
import { SeedSearch } from "../engine/testing/seed-search.ts";
import { type FileContent, parseContent } from "./columns.ts";
import { planMatrix } from "./matrix-plan.ts";

export interface FaultMatrixOptions {
  /** "each", the default, tries single faults. "pairs" adds pairs of them. */
  readonly faults?: "each" | "pairs";
  /** The number of seeds, or a list of seeds. Defaults to the file's `seeds` or `seed`, or else seed 1. */
  readonly seeds?: number | readonly number[];
}

/**
 * Tries the faults of a deployment, as `quorate run --faults each` does. The verdict is "broken" if
 * a guarantee or `expect.survives` fails. The scenario comes from `buildScenario` or `parseScenario`.
 *
 * @throws RangeError before the first run if the matrix is invalid or too large
 */
export async function runFaultMatrix(
  scenario: Scenario,
  options: FaultMatrixOptions = {},
): Promise<FaultMatrix> {
  validateOptions("runFaultMatrix", options, { faults: true, seeds: true });
  const { file } = scenario;
  const { faults = "each", seeds = file?.hasSeeds ? scenario.seeds.count : [file?.seed ?? 1] } =
    options;
  if (faults !== "each" && faults !== "pairs")
    throw new RangeError(`invalid faults "${faults}": expected each or pairs`);
  if (!file?.content || !fileEditors.has(scenario))
    throw new RangeError(
      "a fault matrix needs a scenario as buildScenario or parseScenario returned it",
    );
  const plan = await planMatrix(file.content, {
    faults,
    changes: file.edits,
    vary: getFileVariation(file),
  });
  const runs: CellRun[] = [];
  for (const seed of new SeedSearch(scenario, seeds).seeds)
    for (const cell of plan.cells)
      runs.push({ cell, seed, ...(await runCell(cell, file.content.tables, { seed })).outcome });
  return summarizeMatrix(plan, runs);
}

export async function runCell(
  cell: PlannedCell,
  tables: FileContent["tables"],
  options: Pick<RunOptions, "seed" | "maxEvents">,
) {
  const scenario = await parseContent({ name: cell.file, text: cell.text, tables });
  let details!: Pick<CaseDetails, "history" | "stale">;
  const onMeasured = (measured: typeof details) => {
    details = measured;
  };
  const { recording } = runScenario(scenario, {
    ...options,
    mode: "fast",
    record: false,
    onMeasured,
  });
  const result = skipFaultGuards(recording.result);
  const [only, verdict] = [result.cases[0]!, seedVerdict(result)];
  const check =
    verdict === "holds" ? undefined : only.properties.find((each) => each.verdict === verdict);
  const impact = findEarlyStop(only) ? undefined : measureCellImpact(details, only, cell);
  return {
    result,
    outcome: { verdict, reason: check && `${getCheckLabel(check)}: ${check.reason}`, impact },
  };
}
