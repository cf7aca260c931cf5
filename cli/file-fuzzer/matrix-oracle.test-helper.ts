import { parse } from "yaml";
import { summarizeMatrix } from "../../properties/fault-matrix/matrix.ts";
import { planMatrix } from "../../scenarios/fault-matrix/matrix-plan.ts";
import { runCell } from "../../scenarios/fault-matrix/run-matrix.ts";
import { InputError } from "../../scenarios/inputs/parsing.ts";
import { formatFile } from "./file-data.test-helper.ts";
import type { FileRun } from "./file-run.test-helper.ts";

/** One cell of the file's fault matrix gives the same run alone, and hides none of its harm. */
export async function* checkMatrixCell({
  file: { faults = [], ...file },
  seed,
  runVariant,
}: FileRun): AsyncGenerator<string, void, void> {
  const failureRates = { crash: { perYear: 3, repair: "1h" } };
  const text = formatFile({ ...file, failureRates, expect: { survives: ["crash", "outage"] } });
  const plan = await planMatrix(
    { name: "file.yaml", text, tables: [] },
    { faults: "each", changes: {}, vary: {} },
  ).catch((error) => {
    // A query or a setting may need a step of the timeline, and a system may be unable to run the workload.
    if (error instanceof InputError ? faults.length === 0 : !/cannot run/.test(error.message))
      throw error;
  });
  if (!plan) return;
  const cell = plan.cells[seed % plan.cells.length]!;
  const { result, outcome } = await runCell(cell, [], { seed });
  const alone = await runVariant(parse(cell.text));
  if (!("cases" in alone)) return yield `exit code ${alone.code}: ${alone.err}`;
  if (alone.result.fingerprint !== result.fingerprint) yield `another fingerprint: ${cell.row}`;
  const [shown] = summarizeMatrix(plan, [{ cell, seed, ...outcome }]).cells;
  const { outage, readOutage } = alone.cases[0]!.facts;
  const isDown = [outage, readOutage].some(
    (it) => it && it.until - Math.max(it.from, cell.from) > 2e6,
  );
  if (shown!.class === "no-effect" && isDown) yield `hidden outage: ${cell.row}`;
}
