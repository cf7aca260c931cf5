import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { linkEventFiles } from "../../../reports/panels/banner.ts";
import type { Field } from "../../../reports/summary/layout.ts";
import { tryReadFile } from "../../files/folders.ts";
import { type ExitCode, exitCode } from "../../process/exit-code.ts";
import { UsageError } from "../../process/usage-error.ts";
import { createEventArtifacts } from "../../run-store/artifacts.ts";
import { canReplace, hasChanged } from "../../run-store/existing-files.ts";
import { writeOutput } from "../../run-store/output-folder.ts";
import { findOwners } from "../../run-store/output-record.ts";
import { type ParsedRunFile, parseRunFile } from "../../run-store/run-file.ts";
import { isFromAnotherRun } from "../../run-store/run-folder.ts";
import { checkFolder, displayPath, type InputFile, readInputFile } from "../../run-store/store.ts";
import type { Io } from "../../terminal/io.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import { createPaint, getOutputWidth, renderFields } from "../../terminal/terminal.ts";
import {
  type CommandFactory,
  createCommand,
  formatExamples,
  type OutputFlags,
} from "../command.ts";
import { isScenarioFile, parseScenarioFile } from "../shrink/read-scenario-file.ts";
import {
  compareWithRecording,
  describeStoredCopies,
  describeUnrepeatedRun,
  loadStoredRequest,
  type ReplayOutcome,
  type Rerun,
  runAgain,
} from "./replay-run.ts";
import { formatOutcomeLine, formatTimeline, rerunShrunk } from "./replay-shrunk.ts";
import type { SourceFlags } from "./run-sources.ts";
import { type StoredArgument, scenarioOption } from "./stored-argument.ts";
import { explainUnrepeatable, withVersionAdvice } from "./stored-version.ts";

interface Flags extends OutputFlags, SourceFlags {
  readonly writeFiles?: true;
}

/** `quorate replay`: repeats a recorded run and reports whether the result is identical. */
export const replayCommand: CommandFactory = (io, done) =>
  createCommand(io, "replay", "repeat a recorded run and verify that every event matches")
    .argument("<file>", "a run's folder, report.html or config.json, or a shrunk scenario file")
    .addOption(scenarioOption())
    .option("--workload <file>", "your copy of the run's request log")
    .option("--json", "print only one JSON document on standard output")
    .option("--quiet", "print only the outcome")
    .option(
      "--write-files",
      "add missing history and trace files to the folder, if the run is identical",
    )
    .option("--no-color", "disable colors, like the NO_COLOR environment variable")
    .addHelpText(
      "after",
      formatExamples(
        {
          command: "npx quorate run leader-election --seed 7 --out crash --quiet",
          output: ["outcome: …", "verdict: holds — …"],
        },
        {
          command: "npx quorate replay crash/config.json",
          output: ["…", "identical — … events gave the recorded fingerprint …."],
        },
      ),
    )
    .action(async (path: string, flags: Flags) => {
      const input = readInputFile(io, path);
      if (isScenarioFile(input.text)) return done(await replayShrunk(io, input, flags));
      const { file, isReport } = input;
      const stored = {
        ...parseRunFile(input.text, displayPath(io, file)),
        file,
        flags,
        followsPaths: !isReport,
      };
      if (flags.writeFiles && isReport)
        throw new UsageError("--write-files does not apply to a report: expected a run's folder");
      if (stored.run.cases.length === 0)
        throw new UsageError('the run file is corrupt: "cases" is empty');
      if (flags.writeFiles) checkFolder(io, dirname(file));
      const { outcome, rerun } = await replayRun(io, stored);
      if (flags.writeFiles && rerun) writeMissingFiles(io, file, rerun);
      else if (flags.writeFiles) io.err.write("no files were written, because the run differs\n");
      io.out.write(
        flags.json ? `${printableJson(outcome, 2)}\n` : renderOutcome(io, flags, stored, outcome),
      );
      done(outcome.identical ? exitCode.holds : exitCode.broken);
    });

