import type { HistoryCheckOptions } from "../../../properties/checks/history-files/check-text.ts";
import {
  type HistoryFormat,
  historyFormats,
} from "../../../properties/checks/history-files/format-detection.ts";
import {
  historyModels,
  type ModelName,
} from "../../../properties/checks/history-files/model-detection.ts";
import {
  type ReportedIsolationLevel,
  reportedIsolationLevels,
} from "../../../properties/checks/history-files/transaction-verdict.ts";
import type { Verdict } from "../../../properties/results/verdict.ts";
import { worstVerdict } from "../../../properties/results/verdict.ts";
import { findNearestName } from "../../../sim/parts/text/nearest.ts";
import { exitCode } from "../../process/exit-code.ts";
import { UsageError } from "../../process/usage-error.ts";
import type { Io } from "../../terminal/io.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import { createPaint, getOutputWidth, type Paint, renderVerdict } from "../../terminal/terminal.ts";
import {
  type CommandFactory,
  createCommand,
  formatExamples,
  type OutputFlags,
} from "../command.ts";
import { renderCheckedFile, summarizeVerdicts } from "./check-output.ts";
import { type CheckedFile, checkPaths, isRejectedFile, type RejectedFile } from "./check-paths.ts";

interface Flags extends OutputFlags {
  readonly model?: string;
  readonly format?: string;
  readonly level?: string;
}

/** `quorate check`: checks history files from Quorate or other tools. */
export const checkCommand: CommandFactory = (io, done) =>
  createCommand(io, "check", "check stored histories from Quorate or other tools")
    .argument("<file...>", "history files or run folders")
    .optionsGroup("Options:")
    .option("--model <name>", `the data model; detected by default: ${historyModels.join(", ")}`)
    .option(
      "--level <name>",
      `the isolation level that transactions must meet; default the strongest: ${reportedIsolationLevels.join(", ")}`,
    )
    .option("--json", "print only one JSON document on standard output")
    .optionsGroup("Advanced options:")
    .option(
      "--format <name>",
      `the file format; detected by default: ${Object.keys(historyFormats).join(", ")}`,
    )
    .option("--quiet", "print only the verdict")
    .option("--no-color", "disable colors, like the NO_COLOR environment variable")
    .addHelpText(
      "after",
      formatExamples(
        {
          command: "npx quorate run leader-election --seed 7 --out crash --quiet",
          output: ["outcome: …", "verdict: holds — …"],
        },
        {
          command: "npx quorate check crash",
          output: ["✔ holds  crash/history.jsonl, …", "…", "verdict: holds — …"],
        },
      ),
    )
    .action((paths: readonly string[], flags: Flags) => {
      const options = parseCheckOptions(flags);
      const paint = createPaint(io.out, io, flags.color);
      const checked: CheckedFile[] = [];
      const rejected: RejectedFile[] = [];
      for (const found of checkPaths(io, paths, options)) {
        if (isRejectedFile(found)) {
          rejected.push(found);
          io.err.write(`quorate: ${found.error}\n`);
          continue;
        }
        checked.push(...found);
        if (!flags.json && !flags.quiet) printResults(io, found, paint);
      }
      const hasVerdict = checked.length > 0 || rejected.length === 0;
      done(
        hasVerdict
          ? exitCode[reportOverallVerdict(io, flags, { checked, rejected }, paint)]
          : exitCode.usage,
      );
    });

function parseCheckOptions({ model, format, level }: Flags): HistoryCheckOptions {
  return {
    model: parseChoice<ModelName>("--model", model, historyModels),
    format: parseChoice<HistoryFormat>(
      "--format",
      format,
      Object.keys(historyFormats) as HistoryFormat[],
    ),
    level: parseChoice<ReportedIsolationLevel>("--level", level, reportedIsolationLevels),
  };
}

function parseChoice<Name extends string>(
  flag: string,
  input: string | undefined,
  valid: readonly Name[],
): Name | undefined {
  if (input === undefined) return undefined;
  const found = valid.find((name) => name === input);
  if (found !== undefined) return found;
  const nearestName = findNearestName(input, valid);
  const expectedText = `expected ${valid.slice(0, -1).join(", ")} or ${valid.at(-1)}`;
  const hint =
    nearestName === undefined ? expectedText : `did you mean ${nearestName}? ${expectedText}`;
  throw new UsageError(`invalid ${flag} "${input}": ${hint}`);
}

function printResults(io: Io, found: readonly CheckedFile[], paint: Paint): void {
  for (const each of found) io.out.write(renderCheckedFile(each, paint, getOutputWidth(io.out)));
}

interface CheckResults {
  readonly checked: readonly CheckedFile[];
  readonly rejected: readonly RejectedFile[];
}

/** Prints and returns the overall verdict, which is the worst verdict of any file. */
function reportOverallVerdict(
  io: Io,
  flags: Flags,
  { checked, rejected }: CheckResults,
  paint: Paint,
): Verdict {
  const verdicts = checked.map(({ outcome }) => outcome.verdict);
  // An unreadable file counts as unknown.
  const verdict = worstVerdict([...verdicts, ...rejected.map(() => "unknown" as const)]);
  const sentence = summarizeVerdicts(checked, rejected.length);
  if (flags.json) {
    const files = checked.map(({ outcome, case: caseName = null, ...rest }) => {
      return { ...rest, case: caseName, ...outcome };
    });
    const rejectedFields = rejected.length === 0 ? {} : { refused: rejected };
    io.out.write(`${printableJson({ verdict, sentence, files, ...rejectedFields }, 2)}\n`);
  } else {
    io.out.write(renderVerdict(verdict, printable(sentence), paint));
  }
  return verdict;
}
