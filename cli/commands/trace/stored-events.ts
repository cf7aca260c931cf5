/** Reads the events in a run's folder, for a run that cannot be repeated. */

import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { isObject, tryParseJson } from "../../../scenarios/inputs/parsing.ts";
import type { TraceRecord } from "../../../sim/kernel/trace/trace.ts";
import { splitIntoLines } from "../../../sim/parts/text/lines.ts";
import { readTextChunks } from "../../files/text-file.ts";
import { describeSystemError, UsageError } from "../../process/usage-error.ts";
import { isFromAnotherRun } from "../../run-store/run-folder.ts";
import { createCaseReader } from "../../run-store/stored-cases.ts";
import type { Io } from "../../terminal/io.ts";
import { selectCase } from "../export/content.ts";
import { readTraces } from "../export/trace-export.ts";

/** A report, or a run file under another name, may be next to the trace of a different run. */
export const findEventFile = (runFile: string): string | undefined =>
  ["trace.bin", "trace.jsonl"]
    .map((name) => join(dirname(runFile), name))
    .find(
      (path) => basename(runFile) === "config.json" && existsSync(path) && !isFromAnotherRun(path),
    );

function* readLines(file: string) {
  try {
    yield* splitIntoLines(readTextChunks(file));
  } catch (error) {
    throw new UsageError(`cannot read trace.jsonl: ${describeSystemError(error)}`);
  }
}

export function* readStoredEvents(io: Io, file: string, caseName: string): Generator<TraceRecord> {
  if (file.endsWith(".bin"))
    return yield* selectCase(readTraces(io, file), caseName).trace.records();
  const readCase = createCaseReader(file);
  for (const lines of readLines(file)) {
    for (const line of lines.filter((each) => each.trim() !== "")) {
      const entry = tryParseJson(line);
      if (!isObject(entry))
        throw new UsageError(`trace.jsonl is corrupt at "${line.slice(0, 60)}"`);
      if (Number(entry.leftOut) > 0)
        io.err.write(`quorate: note: trace.jsonl omits ${Number(entry.leftOut)} records\n`);
      if (readCase(String(entry.case)) === caseName)
        yield { ...entry, peer: entry.from } as unknown as TraceRecord;
    }
  }
}
