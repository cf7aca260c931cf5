import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { formatShivizLines } from "../../../properties/export/shiviz.ts";
import { countOf } from "../../../sim/parts/text/number-text.ts";
import { parseTime } from "../../options/time-flag.ts";
import { UsageError } from "../../process/usage-error.ts";
import { displayPath } from "../../run-store/store.ts";
import { type NamedTraces, readTraceFile } from "../../run-store/trace-file.ts";
import type { Io } from "../../terminal/io.ts";
import { printable } from "../../terminal/printable.ts";
import { type ExportContent, readStoredLabels, selectCase } from "./content.ts";

interface Flags {
  readonly case?: string;
  readonly from?: string;
  readonly until?: string;
}

const maxEvents = 10_000;

/**
 * Exports the trace of a run for ShiViz.
 *
 * @param history the path of the run's history; the trace is in the same folder
 * @throws UsageError if the trace is missing or has no events in the requested interval
 */
export function exportTrace(io: Io, history: string, flags: Flags): ExportContent {
  const { name, trace } = selectCase(
    readTraces(io, history),
    flags.case,
    readStoredLabels(history),
  );
  const from = parseTime("--from", flags.from) ?? 0;
  const until = parseTime("--until", flags.until) ?? Infinity;
  const lines = [...formatShivizLines(trace, { from, until, most: maxEvents })];
  if (lines.length === 0)
    throw new UsageError(`${name} has no events in the requested time interval`);
  const truncationNote =
    lines.length === maxEvents ? " (truncated; use --from and --until to select an interval)" : "";
  return {
    lines,
    note: printable(`has ${countOf(lines.length, "event")} of ${name}${truncationNote}`),
  };
}

export function readTraces(io: Io, history: string): NamedTraces {
  const file = join(dirname(history), "trace.bin");
  const name = displayPath(io, file);
  if (!existsSync(file)) {
    throw new UsageError(
      `${name} does not exist: the shiviz format needs the run's trace in the same folder as its history`,
    );
  }
  try {
    return readTraceFile(file);
  } catch (error) {
    throw new UsageError(`${name} is corrupt: ${(error as Error).message}`);
  }
}
