import { encodeHistory } from "../../properties/export/history-lines.ts";
import { describeOutcome } from "../../properties/outcome/outcome.ts";
import type { RunRecording } from "../../properties/results/run-result.ts";
import { renderReport } from "../../reports/page.ts";
import type { Trace } from "../../sim/kernel/trace/trace.ts";
import type { RunFile } from "../formats/run-types.ts";
import { historyTable } from "./history-table.ts";
import type { OutputFile } from "./output-folder.ts";
import { formatRunFile } from "./run-file.ts";
import { encodeTraceFile } from "./trace-file.ts";
import { maxTraceRecords, traceLines } from "./trace-lines.ts";

/**
 * The maximum number of records in `trace.bin`, which is built in memory at six bytes per record.
 */
const maxEncodedRecords = 10_000_000;

/**
 * Returns the files of a run's folder. They contain no wall-clock times, so the same run produces
 * identical bytes.
 *
 * @param traces one trace per case, in case order
 * @param page the recording as the report shows it
 */
export function createRunArtifacts(
  recording: RunRecording,
  traces: readonly Trace[],
  run: RunFile,
  traceAll: boolean,
  page = recording,
): readonly OutputFile[] {
  return [
    { name: "report.html", contents: [renderReport(page)] },
    { name: "results.json", contents: [formatResults(recording)] },
    ...createEventArtifacts(recording, traces, traceAll),
    { name: "config.json", contents: [formatRunFile(run)] },
  ];
}

export const createReportOnlyArtifacts = (
  recording: RunRecording,
  run: RunFile,
  page = recording,
): readonly OutputFile[] => [
  { name: "report.html", contents: [renderReport(page, { reportOnly: true })] },
  { name: "results.json", contents: [formatResults(recording)] },
  { name: "config.json", contents: [formatRunFile(run)] },
];

/** Returns the history and trace files, which a replay can also produce. */
export function createEventArtifacts(
  recording: RunRecording,
  traces: readonly Trace[],
  traceAll: boolean,
): readonly OutputFile[] {
  const cases = recording.cases.map(({ result, operations, windows }, index) => {
    const { name, virtualTime } = result;
    return { name, operations, windows, virtualTime, trace: traces[index]! };
  });
  function* histories(format: typeof historyTable): Generator<Uint8Array> {
    for (const { name, operations, virtualTime } of cases)
      yield* format(name, operations, virtualTime);
  }
  const records = cases.reduce((sum, { trace }) => sum + trace.length, 0);
  const recordLimit = traceAll ? Number.POSITIVE_INFINITY : maxTraceRecords;
  return [
    { name: "history.jsonl", contents: histories(encodeHistory) },
    { name: "history.txt", contents: histories(historyTable) },
    { name: "trace.jsonl", contents: traceLines(cases, recordLimit) },
    ...(records > maxEncodedRecords
      ? []
      : [{ name: "trace.bin", contents: encodeTraceFile(cases) }]),
  ];
}

/**
 * Puts the verdict and its summary `sentence` first, followed by the outcome, because they are what
 * most readers of the file look for.
 */
function formatResults({ result }: RunRecording): string {
  const { verdict, sentence, ...rest } = result;
  const outcome = describeOutcome(result);
  return `${JSON.stringify({ verdict, sentence, outcome, ...rest }, undefined, 2)}\n`;
}
