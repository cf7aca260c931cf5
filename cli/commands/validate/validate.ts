import { Option } from "commander";
import { countOf } from "../../../properties/number-text.ts";
import { worst } from "../../../scenarios/engine/runner/judge.ts";
import { tool, version } from "../../../scenarios/engine/runner/version.ts";
import type { JudgedRow } from "../../../scenarios/validation/row.ts";
import { rowsOf, tables } from "../../../scenarios/validation/tables.ts";
import { type Parameters, validate } from "../../../scenarios/validation/validate.ts";
import { didYouMean } from "../../../sim/parts/nearest.ts";
import { type CommandFile, command, examples } from "../../command.ts";
import { type ExitCode, exitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import { progressOn } from "../../terminal/progress.ts";
import { type Paint, paintFor, widthOf } from "../../terminal/terminal.ts";
import { UsageError } from "../../usage-error.ts";
import { readParameters } from "./validation-file.ts";
import { validationTable } from "./validation-table.ts";

interface Flags {
  readonly tables?: string;
  readonly json?: true;
  readonly quiet?: true;
  readonly color: boolean;
}

const names = tables.map(({ name }) => name);

/** `quorate validate`: published figures beside ours. */
export const validateCommand: CommandFile = (io, done) =>
  command(io, "validate", "measure what others have published, and compare the figures")
    .argument(
      "[file]",
      "rows of yours, as --json prints them under parameters; default all of ours",
    )
    .addOption(tablesOption())
    .option("--json", "one JSON document on standard output and nothing else")
    .option("--quiet", "the verdict alone")
    .option("--no-color", "no colours, as with NO_COLOR in the environment")
    .addHelpText(
      "after",
      examples({
        type: "npx quorate validate --tables pbs",
        get: ["PBS: …", "…", "verdict: holds — …"],
      }),
    )
    .action((file: string | undefined, flags: Flags) => {
      const parameters = file === undefined ? ours(flags.tables) : theirs(io, file, flags);
      done(showAll(io, flags, parameters));
    });

/** It says which words there are, for its help and the tab key; there may be several of them. */
function tablesOption(): Option {
  const option = new Option("--tables <names>", "only these, with commas");
  option.argChoices = names;
  return option;
}

function ours(asked: string | undefined): Parameters {
  const wanted = asked?.split(",").map((name) => name.trim()) ?? names;
  const unknown = wanted.find((name) => !names.includes(name));
  if (unknown !== undefined) {
    throw new UsageError(`unknown table "${unknown}"${didYouMean(unknown, names)}`);
  }
  return { seed: 1, rows: tables.filter(({ name }) => wanted.includes(name)).flatMap(rowsOf) };
}

function theirs(io: Io, file: string, { tables: asked }: Flags): Parameters {
  if (asked === undefined) return readParameters(io, file);
  throw new UsageError(`--tables chooses among our own rows: expected it without ${file}`);
}

function showAll(io: Io, flags: Flags, parameters: Parameters): ExitCode {
  const progress = progressOn(io, !flags.json);
  const rows = validate(parameters, ({ table, row }) => progress.show(() => `${table}: ${row}`));
  progress.done();
  const verdict = worst(rows.map((row) => row.verdict));
  const sentence = sentenceOf(rows);
  const paint = paintFor(io.out, io, flags.color);
  if (flags.json) {
    const document = { tool, version, verdict, sentence, rows: rows.map(asEntry), parameters };
    io.out.write(`${printableJson(document, 2)}\n`);
    return exitCode[verdict];
  }
  if (!flags.quiet) io.out.write(asText(rows, paint, widthOf(io.out)));
  io.out.write(
    `verdict: ${paint.verdict[verdict](paint.bold(verdict))} — ${printable(sentence)}\n`,
  );
  return exitCode[verdict];
}

function asText(rows: readonly JudgedRow[], paint: Paint, width: number): string {
  const shown = [...new Set(rows.map(({ row }) => row.table))];
  return shown
    .map((name) => {
      const title = tables.find((table) => table.name === name)?.title ?? printable(name);
      const own = rows.filter(({ row }) => row.table === name);
      return `${validationTable(title, own, paint, width)}\n`;
    })
    .join("");
}

const asEntry = ({ row, unit, expected, measured, verdict }: JudgedRow): unknown => {
  const { table, row: name, tolerance, side, source } = row;
  const published = expected?.value ?? null;
  const given = { table, row: name, published, tolerance, ...(side === undefined ? {} : { side }) };
  return { ...given, unit, measured: measured ?? null, verdict, source };
};

function sentenceOf(rows: readonly JudgedRow[]): string {
  const count = (wanted: string): number => rows.filter(({ verdict }) => verdict === wanted).length;
  const [broken, unknown] = [count("broken"), count("unknown")];
  const holding = count("holds");
  const are = (figures: number): string => (figures === 1 ? "is" : "are");
  return [
    `${holding} of ${countOf(rows.length, "figure")} ${are(holding)} as published`,
    ...(broken === 0 ? [] : [`${broken} ${are(broken)} not`]),
    ...(unknown === 0 ? [] : [`${unknown} had too few samples to tell`]),
  ].join(", ");
}
