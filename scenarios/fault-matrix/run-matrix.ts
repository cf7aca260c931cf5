import { omitSmallSamples } from "../../properties/facts/small-samples.ts";
import { toCellImpact } from "../../properties/fault-matrix/cell-impact.ts";
import { summarizeMatrix } from "../../properties/fault-matrix/matrix.ts";
import type {
  CellRun,
  FaultMatrix,
  PlannedCell,
} from "../../properties/fault-matrix/matrix-types.ts";
import { describeCap, standardColumns } from "../../properties/outcome/case-cells.ts";
import { describeCaseOutcome, findEarlyStop } from "../../properties/outcome/case-outcome.ts";
import { seedEvidence } from "../../properties/outcome/evidence.ts";
import { getCheckLabel } from "../../properties/results/lead.ts";
import { validateOptions } from "../../sim/parts/settings/options.ts";
import { fileEditors } from "../engine/overrides/edit-scenario.ts";
import { getFileVariation } from "../engine/overrides/variants.ts";
import { type RunOptions, runScenario } from "../engine/run.ts";
import { expectationVerdict } from "../engine/runner/evaluate/case-verdict.ts";
import type { Scenario } from "../engine/scenario.ts";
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
    for (const cell of plan.cells) {
      const { result, outcome } = await runCell(cell, file.content.tables, { seed });
      runs.push({ cell, seed, evidence: seedEvidence(result.cases), ...outcome });
    }
  return summarizeMatrix(plan, runs);
}

export async function runCell(
  cell: PlannedCell,
  tables: FileContent["tables"],
  options: Pick<RunOptions, "seed" | "maxEvents">,
) {
  const scenario = await parseContent({ name: cell.file, text: cell.text, tables });
  const { result } = runScenario(scenario, { ...options, mode: "fast", record: false }).recording;
  const { verdict, fingerprint, cases } = result;
  const only = cases[0]!;
  const check = only.properties.find(
    (it) => verdict !== "holds" && expectationVerdict(it) === verdict,
  );
  const { label, tone } = describeCaseOutcome(only);
  const outcome = {
    verdict,
    reason: check && `${getCheckLabel(check)}: ${check.reason}`,
    impact: findEarlyStop(only) ? undefined : toCellImpact(only, cell),
    fingerprint,
    facts: only.facts,
    label,
    tone,
    scorecard: Object.fromEntries(
      Object.entries(standardColumns).map(([name, { describe }]) => [
        name,
        describe(omitSmallSamples(only)),
      ]),
    ),
    cap: describeCap(only),
  };
  return { result, outcome };
}
