import { Command, type CommanderError } from "commander";
import { distance } from "fastest-levenshtein";
import { findNearestName } from "../../sim/parts/text/nearest.ts";
import type { ExitCode } from "../process/exit-code.ts";
import { UsageError } from "../process/usage-error.ts";
import type { Io } from "../terminal/io.ts";

/**
 * Creates a command. Each command's file exports one such function. The command passes its exit
 * code to `done`.
 */
export type CommandFactory = (io: Io, done: (code: ExitCode) => void) => Command;

export interface OutputFlags {
  readonly json?: true;
  readonly quiet?: true;
  readonly color: boolean;
}

/**
 * Creates a command that writes its help to `io` and throws parse errors as a one-sentence
 * UsageError.
 */
export function createCommand(io: Io, name: string, summary: string): Command {
  const command = new Command(name)
    .description(summary)
    .summary(summary)
    .helpOption("-h, --help", "show this help")
    .showSuggestionAfterError(false)
    .configureOutput({
      writeOut: (text) => io.out.write(text),
      writeErr: () => {}, // `main` prints the error, so Commander must not print it too.
      getOutHelpWidth: () => Math.min(100, io.out.columns ?? 100),
      getOutHasColors: () => false,
    });
  return command.exitOverride((error) => {
    if (error.exitCode === 0 || error.code === "commander.help") throw error;
    throw new UsageError(formatCommanderError(command, error));
  });
}

/** Rewrites a Commander error in the style of the other CLI errors. */
function formatCommanderError(command: Command, error: CommanderError): string {
  const [, quoted = ""] = /'([^']*)'/.exec(error.message) ?? [];
  const usage = `expected \`${fullName(command)} ${command.usage()}\``;
  switch (error.code) {
    case "commander.unknownOption": {
      const scope = command.parent === null ? "" : ` for ${command.name()}`;
      const nearest = findNearestFlag(quoted.split("=")[0]!, listOptions(command));
      const hint = nearest
        ? `did you mean ${nearest}?`
        : `\`${fullName(command)} --help-all\` lists the options`;
      return `unknown option "${quoted}"${scope}: ${hint}`;
    }
    case "commander.optionMissingArgument":
      return `${quoted.split(" ")[0]} requires a value: expected ${quoted}`;
    case "commander.missingMandatoryOptionValue":
      return `${command.name()} requires the option ${quoted}: ${usage}`;
    case "commander.missingArgument":
      // A variadic argument has a plural name, but one value is enough.
      return `${command.name()} requires a ${quoted.replace(/s$/, "")}: ${usage}`;
    case "commander.excessArguments":
      return `unexpected argument "${command.args[command.registeredArguments.length]}": ${usage}`;
    default:
      return error.message.replace(/^error: /, "").replaceAll("'", '"');
  }
}

/** A flag is no hint for an input that is closer to its opposite, as --no-shrink is for --shrink. */
function findNearestFlag(input: string, flags: readonly string[]): string | undefined {
  const word = input.toLowerCase().replace(/^-+/, "");
  const measure = (flag: string) => distance(word, flag.slice(2));
  // A fragment, such as --check for --check-determinism, is closer to any shorter name.
  const isOpposite = (flag: string) =>
    !flag.startsWith(`--${word}`) &&
    listOpposites(flag).some((opposite) => measure(opposite) < measure(flag));
  return findNearestName(
    input,
    flags.filter((flag) => !isOpposite(flag)),
  );
}

const listOpposites = (flag: string): readonly string[] => [
  flag.startsWith("--no-") ? flag.replace("no-", "") : flag.replace("--", "--no-"),
  flag.replace(/\b(min|max)\b/, (word) => (word === "min" ? "max" : "min")),
];

/** Returns the name including its parents, such as "quorate run". */
function fullName(command: Command): string {
  return command.parent === null ? command.name() : `${fullName(command.parent)} ${command.name()}`;
}

const listOptions = (command: Command): readonly string[] => [
  ...command.options.map((option) => option.long ?? option.flags),
  "--help",
  "--help-all",
];

/**
 * Formats the examples at the end of a command's help. In an output, "…" stands for omitted text.
 * A test runs every example.
 */
export const formatExamples = (
  ...entries: readonly { readonly command: string; readonly output: readonly string[] }[]
): string =>
  [
    "",
    "Examples:",
    ...entries.flatMap(({ command, output }) => [
      `  $ ${command}`,
      ...output.map((line) => `  ${line}`),
      "",
    ]),
  ].join("\n");
