/** The page of a program's failure: what it asked, what became of it, and what the Region was meanwhile. */

import { writeFileSync } from "node:fs";
import { resolve } from "node:path";
import type { CaseRecording, RunRecording } from "../../properties/result.ts";
import { renderReport } from "../../reports/page.ts";
import { bandsOf } from "../../scenarios/engine/runner/bands.ts";
import { tool, version } from "../../scenarios/engine/runner/version.ts";
import { faultOf } from "../../sim/faults/schedule.ts";
import { type Duration, ms } from "../../sim/kernel/time.ts";
import type { ProgramOptions, ProgramRun } from "./run-program.ts";

/** Returns where it is. */
export function writeFailure(
  page: string,
  options: ProgramOptions,
  run: ProgramRun,
  sentence: string,
): string {
  const file = resolve(page);
  writeFileSync(file, renderReport(recordingOf(options, run, sentence)));
  return file;
}

function recordingOf(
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
    faults: bandsOf(faults.map(faultOf), virtualTime as Duration),
    settings: [],
  };
  const one = { result, operations, postures: statuses, windows: [], loadEnds: virtualTime };
  const replay = `everySeedPasses(program, { seeds: [${seed}] })`;
  const about = { tool, version, scenario: "your program", source: "your program", seed, replay };
  const question = "Does the program pass on a table that behaves as DynamoDB may?";
  const same = { fingerprint, verdict, sentence, events, virtualTime };
  return {
    result: { ...about, question, configHash: "", ...same, cases: [result] },
    cases: [one],
  };
}
