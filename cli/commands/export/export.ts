import { resolve } from "node:path";
import { detectHistoryFormat } from "../../../properties/checks/history-files/format-detection.ts";
import { readQuorateHistory } from "../../../properties/checks/history-files/quorate-history.ts";
import { elle } from "../../../properties/export/elle.ts";
import type { ExportFormat } from "../../../properties/export/export-format.ts";
import { exportHistory } from "../../../properties/export/exported-lines.ts";
import { jepsenEdn } from "../../../properties/export/jepsen-edn.ts";
import { porcupine } from "../../../properties/export/porcupine.ts";
import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import { countOf } from "../../../sim/parts/text/number-text.ts";
import { heldByReader, scratchFile } from "../../files/scratch-file.ts";
import { exitCode } from "../../process/exit-code.ts";
import { describeSystemError, UsageError } from "../../process/usage-error.ts";
import { replaceOutputFile } from "../../run-store/existing-files.ts";
import { displayPath } from "../../run-store/store.ts";
import { createCaseReader } from "../../run-store/stored-cases.ts";
import type { Io } from "../../terminal/io.ts";
import { printable } from "../../terminal/printable.ts";
import { readHistoryFile, withErrorLocation } from "../check/history-file.ts";
import { type CommandFactory, createCommand, formatExamples } from "../command.ts";
import { type ExportContent, readStoredLabels, selectCase } from "./content.ts";
import { exportTrace } from "./trace-export.ts";

interface Flags {
  readonly to?: string;
  readonly out?: string;
  readonly case?: string;
  readonly from?: string;
  readonly until?: string;
}

const historyFormats: Readonly<Record<string, ExportFormat>> = {
  "jepsen-edn": jepsenEdn,
  elle,
  porcupine,
};

const targets = [...Object.keys(historyFormats), "shiviz"];

/** `quorate export`: converts a stored run for an external checker or visualizer. */
export const exportCommand: CommandFactory = (io, done) =>
  createCommand(io, "export", "convert a stored run for other checkers and visualizers")
    .argument("<run>", "the folder of a run, or its history.jsonl")
    .optionsGroup("Options:")
    .option(
      "--to <format>",
      `the output format (required): ${targets.slice(0, -1).join(", ")} or ${targets.at(-1)}`,
    )
    .option("--out <file>", "write to this file; default standard output")
    .option("--case <name>", "the case to export; default the first")
    .optionsGroup("Advanced options:")
    .option("--from <time>", "shiviz only: start at this simulated time, such as 9.9s")
    .option("--until <time>", "shiviz only: end at this simulated time")
    .addHelpText(
      "after",
      formatExamples(
        {
          command: "npx quorate run leader-election --seed 7 --out crash --quiet",
          output: ["outcome: …", "verdict: holds — …"],
        },
        {
          command: "npx quorate export crash --to jepsen-edn --out crash.edn",
          output: ["crash.edn …"],
        },
        {
          command: "npx quorate check crash.edn --model cas-register",
          output: ["✔ holds  crash.edn …", "verdict: holds — …"],
        },
      ),
    )
    .action((path: string, flags: Flags) => {
      const { lines, note } = createExport(io, path, flags);
      if (flags.out === undefined) for (const line of lines) io.out.write(line);
      else io.out.write(`${writeExport(io, flags.out, lines)} ${note}\n`);
      if (flags.out === undefined) io.err.write(`${note}\n`);
      done(exitCode.holds);
    });

function createExport(io: Io, path: string, flags: Flags): ExportContent {
  if (flags.to === undefined) {
    throw new UsageError(`export requires --to <format>: expected ${targets.join(", ")}`);
  }
  if (!targets.includes(flags.to)) {
    throw new UsageError(`invalid --to "${flags.to}"${didYouMean(flags.to, targets)}`);
  }
  const { name, path: file, text } = readHistoryFile(io, path);
  const format = historyFormats[flags.to];
  if (format === undefined) return exportTrace(io, file, flags);
  const cases = withErrorLocation(name, () => {
    if (typeof text === "string" && detectHistoryFormat(text) !== "quorate") {
      throw new UsageError(`${name} is not a Quorate history: expected the folder of a run`);
    }
    const readCase = createCaseReader(file);
    return readQuorateHistory(text, scratchFile(heldByReader)).map((each) => ({
      ...each,
      name: readCase(each.name),
    }));
  });
  const { name: caseName, operations } = selectCase(cases, flags.case, readStoredLabels(file));
  const { lines, told: exportedCount, leftOut } = exportHistory(operations, format);
  const [firstOmitted] = leftOut;
  const omissionNote =
    firstOmitted === undefined
      ? ""
      : `; omitted ${countOf(leftOut.size, "item")}, such as ${firstOmitted[0]}: ${firstOmitted[1]}`;
  return {
    lines,
    note: printable(`has ${exportedCount} operations of ${caseName}${omissionNote}`),
  };
}

function writeExport(io: Io, out: string, lines: Iterable<string>): string {
  const file = resolve(io.directory, out);
  try {
    replaceOutputFile(io, file, lines);
  } catch (error) {
    throw new UsageError(`cannot write ${displayPath(io, file)}: ${describeSystemError(error)}`);
  }
  return displayPath(io, file);
}
