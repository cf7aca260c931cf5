import { isDeepStrictEqual } from "node:util";
import { parse } from "yaml";
import { relateToFaults } from "../../../properties/facts/incident-periods.ts";
import { omitSmallSamples } from "../../../properties/facts/small-samples.ts";
import { summarizeMatrix } from "../../../properties/fault-matrix/matrix.ts";
import { describeCap, standardColumns } from "../../../properties/outcome/case-cells.ts";
import type { CaseResult } from "../../../properties/results/run-result.ts";
import { planMatrix } from "../../../scenarios/fault-matrix/matrix-plan.ts";
import { runCell } from "../../../scenarios/fault-matrix/run-matrix.ts";
import { InputError } from "../../../scenarios/inputs/parsing.ts";
import { exitCode } from "../../process/exit-code.ts";
import { formatFile } from "./file-data.test-helper.ts";
import type { FileRun } from "./file-run.test-helper.ts";

/** One cell of the file's fault matrix gives the same run and results alone, and hides none of its harm. */
export async function* checkMatrixCell({
  file: { faults = [], ...file },
  seed,
  runVariant,
}: FileRun): AsyncGenerator<string, void, void> {
  const failureRates = { crash: { perYear: 3, repair: "1h" } };
  const text = formatFile({
    ...file,
    failureRates,
    expect: { survives: ["crash", "isolate", "outage"] },
  });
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
  const shown = summarizeMatrix(plan, [{ cell, seed, ...outcome }]).cells[0]!;
  const alone = await runVariant(parse(cell.text));
  if (!("cases" in alone)) return yield `exit code ${alone.code}: ${alone.err}`;
  const replay = alone.cases[0]!;
  // A matrix makes no reruns, so its incidents have no tested causes.
  const incidents = replay.facts.incidents?.map(({ cause: { test: _, ...cause }, ...incident }) =>
    relateToFaults({ ...incident, cause }, replay.faults),
  );
  const listVerdicts = ({ properties }: CaseResult) =>
    properties.map(({ name, verdict, expected }) => [name, verdict, expected]);
  const pairs = {
    fingerprint: [shown.fingerprint, alone.result.fingerprint],
    facts: [shown.facts, { ...replay.facts, incidents }],
    label: [shown.label, replay.outcome.label],
    "CAP label": [shown.cap, describeCap(replay)],
    figures: [
      Object.keys(standardColumns).map((name) => shown.scorecard?.[name]?.text),
      Object.values(standardColumns).map(
        ({ describe }) => describe(omitSmallSamples(replay))?.text,
      ),
    ],
    "check verdicts": [listVerdicts(result.cases[0]!), listVerdicts(replay)],
    "exit code": [exitCode[shown.verdict], alone.code],
  };
  for (const [name, pair] of Object.entries(pairs)) {
    const [own, replayed] = JSON.parse(JSON.stringify(pair));
    if (!isDeepStrictEqual(own, replayed)) yield `the replay differs in its ${name}: ${cell.row}`;
  }
  if (shown.class === "no-effect" && incidents?.some(({ kind }) => kind === "outage"))
    yield `hidden outage: ${cell.row}`;
}
