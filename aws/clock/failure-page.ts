/**
 * Writes the report for a failed program: its requests, their outcomes, and the status of the
 * Region over time.
 */

import { writeFileSync } from "node:fs";
import { resolve } from "node:path";
import type { CaseRecording, RunRecording } from "../../properties/result.ts";
import { renderReport } from "../../reports/page.ts";
import { toFaultBands } from "../../scenarios/engine/runner/fault-bands.ts";
import { tool, version } from "../../scenarios/engine/runner/version.ts";
import { createFault } from "../../sim/faults/schedule.ts";
import { type Duration, ms } from "../../sim/kernel/time.ts";
import type { ProgramOptions, ProgramRun } from "./run-program.ts";

/** Returns the absolute path of the report. */
export function writeFailureReport(
  page: string,
  options: ProgramOptions,
  run: ProgramRun,
  sentence: string,
): string {
  const file = resolve(page);
  writeFileSync(file, renderReport(createRecording(options, run, sentence)));
  return file;
}

function createRecording(
  { seed, faults }: ProgramOptions,
  { history, length, statuses, events, fingerprint }: ProgramRun,
  sentence: string,
): RunRecording {
  const virtualTime = ms(length);
  const { operations } = history;
  const verdict = "broken" as const;
  const result: CaseRecording["result"] = {
    name: "your program",
    system: "dynamodb",
    verdict,
    sentence,
    fingerprint,
    events,
    virtualTime,
    properties: [
      {
        name: "the program passes",
        kind: "final",
        statement: "The program ends without an error.",
        source: "your program",
        verdict,
        expected: "holds",
        because: undefined,
        checked: 1,
        reason: sentence,
        at: virtualTime,
        operations: operations.slice(-1).map(({ request }) => request),
        order: [],
      },
    ],
    measures: {},
    faults: toFaultBands(faults.map(createFault), virtualTime as Duration),
    settings: [],
  };
  const caseRecording = {
    result,
    operations,
    postures: statuses,
    windows: [],
    loadEnds: virtualTime,
  };
  const replay = `everySeedPasses(program, { seeds: [${seed}] })`;
  const metadata = {
    tool,
    version,
    scenario: "your program",
    source: "your program",
    seed,
    replay,
  };
  const question = "Does the program handle every behavior that DynamoDB allows?";
  const outcome = { fingerprint, verdict, sentence, events, virtualTime };
  return {
    result: { ...metadata, question, configHash: "", ...outcome, cases: [result] },
    cases: [caseRecording],
  };
}