/** Returns the rerun only if it is identical. */
async function replayRun(
  io: Io,
  stored: StoredArgument,
): Promise<{ readonly outcome: ReplayOutcome; readonly rerun?: Rerun }> {
  const { file, run, edited } = stored;
  try {
    const rerun = runAgain(await loadStoredRequest(io, stored));
    const outcome = compareWithRecording(stored, rerun);
    if (outcome.identical) return { rerun, outcome };
    return { outcome: { ...outcome, sentence: withVersionAdvice(run, outcome.sentence) } };
  } catch (error) {
    if (edited) throw error;
    return { outcome: describeUnrepeatedRun(file, run, explainUnrepeatable(run, error)) };
  }
}

function writeMissingFiles(io: Io, runFile: string, { output }: Rerun): void {
  const folder = dirname(runFile);
  const [owner = { kind: "run" as const, root: folder }] = findOwners(runFile);
  const isMissing = (path: string): boolean =>
    !existsSync(path) ||
    (findOwners(runFile).length > 0 && isFromAnotherRun(path) && canReplace(io, path));
  const files = createEventArtifacts(output.recording, output.traces, false).filter(({ name }) =>
    isMissing(join(folder, name)),
  );
  // The report is edited, not rendered again, because a replay has no bill or minimal run.
  const report = join(folder, "report.html");
  // A changed report stays as it is, or the record would take its changes for Quorate's own.
  const page = canReplace(io, report) && !hasChanged(report) ? tryReadFile(report) : undefined;
  const updated = page && linkEventFiles(page);
  const pages = updated && updated !== page ? [{ name: "report.html", contents: [updated] }] : [];
  writeOutput(io, owner, [...files, ...pages], {}, folder);
  for (const { name } of files)
    io.err.write(`wrote ${printable(displayPath(io, join(folder, name)))}\n`);
}

/**
 * Replays a shrunk scenario. The replay succeeds if the check fails again. It also reports whether
 * the events were identical.
 */
async function replayShrunk(
  io: Io,
  { file, text, isReport }: InputFile,
  flags: Flags,
): Promise<ExitCode> {
  if (flags.writeFiles || flags.workload !== undefined) {
    throw new UsageError(
      `${flags.writeFiles ? "--write-files" : "--workload"} does not apply to a shrunk scenario: expected a run's folder`,
    );
  }
  const shrunk = parseScenarioFile(text, displayPath(io, file));
  const rerun = await rerunShrunk(io, shrunk, { file, flags, followsPaths: !isReport });
  const { outcome } = rerun;
  if (flags.json) io.out.write(`${printableJson(outcome, 2)}\n`);
  else {
    if (!flags.quiet) {
      for (const note of describeStoredCopies(shrunk, flags))
        io.err.write(`quorate: note: ${note}\n`);
      io.out.write(formatTimeline(shrunk, rerun));
    }
    io.out.write(formatOutcomeLine(outcome, createPaint(io.out, io, flags.color)));
  }
  return outcome.reproduced ? exitCode.holds : exitCode.broken;
}

function listRecordedResult({ recordedResult }: ReplayOutcome): readonly Field[] {
  const { outcome, verdict, sentence = "" } = recordedResult;
  const scope = outcome?.caseLabel === undefined ? "" : `${outcome.caseLabel}: `;
  return [
    ...(outcome ? [["recorded outcome", printable(scope + outcome.label)] as const] : []),
    ...(verdict ? [["recorded verdict", printable(`${verdict} — ${sentence}`)] as const] : []),
  ];
}

function renderOutcome(
  io: Io,
  flags: Flags,
  { run }: ParsedRunFile,
  outcome: ReplayOutcome,
): string {
  const paint = createPaint(io.out, io, flags.color);
  const { identical, sentence, remarks, now } = outcome;
  const label = identical ? "identical" : now === null ? "not repeated" : "different";
  const verdict = identical ? "holds" : "broken";
  const outcomeLine = `${paint.verdict[verdict](paint.bold(label))} — ${printable(sentence)}\n`;
  if (flags.quiet) return outcomeLine;
  const compared = outcome.compared.join(", ").replaceAll("-", " ") || "case names";
  const lines: readonly Field[] = [
    ["scenario", run.scenario],
    ["seed", `${run.seed}`],
    ["recorded", outcome.recorded],
    ...listRecordedResult(outcome),
    ...(now === null
      ? []
      : ([
          ["now", now],
          ["compared", compared],
        ] as const)),
    ...remarks.map((remark) => ["note", printable(remark)] as const),
  ];
  return renderFields(lines, getOutputWidth(io.out)) + outcomeLine;
}
