import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { Option } from "commander";
import { worstVerdict } from "../../../properties/results/verdict.ts";
import { tool, version } from "../../../scenarios/engine/runner/version.ts";
import { type CheckedRow, isKnownDisagreement } from "../../../scenarios/validation/row.ts";
import { expandRows, validationTables } from "../../../scenarios/validation/tables.ts";
import type { ValidationOptions } from "../../../scenarios/validation/validate.ts";
import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import { countOf } from "../../../sim/parts/text/number-text.ts";
import { jobsHelp, parseParallelism } from "../../options/jobs.ts";
import { type ExitCode, exitCode } from "../../process/exit-code.ts";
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
import { readParameters } from "./validation-file.ts";
import { renderValidationTable } from "./validation-table.ts";
import { validate } from "./validation-tasks.ts";

interface Flags extends OutputFlags {
  readonly tables?: string;
  readonly jobs?: string;
}

const tableNames = validationTables.map(({ name }) => name);

/** `quorate validate`: compares simulated results with published measurements. */
export const validateCommand: CommandFactory = (io, done) =>
  createCommand(io, "validate", "compare simulated results with published measurements")
    .argument(
      "[file]",
      'a file with your own rows, in the format of "parameters" in --json; default the built-in rows',
    )
    .addOption(tablesOption())
    .option("--jobs <n>", jobsHelp)
    .option("--json", "print only one JSON document on standard output")
    .option("--quiet", "print only the verdict")
    .option("--no-color", "disable colors, like the NO_COLOR environment variable")
    .addHelpText(
      "after",
      formatExamples({
        command: "npx quorate validate --tables cassandra",
        output: ["Cassandra…", "…", "verdict: holds — …"],
      }),
    )
    .action(async (file: string | undefined, flags: Flags) => {
      const parameters =
        file === undefined ? selectBuiltInRows(flags.tables) : readUserRows(io, file, flags);
      done(await validateAndPrint(io, flags, parameters));
    });

/**
 * Creates the `--tables` option. It assigns `argChoices` directly, which provides help and tab
 * completion without Commander's validation. That validation would reject a list of several names.
 */
function tablesOption(): Option {
  const option = new Option("--tables <names>", "validate only these tables, separated by commas");
  option.argChoices = tableNames;
  return option;
}

function selectBuiltInRows(tablesFlag: string | undefined): ValidationOptions {
  const requestedTables = tablesFlag?.split(",").map((name) => name.trim()) ?? tableNames;
  const unknown = requestedTables.find((name) => !tableNames.includes(name));
  if (unknown !== undefined) {
    throw new UsageError(`unknown table "${unknown}"${didYouMean(unknown, tableNames)}`);
  }
  return {
    seed: 1,
    rows: validationTables.filter(({ name }) => requestedTables.includes(name)).flatMap(expandRows),
  };
}

function readUserRows(io: Io, file: string, { tables: tablesFlag }: Flags): ValidationOptions {
  const isTableList = file.split(",").every((name) => tableNames.includes(name));
  if (isTableList && !existsSync(resolve(io.directory, file)))
    throw new UsageError(`cannot read ${file}: no such file; did you mean --tables ${file}?`);
  if (tablesFlag === undefined) return readParameters(io, file);
  throw new UsageError(`--tables selects built-in rows, so it cannot be used with ${file}`);
}

async function validateAndPrint(
  io: Io,
  flags: Flags,
  parameters: ValidationOptions,
): Promise<ExitCode> {
  const rows = await validate(io, parseParallelism(flags.jobs), parameters);
  const verdict = decideVerdict(rows);
  const sentence = describeVerdict(rows);
  const paint = createPaint(io.out, io, flags.color);
  if (flags.json) {
    const document = { tool, version, verdict, sentence, rows: rows.map(rowToJson), parameters };
    io.out.write(`${printableJson(document, 2)}\n`);
    return exitCode[verdict];
  }
  if (!flags.quiet) io.out.write(renderTables(rows, paint, getOutputWidth(io.out)));
  io.out.write(renderVerdict(verdict, printable(sentence), paint));
  return exitCode[verdict];
}

/** Known disagreements are not failures, but they alone cannot make the verdict hold. */
function decideVerdict(rows: readonly CheckedRow[]) {
  const others = rows.filter((row) => !isKnownDisagreement(row));
  return worstVerdict((others.length > 0 ? others : rows).map((row) => row.verdict));
}

function renderTables(rows: readonly CheckedRow[], paint: Paint, width: number): string {
  const shownTables = [...new Set(rows.map(({ row }) => row.table))];
  return shownTables
    .map((name) => {
      const title = validationTables.find((table) => table.name === name)?.title ?? printable(name);
      const tableRows = rows.filter(({ row }) => row.table === name);
      return `${renderValidationTable(title, tableRows, paint, width)}\n`;
    })
    .join("");
}

const rowToJson = ({ row, unit, expected, measured, verdict }: CheckedRow): unknown => {
  const {
    table,
    row: name,
    tolerance,
    toleranceBelow,
    side,
    source,
    calibration,
    disagreement,
  } = row;
  const published = expected?.value ?? null;
  const inputs = {
    table,
    row: name,
    published,
    tolerance,
    toleranceBelow,
    side,
  };
  return {
    ...inputs,
    unit,
    measured: measured ?? null,
    verdict,
    source,
    calibration,
    disagreement,
  };
};

function describeVerdict(rows: readonly CheckedRow[]): string {
  const count = (targetVerdict: string): number =>
    rows.filter(({ verdict }) => verdict === targetVerdict).length;
  const known = rows.filter(isKnownDisagreement).length;
  const [broken, unknown] = [count("broken") - known, count("unknown")];
  const holding = count("holds");
  const isOrAre = (metricCount: number): string => (metricCount === 1 ? "is" : "are");
  return [
    `${holding} of ${countOf(rows.length, "metric")} ${isOrAre(holding)} within tolerance of the published value`,
    ...(broken === 0 ? [] : [`${broken} ${isOrAre(broken)} not`]),
    ...(known === 0 ? [] : [`${known} ${isOrAre(known)} known to disagree`]),
    ...(unknown === 0 ? [] : [`${unknown} had too few samples to decide`]),
  ].join(", ");
}
